package dev.paysaga.saga;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Refuses versions that are too old by name, before they cause a {@code LinkageError}. */
public final class MinimumVersions implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    /** The module compatibility/boot-4.0 runs on these. */
    private static final String SPRING_BOOT = "4.0.0";

    private static final String DRIVER = "42.7.8";
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    /** An initializer, because Spring Boot 3 runs that, too. */
    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (!Boolean.FALSE.equals(SwitchProperties.of(context.getEnvironment()).enabled())) {
            require("Spring Boot", SPRING_BOOT, SpringBootVersion.getVersion());
        }
    }

    /** For the relay, which uses the driver's own API. */
    public static void requireDriver() {
        // Not DriverInfo, whose constants the compiler would inline.
        require(
                "the PostgreSQL driver org.postgresql:postgresql",
                DRIVER,
                Driver.class.getPackage().getImplementationVersion());
    }

    /** @param found null if the jar was repackaged without its manifest */
    static void require(String name, String least, @Nullable String found) {
        if (found != null && Arrays.compare(numbers(found), numbers(least)) < 0) {
            throw new IllegalStateException(
                    "Paysaga needs " + name + " " + least + " or newer, and this application has " + found);
        }
    }

    private static int[] numbers(String version) {
        return NUMBER.matcher(version)
                .results()
                .mapToInt(number -> Integer.parseInt(number.group()))
                .toArray();
    }
}
