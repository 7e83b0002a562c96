package dev.paysaga.saga;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * How the library fits into the application.
 *
 * @param standalone Whether the library keeps its own migration history and accepts any authentication for idempotency keys.
 *     By default true with saga-messaging or saga-idempotency, and false with saga-starter.
 */
@ConfigurationProperties("saga")
public record IntegrationProperties(@Nullable Boolean standalone) {
    private static final String CLASS_OF_STARTER = "dev.paysaga.saga.web.WebAutoConfiguration";

    public static boolean isStandalone(Environment environment) {
        Boolean configured = Binder.get(environment)
                .bindOrCreate("saga", IntegrationProperties.class)
                .standalone();
        return configured != null ? configured : !hasWholeStarter();
    }

    static boolean hasWholeStarter() {
        return ClassUtils.isPresent(CLASS_OF_STARTER, IntegrationProperties.class.getClassLoader());
    }
}
