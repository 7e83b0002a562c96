package dev.paysaga.console.operator.domain;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** An operator's name, without invisible characters and surplus spaces. */
public record OperatorName(String text) {

    private static final Pattern VALID = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} .'@+_-]{0,63}");
    private static final String RULE =
            "must begin with a letter or digit, and have at most 64 letters, digits, spaces and . ' @ + _ -";

    /** Normalizing a run of combining marks takes quadratic time. */
    private static final int LONGEST_INPUT = 1_000;

    /** @throws IllegalArgumentException with the rule, if the name breaks it */
    public OperatorName {
        if (text.length() > LONGEST_INPUT) {
            throw new IllegalArgumentException(RULE);
        }
        text = Normalizer.normalize(text.replaceAll("\\p{Cf}", ""), Normalizer.Form.NFKC)
                .replace('’', '\'')
                .replaceAll("(?U)\\s+", " ")
                .strip();
        if (!VALID.matcher(text).matches()) {
            throw new IllegalArgumentException(RULE);
        }
    }

    /** Equal for names that differ only in case or spacing. Upper case comes first, so that ß equals ss. */
    public String key() {
        return text.replace(" ", "").toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
    }
}
