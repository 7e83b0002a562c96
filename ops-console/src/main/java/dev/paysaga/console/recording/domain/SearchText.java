package dev.paysaga.console.recording.domain;

import dev.paysaga.saga.Names;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a person typed or pasted into a search field. */
public record SearchText(String typed) {

    /** {@link UUID#fromString} also accepts shorter groups, as in {@code 2026-12-24-01-7}. */
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final Pattern EMAIL = Pattern.compile("(?i)(?:mailto:|[^<]*<)?([^\\s<>@]+@[^\\s<>@]+)>?");

    /** The text as an e-mail address, also as mail programs copy it: {@code Alice <alice@example.com>}. */
    public Optional<String> email() {
        return Optional.of(EMAIL.matcher(Names.normalized(typed)))
                .filter(Matcher::matches)
                .map(address -> address.group(1));
    }

    /** The numbers that it may stand for: as typed, without a number sign, and in upper and lower case. */
    public List<String> numbers() {
        Stream<String> similar = ending().stream()
                .flatMap(end -> Stream.of(end, end.toUpperCase(Locale.ROOT), end.toLowerCase(Locale.ROOT)));
        return Stream.concat(names().stream(), similar).distinct().toList();
    }

    public Optional<UUID> id() {
        return Optional.of(Names.normalized(typed))
                .filter(ID.asMatchPredicate())
                .map(UUID::fromString);
    }

    /** The 32 hexadecimal digits of a trace id, as they are stored. */
    public Optional<UUID> traceId() {
        return Optional.of(Names.normalized(typed))
                .filter(text -> text.matches("\\p{XDigit}{32}"))
                .map(hex -> new UUID(
                        HexFormat.fromHexDigitsToLong(hex, 0, 16), HexFormat.fromHexDigitsToLong(hex, 16, 32)));
    }

    /** The spellings in which it can be stored as a name; empty if it cannot be a name. */
    public List<String> names() {
        return Stream.of(typed, typed.strip(), Names.normalized(typed))
                .distinct()
                .filter(name -> name.equals(Names.reference(name)))
                .toList();
    }

    /** The text as the end of a number: without a number sign, or the ellipsis of a shortened id. */
    public Optional<String> ending() {
        return Optional.of(Names.normalized(typed).replaceFirst("^[#…. ]+", ""))
                .filter(end -> Names.refusal(end) == null);
    }

    /** The text as an id, or as the 8 last digits that pages show of one; in lower case. */
    public Optional<String> idEnding() {
        return id().map(UUID::toString)
                .or(() ->
                        ending().filter(end -> end.matches("\\p{XDigit}{8}")).map(end -> end.toLowerCase(Locale.ROOT)));
    }

    /**
     * The text as an id of a payment provider, such as {@code pi_3N2x}. The number of an outside refund is its id after a tilde. Ids go
     * into a URL, so Stripe's secrets are left out.
     */
    public Optional<String> providerRef() {
        return Optional.of(Names.normalized(typed).replaceFirst("^~", ""))
                .filter(ref -> ref.matches("(?!(sk|rk|whsec)_)[\\w-]{1,255}"));
    }

    /** Whether it is neither an e-mail address nor one of Stripe's secrets. */
    public boolean fitsInUrl() {
        return email().isEmpty() && !Names.normalized(typed).matches("(?s).*\\b(sk|rk|whsec)_.*");
    }
}
