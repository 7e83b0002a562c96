package dev.paysaga.cli.doctor.domain;

import java.util.List;

/** @param text what was found; for a warning or failure, also what to do */
public record Finding(Level level, String text) {

    public enum Level {
        OK,
        WARNING,
        FAILURE
    }

    public static Finding ok(String text) {
        return new Finding(Level.OK, text);
    }

    public static Finding warning(String text) {
        return new Finding(Level.WARNING, text);
    }

    public static Finding failure(String text) {
        return new Finding(Level.FAILURE, text);
    }

    static List<Finding> orOk(List<Finding> problems, String text) {
        return problems.isEmpty() ? List.of(ok(text)) : problems;
    }
}
