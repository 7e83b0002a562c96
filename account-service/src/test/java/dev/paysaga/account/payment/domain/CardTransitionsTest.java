package dev.paysaga.account.payment.domain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.testtools.GeneratedDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CardTransitionsTest {

    private static final String PAGE = "docs/integrate/cards.md";

    @Test
    void the_guide_draws_the_table() throws IOException {
        String edges = CardTransitions.ALL.stream()
                .filter(edge -> !edge.cause().equals("paid late"))
                .map(edge -> "    %s --> %s: %s\n"
                        .formatted(edge.from() == Payment.Status.UNSEEN ? "[*]" : edge.from(), edge.to(), edge.cause()))
                .collect(Collectors.joining());

        GeneratedDocument.verify(
                PAGE,
                Files.readString(GeneratedDocument.locate(PAGE)).replaceFirst("(?<=stateDiagram-v2\n)[^`]*", edges));
    }

    @Test
    void a_change_that_the_table_lacks_is_refused() {
        var story = new CardStory().play("paid");

        assertThatThrownBy(() -> new CardChange(story.payment, story.accounts).become(Payment.Status.AUTHORIZED))
                .hasMessageEndingWith("is CAPTURED and cannot become AUTHORIZED");
    }
}
