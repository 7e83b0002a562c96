package dev.paysaga.wire.internal;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Keeps text from outside from controlling a terminal, or from forging a line of a log. */
public final class ControlCharacters {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private ControlCharacters() {}

    /** C0 except the tab, DEL, C1, the line and paragraph separators, and Unicode's Bidi_Control. */
    public static boolean includes(int c) {
        return (Character.isISOControl(c) && c != '\t')
                || c == 0x061C
                || c == 0x200E
                || c == 0x200F
                || (c >= 0x2028 && c <= 0x202E)
                || (c >= 0x2066 && c <= 0x2069);
    }

    /** As in JSON. */
    public static String escape(char c) {
        return "\\u" + HEX.toHexDigits(c);
    }

    /** The text on one line. */
    public static String escape(@Nullable String text) {
        String shown = String.valueOf(text);
        if (shown.chars().noneMatch(ControlCharacters::includes)) {
            return shown;
        }
        var safe = new StringBuilder();
        shown.chars().forEach(c -> safe.append(includes(c) ? escape((char) c) : Character.toString((char) c)));
        return safe.toString();
    }
}
