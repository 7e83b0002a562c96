package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.web.FieldError;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.statements.CsvMapping;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.StatementException;
import dev.paysaga.statements.StripeCategories;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the fields of settlement requests, and collects their errors. */
public final class SourceFields {

    /** As for the amounts in a statement; no sum of balances can overflow. */
    private static final long MAX_BALANCE = 100_000_000_000_000_000L;

    private static final int MAX_NOTE = 1000;
    private static final int MAX_NUMBERS = 20;
    private static final int MAX_TEXTS = 50;
    private static final Set<String> OF_PAYMENTS = Set.of("charge_failure", "partial_capture_reversal");
    private static final Pattern DATE = Pattern.compile("2\\d{3}-\\d\\d-\\d\\d");

    private final List<FieldError> errors = new ArrayList<>();

    public void require(boolean valid, String field, String message) {
        if (!valid) {
            errors.add(new FieldError(field, message));
        }
    }

    /** @throws InvalidRequest with every invalid field so far */
    public void check() {
        if (!errors.isEmpty()) {
            throw new InvalidRequest(errors);
        }
    }

    public LocalDate date(String field, @Nullable String typed) {
        String date = Names.normalized(Objects.requireNonNullElse(typed, ""));
        try {
            return LocalDate.parse(DATE.matcher(date).matches() ? date : "");
        } catch (DateTimeException e) {
            require(false, field, "must be a date such as 2025-12-31, from the year 2000");
            return LocalDate.EPOCH;
        }
    }

    ZoneId zone(@Nullable String typed) {
        String name = Names.normalized(Objects.requireNonNullElse(typed, "UTC"));
        try {
            return ZoneId.of(ZoneId.getAvailableZoneIds().stream()
                    .filter(name::equalsIgnoreCase)
                    .findAny()
                    .orElse(name));
        } catch (DateTimeException e) {
            require(false, "zone", "must be a time zone such as Europe/Berlin");
            return ZoneOffset.UTC;
        }
    }

    /** @return its canonical name; null if it is absent or empty */
    @Nullable
    String charset(@Nullable String typed) {
        try {
            return typed == null || typed.isBlank()
                    ? null
                    : Charset.forName(Names.normalized(typed)).name();
        } catch (IllegalArgumentException e) {
            require(false, "charset", "must be a charset such as windows-1252");
            return null;
        }
    }

    public @Nullable LocalDate optionalDate(String field, @Nullable String typed) {
        return typed == null || typed.isEmpty() ? null : date(field, typed);
    }

    /** The operator's reason, which is required. */
    public String note(@Nullable String typed) {
        String note = StorableText.of(Objects.requireNonNullElse(typed, "").strip());
        require(!note.isEmpty() && note.length() <= MAX_NOTE, "note", "must be 1 to " + MAX_NOTE + " characters");
        return note;
    }

    public long balance(String field, long amount) {
        require(amount > -MAX_BALANCE && amount < MAX_BALANCE, field, "must have at most 17 digits");
        return amount;
    }

    /** @return null if it is absent or empty */
    @Nullable
    String text(String field, @Nullable String typed) {
        if (typed == null || typed.isEmpty()) {
            return null;
        }
        String refusal = Names.refusal(typed);
        require(refusal == null, field, String.valueOf(refusal));
        return Names.normalized(typed);
    }

    @Nullable
    String sourceName(String field, @Nullable String typed) {
        String name = text(field, typed);
        return name == null ? null : SourceService.normalName(name);
    }

    List<String> accountNumbers(List<@Nullable String> typed) {
        List<String> numbers = typed.stream()
                .limit(MAX_NUMBERS)
                .map(number -> text("accountNumbers", number))
                .filter(Objects::nonNull)
                .toList();
        require(
                numbers.size() == typed.size(),
                "accountNumbers",
                "must be at most " + MAX_NUMBERS + " numbers, none of them empty");
        return numbers;
    }

    /** Blank ones are dropped. A shorter text would occur in lines by chance. */
    List<String> unrelatedTexts(List<@Nullable String> typed) {
        List<String> texts = typed.stream()
                .filter(text -> text != null && !text.isBlank())
                .limit(MAX_TEXTS + 1)
                .map(text -> text("unrelatedTexts", text))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        require(
                texts.size() <= MAX_TEXTS && texts.stream().allMatch(text -> text.length() >= 3),
                "unrelatedTexts",
                "must be at most " + MAX_TEXTS + " texts of at least 3 characters");
        return texts;
    }

    private static boolean isMatched(String category) {
        return StripeCategories.kindOf(category) != Line.Kind.OTHER || OF_PAYMENTS.contains(category);
    }

    /** Checks the mapping, and the fields that depend on each other. */
    Source checked(Source source) {
        boolean provider = source.type() == Source.Type.PROVIDER;
        require(provider || source.providerAccountId() == null, "providerAccountId", "is only for a PROVIDER");
        require(provider || source.paysTo() == null, "paysTo", "is only for a PROVIDER");
        source.unrelatedTexts().stream()
                .filter(text -> provider && isMatched(Source.categoryKey(text)))
                .forEach(text -> require(
                        false,
                        "unrelatedTexts",
                        "must not name the category " + text + ", which Paysaga posts itself"));
        require(source.paysTo() == null || source.payoutText() != null, "payoutText", "is required with paysTo");
        require(
                source.providerAccountId() == null || source.merchantId() == null,
                "merchantId",
                "is only for a source of deposits");
        if (source.mapping() instanceof String json) {
            try {
                boolean complete =
                        CsvMapping.parse(json.getBytes(StandardCharsets.UTF_8)).describesProvider();
                require(
                        complete || !provider,
                        "mapping",
                        "must name the columns id, reference and kind for a PROVIDER");
                require(json.indexOf(0) < 0, "mapping", "must not contain U+0000");
            } catch (StatementException e) {
                require(false, "mapping", "is refused: " + e.getMessage());
            }
        }
        check();
        return source;
    }
}
