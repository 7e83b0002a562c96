package dev.paysaga.saga;

import java.util.List;
import java.util.Set;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

/** Stops the start if the application's own clients could reach the actuator endpoints that control its events. */
@AutoConfiguration
@ConditionalOnClass(WebEndpointsSupplier.class)
@EnableConfigurationProperties(EndpointProperties.class)
public final class OperatorEndpointsAutoConfiguration {
    private static final Set<String> IDS = Set.of("compensations", "parkedevents", "stalledevents");

    /** Spring Security's presence would prove nothing: its usual rule admits every user who has signed in. */
    @Bean
    static SmartInitializingSingleton sagaOperatorEndpointsCheck(
            ObjectProvider<WebEndpointsSupplier> web, EndpointProperties properties, Environment environment) {
        return () -> {
            List<String> exposed = web.stream()
                    .flatMap(supplier -> supplier.getEndpoints().stream())
                    .map(endpoint -> endpoint.getEndpointId().toLowerCaseString())
                    .filter(IDS::contains)
                    .sorted()
                    .toList();
            Assert.state(
                    exposed.isEmpty() || properties.secured() || hasManagementPort(environment),
                    "The actuator endpoints " + exposed + " are on the application's port, where its clients could"
                            + " use them. Set a management.server.port that only operators can reach, or admit"
                            + " only operators in your security rules and set saga.endpoints.secured=true");
        };
    }

    /** The port 0 is a random one, and therefore another. */
    private static boolean hasManagementPort(Environment environment) {
        Integer port = environment.getProperty("management.server.port", Integer.class);
        return port != null && (port == 0 || !port.equals(environment.getProperty("server.port", Integer.class, 8080)));
    }
}
