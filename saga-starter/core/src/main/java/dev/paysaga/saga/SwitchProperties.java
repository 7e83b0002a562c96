package dev.paysaga.saga;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The switch for saga-messaging and saga-idempotency.
 *
 * @param enabled Whether saga-messaging and saga-idempotency are on. By default they are off only in a Spring test
 *     without PostgreSQL. While they are on, the application does not start without it. saga-starter is always on.
 */
@ConfigurationProperties("saga")
record SwitchProperties(@Nullable Boolean enabled) {
    static SwitchProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate("saga", SwitchProperties.class);
    }
}
