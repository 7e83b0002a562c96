package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testtools.GeneratedDocument;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class ConfigurationDocumentTest {

    @Test
    void the_committed_page_has_every_property_of_today() throws IOException {
        GeneratedDocument.verify("docs/reference/configuration.md", ConfigurationDocument.text());
    }

    @Test
    void every_hidden_property_exists() throws IOException {
        assertThat(ConfigurationDocument.hiddenWithoutProperty()).isEmpty();
    }

    @Test
    void every_property_has_a_meaning() throws IOException {
        assertThat(ConfigurationDocument.withoutMeaning())
                .as("properties whose record component has no @param")
                .isEmpty();
    }
}
