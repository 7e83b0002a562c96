package dev.paysaga.saga;

import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

/** Spring Boot ignores unknown properties, and its properties migrator only logs them. Some must not be ignored. */
public final class RemovedSettings {

    private RemovedSettings() {}

    /**
     * Stops the start if a removed property has a value, in any spelling or source.
     *
     * @param advice a sentence that names the replacement
     * @param harmless values that ask for today's behavior, and are therefore accepted
     */
    public static void refuse(Environment environment, String name, String advice, String... harmless) {
        String value = Binder.get(environment).bind(name, String.class).orElse("");
        if (value != null && !value.isBlank() && Stream.of(harmless).noneMatch(value.strip()::equalsIgnoreCase)) {
            throw new InvalidConfigurationPropertyValueException(
                    name, value, "This setting no longer exists: remove it. " + advice);
        }
    }
}
