package dev.paysaga.sandbox;

import java.time.LocalDate;
import java.util.List;

/**
 * A statement of the bank account that receives the payouts. It opens with 0; amounts are in Stripe's units.
 *
 * @param date of the closing balance
 */
public record BankStatement(String account, String currency, LocalDate date, long closing, List<Entry> entries) {
    /** Begins the text of each payout. */
    public static final String PAYOUT_TEXT = "STRIPE";

    public record Entry(LocalDate date, long amount, String text) {}

    /** The bank books a payout, or its return, on the same day. */
    public static BankStatement ofPayouts(
            String account, String currency, LocalDate date, List<Books.Transaction> transactions) {
        return balanced(
                account,
                currency,
                date,
                transactions.stream()
                        .filter(each -> each.currency().equals(currency)
                                && each.category().startsWith("payout"))
                        .map(each -> new Entry(each.date(), -each.amount(), PAYOUT_TEXT + " " + each.source()))
                        .toList());
    }

    public static BankStatement balanced(String account, String currency, LocalDate date, List<Entry> entries) {
        return new BankStatement(
                account,
                currency,
                date,
                entries.stream().mapToLong(Entry::amount).sum(),
                entries);
    }

    /** As camt.053, with the elements that an import reads. */
    public String camt() {
        return camt(0);
    }

    /** For an account that had this balance before its first entry. */
    public String camt(long opening) {
        var xml = new StringBuilder("""
                <?xml version="1.0" encoding="UTF-8"?>
                <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt>
                <Acct><Id><Othr><Id>%s</Id></Othr></Id><Ccy>%s</Ccy></Acct>
                """.formatted(escape(account), currency));
        xml.append(balance(
                "OPBD", opening, entries.isEmpty() ? date : entries.getFirst().date()));
        xml.append(balance("CLBD", opening + closing, date));
        for (Entry entry : entries) {
            xml.append("<Ntry>" + amount(entry.amount()) + "<Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>" + entry.date()
                    + "</Dt></BookgDt><NtryDtls><TxDtls><RmtInf><Ustrd>" + escape(entry.text())
                    + "</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>\n");
        }
        return xml.append("</Stmt></BkToCstmrStmt></Document>\n").toString();
    }

    private String balance(String type, long amount, LocalDate day) {
        return "<Bal><Tp><CdOrPrtry><Cd>" + type + "</Cd></CdOrPrtry></Tp>" + amount(amount) + "<Dt><Dt>" + day
                + "</Dt></Dt></Bal>\n";
    }

    private String amount(long amount) {
        return "<Amt Ccy=\"" + currency + "\">" + Amounts.major(Math.abs(amount), currency) + "</Amt><CdtDbtInd>"
                + (amount < 0 ? "DBIT" : "CRDT") + "</CdtDbtInd>";
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
