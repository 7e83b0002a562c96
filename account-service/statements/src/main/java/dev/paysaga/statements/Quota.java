package dev.paysaga.statements;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Bounds the result of one import, so that it fits in memory and no sum of its amounts overflows. */
final class Quota {

    static final int MAX_ITEMS = 100_000;
    static final int MAX_CHARACTERS = 16_000_000;
    private static final long MAX_TURNOVER = 1_000_000_000_000_000_000L;

    private int items;
    private long turnover;
    private long characters;

    /** Counts a line with its text. */
    void count(Line line, String position) {
        count(line.amount(), position);
        characters += length(line.details());
        line.parts().forEach(part -> characters += length(part.details()));
        countText(position, line.id(), line.category());
    }

    void countText(String position, @Nullable String... texts) {
        characters += length(texts);
        requireRoom(0, position);
    }

    /** @param held characters that are in memory, but not counted yet */
    void requireRoom(long held, String position) {
        if (characters + held > MAX_CHARACTERS) {
            throw StatementException.malformed(
                    position, "the entries have more than " + MAX_CHARACTERS + " characters; export a shorter period");
        }
    }

    static long length(Details details) {
        return length(details.reference(), details.text(), details.counterparty(), details.counterpartyAccount());
    }

    private static long length(@Nullable String... texts) {
        return Stream.of(texts)
                .filter(Objects::nonNull)
                .mapToInt(String::length)
                .sum();
    }

    boolean hasTooManyItems() {
        return items > MAX_ITEMS;
    }

    /** Counts a statement, a line, a part or a row that is no line. */
    void count(long amount, String position) {
        if (++items > MAX_ITEMS) {
            throw StatementException.malformed(
                    position, "there are more than " + MAX_ITEMS + " entries; export a shorter period");
        }
        turnover += Math.abs(amount);
        if (turnover > MAX_TURNOVER) {
            throw StatementException.malformed(position, "the sum of the amounts is too large");
        }
    }
}
