package dev.example.notes;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.util.ContentCachingResponseWrapper;

/** An application that checks API keys in an interceptor. The customer {@code tenant} has a schema of its own. */
@EnableAutoConfiguration
@RestController
class Vouchers implements WebMvcConfigurer, HandlerInterceptor {
    static final ThreadLocal<String> CUSTOMER = new ThreadLocal<>();

    @Autowired
    JdbcTemplate jdbc;

    @Override
    public void addInterceptors(InterceptorRegistry interceptors) {
        interceptors.addInterceptor(this).order(Ordered.LOWEST_PRECEDENCE).excludePathPatterns("/error");
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        String customer = request.getHeader("Api-Key");
        if (jdbc.update("update api_keys set uses = uses + 1 where customer = ?", customer) == 0) {
            response.setStatus(401);
            return false;
        }
        CUSTOMER.set(customer);
        response.setHeader("Customer", customer);
        return true;
    }

    @Override
    public void afterCompletion(HttpServletRequest request, HttpServletResponse response, Object handler, Exception e) {
        CUSTOMER.remove();
    }

    @PostMapping({"/vouchers", "/public/vouchers", "/logged/vouchers"})
    String buy() {
        return jdbc.queryForObject("insert into vouchers values (gen_random_uuid()) returning code", String.class);
    }

    @PostMapping("/unavailable")
    ResponseEntity<Void> unavailable() {
        return ResponseEntity.status(503).build();
    }

    @PostMapping("/later")
    CompletableFuture<String> later() {
        return CompletableFuture.completedFuture(buy());
    }

    @PostMapping("/pin")
    @Transactional
    ResponseEntity<Void> enter(@RequestParam String pin) {
        if (jdbc.queryForList("select pin from wrong_pins").size() >= 3) {
            return ResponseEntity.status(423).build();
        }
        if (!pin.equals("1234")) {
            jdbc.update("insert into wrong_pins values (?)", pin);
            return ResponseEntity.status(403).build();
        }
        return ResponseEntity.ok().build();
    }

    @Bean
    static DataSource dataSource(DataSourceProperties properties) {
        return new DelegatingDataSource(properties.initializeDataSourceBuilder().build()) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                connection.setSchema(Objects.equals(CUSTOMER.get(), "tenant") ? "tenant" : "public");
                return connection;
            }
        };
    }

    /** A servlet outside Spring MVC, and a filter after all filter beans that holds back the body. */
    @Bean
    ServletContextInitializer outsideSpring() {
        HttpServlet plain = new HttpServlet() {
            @Override
            protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
                response.getWriter().write(buy());
            }
        };
        Filter logging = (request, response, chain) -> {
            var cached = new ContentCachingResponseWrapper((HttpServletResponse) response);
            chain.doFilter(request, cached);
            cached.copyBodyToResponse();
        };
        return servlets -> {
            servlets.addServlet("plain", plain).addMapping("/servlet");
            servlets.addFilter("logging", logging).addMappingForUrlPatterns(null, true, "/logged/*");
        };
    }
}
