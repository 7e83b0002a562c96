package dev.paysaga.account.settlement;

import static java.util.stream.Collectors.joining;

import dev.paysaga.account.settlement.domain.GeneratedBank;
import dev.paysaga.account.settlement.domain.GeneratedBank.File;
import dev.paysaga.account.settlement.domain.GeneratedBank.Movement;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * Writes the files of a generated bank in their formats.
 *
 * @param texts by the number of the movement; one that starts with "Fee" gets a fee's code
 */
record BankFiles(GeneratedBank bank, String currency, List<String> texts) {

    static final String MAPPING = """
            {"currency": "%s", "columns": {"date": "Date", "amount": "Amount", "balance": "Balance", "text": "Text"}}""";

    String write(File file) {
        List<Movement> lines = bank.movements.subList(file.from(), file.to());
        return switch (file.format()) {
            case MT940 -> mt940(file, lines);
            case CAMT_052 -> camt(file, lines, "BkToCstmrAcctRpt", "Rpt");
            case CAMT_053 -> camt(file, lines, "BkToCstmrStmt", "Stmt");
            default ->
                lines.stream()
                        .map(line -> "%s,%s,%s,%s"
                                .formatted(
                                        line.date(),
                                        BigDecimal.valueOf(line.amount(), 2),
                                        BigDecimal.valueOf(bank.balance(line.number() + 1), 2),
                                        texts.get(line.number())))
                        .collect(joining("\n", "Date,Amount,Balance,Text\n", "\n"));
        };
    }

    private String mt940(File file, List<Movement> lines) {
        return ":20:1\n:25:XX01\n:60"
                + balance(file.page().follows(), lines.getFirst().date(), bank.balance(file.from()))
                + lines.stream()
                        .map(line -> ":61:%s%s%sN%sNONREF\n:86:%s\n"
                                .formatted(
                                        compact(line.date()),
                                        line.amount() < 0 ? "D" : "C",
                                        unsigned(line.amount()).replace('.', ','),
                                        isFee(line) ? "CHG" : "TRF",
                                        texts.get(line.number())))
                        .collect(joining())
                + ":62" + balance(file.page().continues(), lines.getLast().date(), bank.balance(file.to())) + "-\n";
    }

    private String balance(boolean intermediate, LocalDate date, long amount) {
        return (intermediate ? "M:" : "F:") + (amount < 0 ? "D" : "C") + compact(date) + currency
                + unsigned(amount).replace('.', ',') + "\n";
    }

    private String camt(File file, List<Movement> lines, String message, String statement) {
        String balance = "<Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp>%s<Dt><Dt>%s</Dt></Dt></Bal>";
        String fee = "<BkTxCd><Domn><Cd>ACMT</Cd><Fmly><Cd>MDOP</Cd><SubFmlyCd>CHRG</SubFmlyCd></Fmly></Domn></BkTxCd>";
        String entry = "<Ntry>%s<Sts>BOOK</Sts><BookgDt><Dt>%s</Dt></BookgDt>%s<AddtlNtryInf>%s</AddtlNtryInf></Ntry>";
        return "<Document><%s><%s><Acct><Id><IBAN>XX01</IBAN></Id></Acct>%s%s%s</%2$s></%1$s></Document>"
                .formatted(
                        message,
                        statement,
                        balance.formatted(
                                file.page().follows() ? "ITBD" : "OPBD",
                                amount(bank.balance(file.from())),
                                lines.getFirst().date()),
                        balance.formatted(
                                file.page().continues() ? "ITBD" : "CLBD",
                                amount(bank.balance(file.to())),
                                lines.getLast().date()),
                        lines.stream()
                                .map(line -> entry.formatted(
                                        amount(line.amount()),
                                        line.date(),
                                        isFee(line) ? fee : "",
                                        texts.get(line.number())))
                                .collect(joining()));
    }

    private String amount(long amount) {
        return "<Amt Ccy='%s'>%s</Amt><CdtDbtInd>%s</CdtDbtInd>"
                .formatted(currency, unsigned(amount), amount < 0 ? "DBIT" : "CRDT");
    }

    private boolean isFee(Movement line) {
        return texts.get(line.number()).startsWith("Fee");
    }

    private static String unsigned(long amount) {
        return BigDecimal.valueOf(amount, 2).abs().toPlainString();
    }

    private static String compact(LocalDate date) {
        return date.format(DateTimeFormatter.ofPattern("yyMMdd"));
    }
}
