package dev.paysaga.saga;

import java.net.URL;
import java.util.List;
import java.util.Objects;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Stops the start if the bundled schema registry client hides the application's own, whose serializers would fail at their first use. */
final class RegistryClientConflict implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    private static final String CLIENT = "io/confluent/kafka/schemaregistry/client/SchemaRegistryClient.class";
    private static final String BUNDLED = "paysaga-registry-client";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        List<String> copies = Objects.requireNonNull(context.getClassLoader())
                .resources(CLIENT)
                .map(URL::toString)
                .toList();
        List<String> own =
                copies.stream().filter(copy -> !copy.contains(BUNDLED)).toList();
        if (!own.isEmpty() && copies.getFirst().contains(BUNDLED)) {
            throw new IllegalStateException(
                    "Paysaga's copy of Confluent's schema registry client hides " + own.getFirst()
                            + ". Exclude dev.paysaga:" + BUNDLED + " from your dev.paysaga dependencies, and declare"
                            + " org.apache.avro:avro in the version that they use");
        }
    }
}
