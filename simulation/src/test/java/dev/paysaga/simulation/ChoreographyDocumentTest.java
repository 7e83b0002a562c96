package dev.paysaga.simulation;

import dev.paysaga.testtools.GeneratedDocument;
import org.junit.jupiter.api.Test;

class ChoreographyDocumentTest {

    @Test
    void the_document_is_current() {
        GeneratedDocument.verify("docs/reference/choreography.md", ChoreographyDocument.text());
    }
}
