package dev.paysaga.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;

final class Fixtures {

    static final String CAMT = seed("statement.xml");
    static final String MT940 = seed("statement.sta");
    static final String CSV = seed("statement.csv");
    static final String STRIPE = seed("stripe.csv");

    private Fixtures() {}

    static List<Statement> read(String file, CsvMapping mapping) {
        return StatementReader.read(file.getBytes(StandardCharsets.UTF_8), mapping);
    }

    static Statement one(String file) {
        return one(file, null);
    }

    static Statement one(String file, CsvMapping mapping) {
        List<Statement> statements = read(file, mapping);
        assertThat(statements).hasSize(1);
        return statements.getFirst();
    }

    /** The members of a mapping, with single quotes. */
    static CsvMapping mapping(String members) {
        return CsvMapping.parse(("{" + members.replace('\'', '"') + "}").getBytes(StandardCharsets.UTF_8));
    }

    static void assertRefused(String file, String message) {
        assertRefused(file, null, message);
    }

    static void assertRefused(String file, CsvMapping mapping, String message) {
        assertThatThrownBy(() -> read(file, mapping))
                .isInstanceOf(StatementException.class)
                .hasMessageContaining(message);
    }

    static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String seed(String name) {
        try (InputStream in = Fixtures.class.getResourceAsStream("/seeds/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
