package dev.paysaga.simulation;

import dev.paysaga.testtools.GeneratedDocument;
import org.junit.jupiter.api.Test;

class SafeguardsDocumentTest {

    @Test
    void the_committed_table_says_what_was_found() {
        GeneratedDocument.verify("docs/reference/safeguards.md", SafeguardsDocument.text(SafeguardsTest.withoutEach()));
    }
}
