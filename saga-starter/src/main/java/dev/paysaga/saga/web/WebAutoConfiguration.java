package dev.paysaga.saga.web;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TimeZone;
import org.apache.coyote.AbstractProtocol;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.boot.tomcat.ConfigurableTomcatWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorMvcAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.json.JsonMapper;

/**
 * Strict JSON, problem details, limits, and the {@link Caller} as a parameter of controllers.
 *
 * <p>The beans of the packages {@code problem}, {@code limit} and {@code body} belong to it; Spring Boot finds them through the
 * file of this class's name in {@code META-INF/spring}.
 */
@AutoConfiguration(before = ErrorMvcAutoConfiguration.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@EnableConfigurationProperties(WebProperties.class)
@ImportAutoConfiguration
public class WebAutoConfiguration {

    /**
     * Several times the requests in progress, for clients that keep a connection open between two requests. A connection takes
     * about 20 KB, so the 8,192 of Tomcat's default could exceed the memory of a small replica.
     */
    private static final int CONNECTIONS = 1_000;

    @Bean
    StrictJson strictJson() {
        return new StrictJson();
    }

    @Bean
    JsonMapperBuilderCustomizer writtenTimes(WebProperties properties) {
        var format = JsonFormat.Value.forPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSX")
                .withTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
        return json -> {
            if (properties.timesWithMicroseconds()) {
                json.withConfigOverride(Instant.class, time -> time.setFormat(format));
            }
        };
    }

    @Bean
    @ConditionalOnMissingBean
    ProblemWriter problemWriter(JsonMapper json) {
        return new ProblemWriter(json);
    }

    @Bean
    FilterRegistrationBean<ConcurrencyLimitFilter> concurrencyLimitFilter(
            WebProperties properties, ProblemWriter problems) {
        int permits = properties.concurrentRequests();
        var registration = new FilterRegistrationBean<>(new ConcurrencyLimitFilter(Math.max(1, permits), problems));
        registration.setEnabled(permits > 0);
        registration.setOrder(FilterOrder.CONCURRENCY_LIMIT);
        return registration;
    }

    @Bean
    static WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> tomcatConnections(Environment environment) {
        int connections = environment.getProperty("server.tomcat.max-connections", Integer.class, CONNECTIONS);
        return tomcat -> tomcat.addConnectorCustomizers(connector -> {
            if (connector.getProtocolHandler() instanceof AbstractProtocol<?> protocol) {
                protocol.setMaxConnections(connections);
            }
        });
    }

    @Bean
    WebMvcConfigurer parametersOfControllers(WebProperties properties) {
        return new WebMvcConfigurer() {
            @Override
            public void addInterceptors(InterceptorRegistry interceptors) {
                interceptors.addInterceptor(new ConfinementInterceptor());
                if (properties.refuseUnknownParameters()) {
                    interceptors.addInterceptor(new UnknownParameterInterceptor());
                }
            }

            @Override
            public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
                resolvers.add(new CallerArgumentResolver());
            }
        };
    }
}
