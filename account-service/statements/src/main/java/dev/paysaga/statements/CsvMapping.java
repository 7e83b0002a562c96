package dev.paysaga.statements;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.Currency;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How to read the CSV export of a bank or provider. docs/finance/statements.md describes the JSON members. */
public final class CsvMapping {

    public static final int MAX_BYTES = 64 * 1024;

    enum Column {
        DATE,
        AMOUNT,
        GROSS,
        FEE,
        CREDIT,
        DEBIT,
        DIRECTION,
        BALANCE,
        CURRENCY,
        ID,
        REFERENCE,
        TEXT,
        COUNTERPARTY,
        KIND
    }

    private enum Sign {
        POSITIVE,
        NEGATIVE
    }

    private static final Column[] SIGNED = {Column.AMOUNT, Column.FEE, Column.CREDIT, Column.DEBIT, Column.BALANCE};
    private static final Column[] SIDES = {Column.CREDIT, Column.DEBIT};
    private static final List<String> CREDIT_WORDS =
            List.of("c cr crdt cred credit crédit credito crédito deposit h haben gutschrift bij +".split(" "));
    private static final List<String> DEBIT_WORDS =
            List.of("d dr db dbit deb debit débit debito débito withdrawal s soll belastung af -".split(" "));
    private static final int MAX_SKIP = 100;
    private static final List<String> MEMBERS = List.of(
            "charset",
            "delimiter",
            "decimal",
            "minorUnits",
            "dateFormat",
            "skip",
            "skipLast",
            "datedFooter",
            "header",
            "newestFirst",
            "only",
            "currency",
            "columns",
            "signs",
            "directions",
            "kinds");
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    final @Nullable Charset charset;
    final char delimiter;
    final char decimal;
    final boolean minorUnits;
    final String datePattern;
    final DateTimeFormatter dateFormat;
    final int skip;
    final int skipLast;
    final boolean datedFooter;
    final boolean header;
    final boolean newestFirst;
    final @Nullable Currency currency;
    final Map<Column, String> columns = new EnumMap<>(Column.class);
    final Map<String, Set<String>> only = new LinkedHashMap<>();
    final Map<String, Line.Kind> kinds = new HashMap<>();

    /** 1 or -1, for the columns whose sign the mapping states. */
    final Map<Column, Integer> signs = new EnumMap<>(Column.class);

    /** CREDIT or DEBIT, by the value of the direction column or the word beside an amount. */
    final Map<String, Column> directions = new HashMap<>();

    /**
     * @param json in UTF-8, or in UTF-16 with a byte order mark
     * @throws StatementException if a member is unknown, missing or invalid
     */
    public static CsvMapping parse(byte[] json) {
        require(json.length <= MAX_BYTES, "the file", "is larger than 64 KB");
        try {
            return new CsvMapping(JSON.readTree(TextFile.decode(json, null)));
        } catch (JsonProcessingException e) {
            String line =
                    e.getLocation() == null ? "" : ", line " + e.getLocation().getLineNr();
            throw StatementException.malformed("mapping" + line, "invalid JSON: " + e.getOriginalMessage());
        }
    }

    private CsvMapping(JsonNode json) {
        require(json.isObject(), "the file", "must be a JSON object");
        json.fieldNames()
                .forEachRemaining(
                        name -> require(MEMBERS.contains(name), BankText.quote(name), "is not one of " + MEMBERS));
        charset = json.hasNonNull("charset") ? charset(text(json, "charset", "")) : null;
        String separator = text(json, "delimiter", ",");
        require(separator.matches("[^\"\r\n]"), "delimiter", "must be one character, and no quote or line break");
        delimiter = separator.charAt(0);
        String point = text(json, "decimal", ".");
        require(point.matches("[.,]"), "decimal", "must be a point or a comma");
        decimal = point.charAt(0);
        minorUnits = flag(json, "minorUnits", false);
        datePattern = text(json, "dateFormat", "yyyy-MM-dd");
        dateFormat = dateFormat(datePattern);
        skip = count(json, "skip");
        skipLast = count(json, "skipLast");
        datedFooter = flag(json, "datedFooter", false);
        header = flag(json, "header", true);
        newestFirst = flag(json, "newestFirst", false);
        currency = json.hasNonNull("currency")
                ? new Value(text(json, "currency", "").strip(), "mapping, currency").currency(null)
                : null;
        readColumns(json);
        readOnly(json);
        readSigns(json);
        for (var kind : members(json, "kinds")) {
            kinds.put(
                    BankText.key(kind.getKey()),
                    constant(Line.Kind.values(), kind.getValue().asText(), "kinds"));
        }
    }

    /** Whether the mapping has the columns that matching a provider's lines needs: id, reference and kind. */
    public boolean describesProvider() {
        return has(Column.ID) && has(Column.REFERENCE) && has(Column.KIND);
    }

    boolean has(Column column) {
        return columns.containsKey(column);
    }

    private void readColumns(JsonNode json) {
        for (var member : members(json, "columns")) {
            Column column = constant(Column.values(), member.getKey(), "columns");
            if (!member.getValue().isNull()) {
                columns.put(column, columnName(member.getValue().asText(), "columns." + member.getKey()));
            }
        }
        require(has(Column.DATE), "columns.date", "is required");
        require(currency != null || has(Column.CURRENCY), "currency or columns.currency", "is required");
        List<String> amounts = Stream.of(Column.CREDIT, Column.DEBIT)
                .filter(this::has)
                .map(column -> BankText.key(columns.getOrDefault(column, "")))
                .toList();
        require(
                has(Column.AMOUNT) || has(Column.GROSS) || !amounts.isEmpty(),
                "columns",
                "needs amount, gross, or credit and debit");
        require(
                Set.copyOf(amounts).size() == amounts.size(),
                "columns.credit and columns.debit",
                "must differ; use amount for a signed column");
    }

    private void readSigns(JsonNode json) {
        for (var member : members(json, "signs")) {
            Sign sign = constant(Sign.values(), member.getValue().asText(), "signs");
            signs.put(constant(SIGNED, member.getKey(), "signs"), sign == Sign.POSITIVE ? 1 : -1);
        }
        for (var member : members(json, "directions")) {
            directions.put(
                    BankText.key(member.getKey()),
                    constant(SIDES, member.getValue().asText(), "directions"));
        }
        boolean signed = has(Column.AMOUNT) || has(Column.GROSS);
        require(signed || !has(Column.DIRECTION), "columns.direction", "needs amount or gross");
        require(
                !signs.containsKey(Column.AMOUNT) || (signed && !has(Column.DIRECTION)),
                "signs.amount",
                "needs amount or gross without a direction");
        CREDIT_WORDS.forEach(word -> directions.putIfAbsent(word, Column.CREDIT));
        DEBIT_WORDS.forEach(word -> directions.putIfAbsent(word, Column.DEBIT));
    }

    private void readOnly(JsonNode json) {
        for (var filter : members(json, "only")) {
            require(
                    filter.getValue().isArray() && !filter.getValue().isEmpty(),
                    "only." + filter.getKey(),
                    "must be a list of values");
            var accepted = new HashSet<String>();
            filter.getValue().forEach(value -> accepted.add(BankText.key(value.asText())));
            only.put(columnName(filter.getKey(), "only." + filter.getKey()), accepted);
        }
    }

    private String columnName(String name, String member) {
        require(!name.isBlank(), member, "must name a column");
        require(
                header || name.matches("[1-9]\\d{0,2}"),
                member,
                "must be a column number from 1, because header is false");
        return name;
    }

    private static DateTimeFormatter dateFormat(String pattern) {
        try {
            // Strict parsing refuses 31 April instead of moving it, and needs an era for yyyy.
            DateTimeFormatter format = new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .appendPattern(pattern)
                    .parseDefaulting(ChronoField.ERA, 1)
                    .toFormatter(Locale.ENGLISH)
                    .withResolverStyle(ResolverStyle.STRICT);
            LocalDate sample = LocalDate.of(2025, 12, 31);
            require(
                    sample.equals(LocalDate.parse(format.format(sample.atStartOfDay(ZoneOffset.UTC)), format)),
                    "dateFormat",
                    "is ambiguous");
            return format;
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new Value(pattern, "mapping, dateFormat")
                    .malformed("is not a pattern with day, month and year, like dd.MM.yyyy");
        }
    }

    private static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new Value(name, "mapping, charset").malformed("is not a known encoding");
        }
    }

    private static <E extends Enum<E>> E constant(E[] constants, String name, String member) {
        return Arrays.stream(constants)
                .filter(constant -> constant.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new Value(name, "mapping, " + member)
                        .malformed("is not one of " + Arrays.toString(constants).toLowerCase(Locale.ROOT)));
    }

    private static Set<Map.Entry<String, JsonNode>> members(JsonNode json, String name) {
        require(!json.hasNonNull(name) || json.path(name).isObject(), name, "must be an object");
        return json.path(name).properties();
    }

    private static String text(JsonNode json, String name, String fallback) {
        require(!json.hasNonNull(name) || json.path(name).isTextual(), name, "must be a string");
        return json.path(name).asText(fallback);
    }

    private static boolean flag(JsonNode json, String name, boolean fallback) {
        require(!json.hasNonNull(name) || json.path(name).isBoolean(), name, "must be true or false");
        return json.path(name).asBoolean(fallback);
    }

    private static int count(JsonNode json, String name) {
        int count = json.path(name).asInt();
        require(
                !json.hasNonNull(name) || (json.path(name).isInt() && count >= 0 && count <= MAX_SKIP),
                name,
                "must be a number from 0 to " + MAX_SKIP);
        return count;
    }

    private static void require(boolean valid, String member, String rule) {
        if (!valid) {
            throw StatementException.malformed("mapping", member + " " + rule);
        }
    }
}
