package dev.paysaga.account.settlement.domain;

import dev.paysaga.saga.Names;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds numbers in bank text. DEP-100 is a whole word in "/REMI/dep-100.", but not in "DEP-1001" or "DEP-100-2". */
final class Words {
    private Words() {}

    static String folded(String text) {
        return Names.normalized(text).toUpperCase(Locale.ROOT);
    }

    /** Whether a number has no letter. A year, a postcode or a customer's number in a bank's text can then look the same. */
    static boolean isBare(@Nullable String number) {
        return number != null && number.codePoints().noneMatch(Character::isLetter);
    }

    /**
     * The folded parts of the text that have one of these lengths and cut no word, also two words joined: a bank's line wrap can
     * split a number, and the readers cannot always tell it from a space.
     */
    static Set<String> of(String text, Set<Integer> lengths) {
        String folded = folded(text);
        var words = new HashSet<String>();
        for (int start = 0; start < folded.length(); start++) {
            if (folded.charAt(start) != ' ' && isBoundary(folded, start)) {
                for (int length : lengths) {
                    if (start + length <= folded.length() && isBoundary(folded, start + length)) {
                        words.add(folded.substring(start, start + length));
                    }
                    if (start + length < folded.length() && isBoundary(folded, start + length + 1)) {
                        addUnwrapped(folded.substring(start, start + length + 1), words);
                    }
                }
            }
        }
        return words;
    }

    /** Whether the text contains a phrase anywhere, or as a whole word that a line wrap has split. */
    static boolean contains(String text, String phrase) {
        String wanted = folded(phrase);
        return folded(text).contains(wanted)
                || of(text, Set.of(wanted.length())).contains(wanted);
    }

    /** Whether the text has one of these phrases as whole words. */
    static boolean hasAny(String text, List<String> phrases) {
        List<String> wanted = phrases.stream().map(Words::folded).toList();
        return !Collections.disjoint(
                of(text, wanted.stream().map(String::length).collect(Collectors.toSet())), wanted);
    }

    private static void addUnwrapped(String part, Set<String> words) {
        int space = part.indexOf(' ');
        if (space > 0 && space < part.length() - 1 && space == part.lastIndexOf(' ')) {
            words.add(part.substring(0, space) + part.substring(space + 1));
        }
    }

    private static boolean isBoundary(String text, int at) {
        return at == 0
                || at == text.length()
                || !(Character.isLowSurrogate(text.charAt(at)) || (isInWord(text, at - 1) && isInWord(text, at)));
    }

    private static boolean isInWord(String text, int at) {
        char here = text.charAt(at);
        if (Character.isLetterOrDigit(here) || at == 0 || at == text.length() - 1) {
            return Character.isLetterOrDigit(here);
        }
        char before = text.charAt(at - 1);
        char after = text.charAt(at + 1);
        return switch (here) {
            case '-', '_' -> Character.isLetterOrDigit(before) && Character.isLetterOrDigit(after);
            case '.', ',' -> Character.isDigit(before) && Character.isDigit(after);
            default -> false;
        };
    }
}
