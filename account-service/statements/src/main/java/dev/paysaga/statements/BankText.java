package dev.paysaga.statements;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes text from a file safe to print and to store. */
final class BankText {

    private static final int MAX_NORMALIZED = 1000;

    /** Normalizing takes quadratic time on a run of combining marks. No language has more than 30 (Unicode Annex 15). */
    private static final Pattern MANY_MARKS = Pattern.compile("[\\p{M}\\x{FF9E}\\x{FF9F}]{31}");

    private static final int MAX_QUOTED = 60;

    private BankText() {}

    static String clean(String text) {
        return clean(text, Normalizer.Form.NFC);
    }

    private static String clean(String text, Normalizer.Form form) {
        char[] characters = text.toCharArray();
        int length = 0;
        int highest = 0;
        boolean inGap = false;
        // A regular expression takes many times as long, and every cell passes through here.
        for (char next : characters) {
            boolean printable = isPrintable(next);
            if (printable || !inGap) {
                characters[length++] = printable ? next : ' ';
            }
            inGap = !printable;
            highest = Math.max(highest, next);
        }
        String line = new String(characters, 0, length).strip();
        return highest < 0x80
                        || line.length() > MAX_NORMALIZED
                        || MANY_MARKS.matcher(line).find()
                ? line
                : Normalizer.normalize(line, form);
    }

    /** Terminals execute control characters, PostgreSQL refuses NUL, and direction overrides can reverse a printed amount. */
    private static boolean isPrintable(char character) {
        return character < 0x2028
                ? character >= ' ' && (character < 0x7F || character > 0xA0)
                : character > 0x202F && (character < 0x2066 || character > 0x2069) && character != 0xFEFF;
    }

    static @Nullable String orNull(@Nullable String text) {
        String line = text == null ? "" : clean(text);
        return line.isEmpty() ? null : line;
    }

    /** The form in which column names and keywords are compared. */
    static String key(String text) {
        String key = clean(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT).replace(' ', '_');
        return key.endsWith(".") ? key.substring(0, key.length() - 1) : key;
    }

    static String join(Stream<String> texts) {
        return texts.map(String::strip).filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
    }

    static String firstPresent(String... texts) {
        return Arrays.stream(texts).filter(text -> !text.isEmpty()).findFirst().orElse("");
    }

    static String quote(String text) {
        return '"' + shorten(text, MAX_QUOTED) + '"';
    }

    static String shorten(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(length)) ? length - 1 : length) + "...";
    }
}
