package dev.paysaga.statements;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the account, balances and entries of one {@code Stmt} or {@code Rpt}. */
final class CamtStatement {

    private record Balance(long amount, @Nullable LocalDate date, boolean intermediate) {}

    private static final Set<String> BOOKED_BALANCES = Set.of("OPBD", "PRCD", "CLBD");

    private final Quota quota;
    private final Map<String, Balance> balances = new HashMap<>();
    private final List<Line> lines = new ArrayList<>();

    /** The first and the last ITBD. They count only where another booked balance is missing. */
    private final List<XmlElement> interim = new ArrayList<>();

    private String account = "";
    private @Nullable Currency currency;

    /** The currency of an ignored balance or entry, for a statement that has nothing else. */
    private String fallbackCurrency = "";

    private final List<SkippedRow> skipped = new ArrayList<>();

    CamtStatement(Quota quota) {
        this.quota = quota;
    }

    String account() {
        return account;
    }

    void setAccount(XmlElement element) {
        account = BankText.firstPresent(element.texts("Id/IBAN"), element.texts("Id/Othr/Id"));
        Value code = element.one("Ccy").value();
        // XXX is ISO 4217 for "no currency".
        if (!code.isEmpty() && !code.text().equals("XXX")) {
            currency = code.currency(currency);
        }
    }

    void addBalance(XmlElement element) {
        String type = element.texts("Tp/CdOrPrtry/Cd");
        if (type.equals("ITBD")) {
            if (interim.size() == 2) {
                interim.removeLast();
            }
            interim.add(element);
        }
        if (!BOOKED_BALANCES.contains(type)) {
            fallbackCurrency = element.one("Amt").currency();
            return;
        }
        balances.merge(type, balance(element, element.texts("Tp/SubTp/Cd").equals("INTM")), (known, added) -> {
            if (known.amount == added.amount && Objects.equals(known.date, added.date)) {
                return known;
            }
            if (known.date == null || added.date == null || known.date.equals(added.date)) {
                throw StatementException.malformed(
                        element.position(), "two " + type + " balances contradict each other");
            }
            // With daily balances, the earliest opens the statement and the latest closes it.
            return added.date.isAfter(known.date) == type.equals("CLBD") ? added : known;
        });
    }

    void addEntry(XmlElement entry, List<CamtTransaction> transactions) {
        if (!entry.texts("Sts", "Sts/Cd").equalsIgnoreCase("BOOK")) {
            fallbackCurrency = entry.one("Amt").currency();
            quota.count(0, entry.position());
            Details details = CamtTransaction.entryDetails(transactions, entry.texts("AddtlNtryInf"));
            skipped.add(SkippedRow.of(
                    "line " + entry.line(),
                    SkippedRow.Reason.NOT_BOOKED,
                    Stream.of(
                                    entry.texts("Sts", "Sts/Cd", "Sts/Prtry"),
                                    entry.texts("CdtDbtInd"),
                                    entry.texts("Amt") + " " + fallbackCurrency,
                                    details.counterparty(),
                                    details.text())
                            .filter(Objects::nonNull)));
            return;
        }
        long amount = amount(entry);
        LocalDate booked = date(entry.one("BookgDt"));
        lines.add(Line.ofBank(
                booked == null ? date(entry.one("ValDt")) : booked,
                amount,
                FeeCodes.inCamt(entry, amount),
                CamtTransaction.entryDetails(transactions, entry.texts("AddtlNtryInf")),
                CamtTransaction.parts(transactions, amount)));
        quota.count(lines.getLast(), entry.position());
    }

    Statement finish(Statement.Format format, String position) {
        quota.countText(position, account);
        if (currency == null) {
            currency = new Value(fallbackCurrency, position + ", Acct/Ccy").currency(null);
        }
        Balance opening = balances.get(balances.containsKey("OPBD") ? "OPBD" : "PRCD");
        Balance closing = balances.get("CLBD");
        if (closing == null && !interim.isEmpty()) {
            closing = balance(interim.removeLast(), true);
        }
        if (opening == null && closing != null && !interim.isEmpty()) {
            Balance first = balance(interim.getFirst(), true);
            // Otherwise it is a balance from the middle of the statement.
            opening = first.amount + lines.stream().mapToLong(Line::amount).sum() == closing.amount ? first : null;
        }
        if (format == Statement.Format.CAMT_052 && (opening == null || closing == null)) {
            throw new StatementException(
                    StatementException.Reason.UNKNOWN_FORMAT,
                    position,
                    "this camt.052 report lacks a booked opening or closing balance; export camt.053");
        }
        return new Statement(
                format,
                BankText.orNull(account),
                currency.getCurrencyCode(),
                opening == null ? null : opening.amount,
                closing == null ? null : closing.amount,
                closing == null ? null : closing.date,
                skipped,
                lines,
                new Statement.Page(opening != null && opening.intermediate, closing != null && closing.intermediate));
    }

    private Balance balance(XmlElement element, boolean intermediate) {
        return new Balance(amount(element), date(element.one("Dt")), intermediate);
    }

    /** In ISO 20022, {@code CdtDbtInd} is the direction of this booking, so {@code RvslInd} changes no sign. */
    private long amount(XmlElement parent) {
        XmlElement amount = parent.one("Amt");
        if (currency == null || !amount.currency().isEmpty()) {
            currency = new Value(amount.currency(), amount.position() + "/@Ccy").currency(currency);
        }
        long units = amount.value().minorUnits(amount.text(), currency.getDefaultFractionDigits());
        Value direction = parent.one("CdtDbtInd").value();
        return switch (direction.text()) {
            case "CRDT" -> units;
            case "DBIT" -> -units;
            default -> throw direction.malformed("is neither CRDT nor DBIT");
        };
    }

    private static @Nullable LocalDate date(XmlElement choice) {
        String text = BankText.firstPresent(choice.texts("Dt"), choice.texts("DtTm"), choice.text());
        return text.isEmpty() ? null : new Value(text, choice.position()).isoDate();
    }
}
