package dev.paysaga.saga;

import java.text.Normalizer;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names that clients choose. Names that look the same are stored in one form: Unicode NFC, without white space at the ends and
 * without invisible characters. So a name finds its object, whether it was typed, pasted or imported.
 *
 * <p>Release 0.1.0 stored names as they were sent. {@link #resolve} therefore tries the given spelling first.
 */
public final class Names {

    /** Maximum length of the normal form, in code points. */
    public static final int LONGEST = 64;

    /** No control characters; a regular expression of ECMA-262 for the OpenAPI document. */
    public static final String PATTERN = "^[^\\u0000-\\u001F\\u007F-\\u009F]*$";

    /** Maximum length before normalization, in UTF-16 units. It leaves room for padding. */
    private static final int LONGEST_GIVEN = 4096;

    /** More marks in a row than a name has. The JDK's {@link Normalizer} sorts them in quadratic time. */
    private static final Pattern TOO_MANY_MARKS = Pattern.compile("(?<!\\p{M})\\p{M}{" + 2 * LONGEST + "}");

    /** Soft hyphen, zero-width space, word joiner, byte order mark, and controls of the text direction. */
    private static final Pattern INVISIBLE =
            Pattern.compile("[\\u00AD\\u061C\\u180E\\u200B\\u200E\\u200F\\u202A-\\u202E\\u2060-\\u206F\\uFEFF]");

    /** Joiners change emoji and letters of other scripts, and are kept there. In Latin text they are invisible. */
    private static final Pattern INVISIBLE_JOINER = Pattern.compile(
            "(?<![^\\x00-\\u024F])[\\u200C\\u200D]++|(?<![\\u200C\\u200D])[\\u200C\\u200D]++(?![^\\x00-\\u024F])");

    private static final Pattern NO_BREAK_SPACE = Pattern.compile("[\\u00A0\\u2007\\u202F]");

    private Names() {}

    /** The form in which a new name is stored. A text of more than 4,096 characters is no name, and is returned unchanged. */
    public static String normalized(String given) {
        if (given.length() > LONGEST_GIVEN) {
            return given;
        }
        String name = given;
        while (!isPlain(name)) {
            String visible = INVISIBLE.matcher(name).replaceAll("");
            String spaced = stripped(NO_BREAK_SPACE.matcher(visible).replaceAll(" "));
            String composed =
                    TOO_MANY_MARKS.matcher(spaced).find() ? spaced : Normalizer.normalize(spaced, Normalizer.Form.NFC);
            String next = INVISIBLE_JOINER.matcher(composed).replaceAll("");
            if (next.equals(name)) {
                return name;
            }
            name = next; // a removed character may have separated a letter and its accent
        }
        return name;
    }

    /**
     * Checks a new name.
     *
     * @return why it is refused, as the end of a sentence that begins with the name of the field; null if it is valid
     */
    public static @Nullable String refusal(@Nullable String given) {
        if (given == null) {
            return "is required";
        }
        String name = normalized(given);
        int length = name.codePointCount(0, name.length());
        if (length == 0) {
            return "must have at least one visible character";
        }
        if (length > LONGEST) {
            return "must be at most " + LONGEST + " characters long, and has " + length;
        }
        return name.chars()
                .filter(Character::isISOControl)
                .mapToObj("must not contain control characters, and has U+%04X"::formatted)
                .findFirst()
                .orElse(null);
    }

    /**
     * Finds the stored form of a name.
     *
     * @param isStored whether an object has exactly this name
     * @return the name as given if an object has it, otherwise its normal form
     */
    public static String resolve(String given, Predicate<String> isStored) {
        String normal = normalized(given);
        return normal.equals(given) || !isStored.test(given) ? normal : given;
    }

    /** All names that {@link #resolve} can return, to load objects before. */
    public static List<String> spellings(String given) {
        String normal = normalized(given);
        return normal.equals(given) ? List.of(given) : List.of(given, normal);
    }

    /**
     * The form of a name for the service that owns the object: as given, so that it can be resolved there, or the normal form if
     * release 0.1.0 would not have stored the given one.
     *
     * @return null if no object can have this name; {@link #refusal} has the reason
     */
    public static @Nullable String reference(String given) {
        boolean storable =
                !given.isBlank() && given.length() <= LONGEST && given.chars().noneMatch(Character::isISOControl);
        return storable ? given : refusal(given) == null ? normalized(given) : null;
    }

    /** Whether the name is ASCII without spaces, as most are, and so in its normal form. */
    private static boolean isPlain(String name) {
        return name.chars().allMatch(c -> c > ' ' && c < 0x7F);
    }

    private static String stripped(String name) {
        int start = 0;
        int end = name.length();
        while (start < end && isEmptyAtTheEnds(name.codePointAt(start))) {
            start += Character.charCount(name.codePointAt(start));
        }
        while (start < end && isEmptyAtTheEnds(name.codePointBefore(end))) {
            end -= Character.charCount(name.codePointBefore(end));
        }
        return name.substring(start, end);
    }

    private static boolean isEmptyAtTheEnds(int c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0x200C || c == 0x200D;
    }
}
