package dev.paysaga.cli.command;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** The output of the commands. */
public final class Terminal {

    /** Standard output, always in UTF-8; {@code System.out} takes the encoding of the locale. */
    public static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);

    private Terminal() {}

    /** Text of users or banks, on one line and without the characters that control a terminal. */
    public static String plain(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " ");
    }
}
