package dev.paysaga.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The output of the commands. It is UTF-8 in any locale, and has no control characters except tabs and line ends. */
public final class Terminal {

    public static final PrintStream OUT = new EscapingStream(System.out);
    public static final PrintStream ERR = new EscapingStream(System.err);

    /** The file type within a mode of stat(2). */
    private static final int TYPE = 0xF000;

    private static final int CHARACTER_DEVICE = 0x2000;

    private Terminal() {}

    /** The stream for an export, which a pipe or a file must get unchanged. */
    public static PrintStream forExport(PrintStream out) {
        return out.equals(OUT) && !isTerminal() ? System.out : out;
    }

    /** {@link System#console()} is null also if only standard input is redirected. */
    private static boolean isTerminal() {
        try {
            return ((int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & TYPE) == CHARACTER_DEVICE;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Text of users or banks, on one line and without the characters that control a terminal. */
    public static String plain(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " ");
    }
}
