package dev.paysaga.account.settlement.domain;

import dev.paysaga.saga.Names;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A statement line whose money an operator has moved to or from an account. A deposit or withdrawal for it would count twice. */
public record AssignedLine(UUID lineId, String text) {

    /** Of one reference. Each hit is compared with all others. */
    private static final int MOST_HITS = 100;

    /** Not the punctuation within a date, a time or an amount. */
    private static final String SEPARATORS = "(?!(?<=\\d)[.,:]\\d)[^\\p{L}\\p{N}]*+";

    private static final Pattern NO_WORD = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final int MOST_WORDS = 200;
    private static final int WORDS_OF_REFERENCE = 8;

    /** Whether its text has this number, with any spaces and punctuation: payers write DEP-1002 as "dep 1002". */
    public boolean names(String number) {
        return occurrences(number, "").findAny().isPresent();
    }

    /**
     * Those of these references that its text names, in that order. XH-1-2 does not name XH-1. Of A-12 and A1-2, the text "A-12" names
     * only the first, while "a 12" names both.
     */
    public List<String> named(Set<String> references) {
        record Hit(String reference, int start, int end) {
            boolean isPartOf(Hit other) {
                return other.start <= start && end <= other.end && end - start < other.end - other.start;
            }
        }
        List<Hit> hits = references.stream()
                .flatMap(reference -> occurrences(reference, "(?!-\\d)")
                        .limit(MOST_HITS)
                        .map(found -> new Hit(reference, found.start(), found.end())))
                .toList();
        List<Hit> whole = hits.stream()
                .filter(hit -> hits.stream().noneMatch(hit::isPartOf))
                .toList();
        String folded = Words.folded(text);
        Predicate<Hit> exact = hit -> folded.startsWith(Words.folded(hit.reference()), hit.start());
        Set<List<String>> taken = whole.stream()
                .filter(exact)
                .map(hit -> lettersAndDigits(hit.reference()))
                .collect(Collectors.toSet());
        return whole.stream()
                .filter(exact.or(hit -> !taken.contains(lettersAndDigits(hit.reference()))))
                .sorted(Comparator.comparingInt(Hit::start).thenComparing(Hit::reference))
                .map(Hit::reference)
                .distinct()
                .toList();
    }

    /** For finding the invoices that the line or the operator's note names. */
    public AssignedLine withNote(@Nullable String note) {
        return note == null ? this : new AssignedLine(lineId, text + " | note | " + note);
    }

    private Stream<MatchResult> occurrences(String number, String lookahead) {
        String characters = String.join(SEPARATORS, lettersAndDigits(number));
        return characters.isEmpty()
                ? Stream.empty()
                : Pattern.compile("(?<![\\p{L}\\p{N}])(?:" + characters + "|" + Pattern.quote(Words.folded(number))
                                + ")(?![\\p{L}\\p{N}])" + lookahead)
                        .matcher(Words.folded(text))
                        .results();
    }

    private static List<String> lettersAndDigits(String number) {
        return Words.folded(number)
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .mapToObj(Character::toString)
                .toList();
    }

    /**
     * The references that its text can name, in upper case and with only ASCII letters and digits, as {@code payment_references} has them.
     * Check a hit with {@link #named}.
     */
    public Set<String> lookups() {
        List<String> words = NO_WORD.splitAsStream(Names.normalized(text))
                .limit(MOST_WORDS)
                .map(word -> word.replaceAll("[^A-Za-z0-9]", "").toUpperCase(Locale.ROOT))
                .toList();
        var lookups = new HashSet<String>();
        for (int first = 0; first < words.size(); first++) {
            for (int end = first + 1; end <= Math.min(words.size(), first + WORDS_OF_REFERENCE); end++) {
                lookups.add(String.join("", words.subList(first, end)));
            }
        }
        return lookups;
    }
}
