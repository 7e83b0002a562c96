package dev.paysaga.statements;

import java.io.IOException;
import java.util.List;

/** What holds for any bytes: the result is a refusal or consistent statements, and has no control characters. */
final class AnyInput {

    interface Reading {
        List<Statement> get() throws IOException;
    }

    private AnyInput() {}

    static void check(Reading reading) throws IOException {
        try {
            for (Statement statement : reading.get()) {
                checkPrintable(statement.account() + " " + statement.balanced());
                statement.skipped().forEach(row -> checkPrintable(row.toString()));
                for (Line line : statement.lines()) {
                    checkPrintable(line.toString());
                    if (!line.parts().isEmpty()
                            && line.parts().stream()
                                            .mapToLong(Line.Part::amount)
                                            .sum()
                                    != line.amount()) {
                        throw new AssertionError("The parts do not add up: " + line);
                    }
                }
            }
        } catch (StatementException refused) {
            checkPrintable(refused.getMessage());
        }
    }

    private static void checkPrintable(String printed) {
        if (printed.chars().anyMatch(Character::isISOControl)) {
            throw new AssertionError("Control character in " + printed);
        }
    }
}
