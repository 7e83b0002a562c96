package dev.paysaga.console;

import dev.paysaga.testtools.api.ApiContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rules")
class ConsoleApiDocumentTest {

    @Test
    void the_openapi_document_is_current_and_breaks_no_client() {
        ApiContract.verify("console", ApiContract.document(ConsoleApplication.class));
    }
}
