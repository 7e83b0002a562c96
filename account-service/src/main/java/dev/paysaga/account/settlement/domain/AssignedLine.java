package dev.paysaga.account.settlement.domain;

import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A statement line whose money an operator has moved to or from an account. A deposit or withdrawal for it would count twice. */
public record AssignedLine(UUID lineId, String text) {

    /** Not the punctuation within a date, a time or an amount. */
    private static final String SEPARATORS = "(?!(?<=\\d)[.,:]\\d)[^\\p{L}\\p{N}]*+";

    /** Whether its text has this number, with any spaces and punctuation: payers write DEP-1002 as "dep 1002". */
    public boolean names(String number) {
        String characters = Words.folded(number)
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .mapToObj(Character::toString)
                .collect(Collectors.joining(SEPARATORS));
        return !characters.isEmpty()
                && Pattern.compile("(?<![\\p{L}\\p{N}])(?:" + characters + "|" + Pattern.quote(Words.folded(number))
                                + ")(?![\\p{L}\\p{N}])")
                        .matcher(Words.folded(text))
                        .find();
    }
}
