package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.testtools.GeneratedDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class WorkOrderKindsDocumentTest {

    private static final String PAGE = "docs/reference/ops-api.md";
    private static final String START = "<!-- Generated from WorkOrderKind by WorkOrderKindsDocumentTest. -->\n";
    private static final String END = "<!-- End of the generated table. -->\n";

    @Test
    void the_committed_page_has_every_kind_with_its_actions() throws IOException {
        String page = Files.readString(GeneratedDocument.locate(PAGE));
        assertThat(page).containsSubsequence(START, END);

        GeneratedDocument.verify(
                PAGE, page.substring(0, page.indexOf(START)) + START + table() + page.substring(page.indexOf(END)));
    }

    private static String table() {
        var table = new StringBuilder("\n| service | kind | meaning | actions |\n| --- | --- | --- | --- |\n");
        for (WorkOrderKind kind : WorkOrderKind.values()) {
            table.append("| %s | %s | %s | %s |\n"
                    .formatted(
                            Objects.requireNonNullElse(kind.service(), "any"),
                            kind,
                            kind.meaning(),
                            kind.actions().stream().map(Enum::name).collect(Collectors.joining(", "))));
        }
        return table + "\n";
    }
}
