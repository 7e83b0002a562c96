package dev.paysaga.statements;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One {@code TxDtls} of an entry.
 *
 * @param amount null unless the bank states it exactly and in the entry's currency
 */
record CamtTransaction(@Nullable Long amount, Details details) {

    static CamtTransaction of(XmlElement transaction, XmlElement entry, String ownAccount) {
        boolean debit = BankText.firstPresent(
                        transaction.texts("CdtDbtInd"), entry.one("CdtDbtInd").text())
                .equals("DBIT");
        String party = debit ? "RltdPties/Cdtr" : "RltdPties/Dbtr";
        // A returned payment keeps the roles of the original.
        if (!ownAccount.isEmpty() && ownAccount.equals(accountOf(transaction, party))) {
            party = debit ? "RltdPties/Dbtr" : "RltdPties/Cdtr";
        }
        String endToEnd = transaction.texts("Refs/EndToEndId");
        return new CamtTransaction(
                amount(transaction, entry.one("Amt").currency(), debit),
                new Details(
                        BankText.firstPresent(
                                transaction.texts("RmtInf/Strd/CdtrRefInf/Ref"),
                                endToEnd.equals("NOTPROVIDED") ? "" : endToEnd),
                        transaction.texts(
                                "RmtInf/Ustrd",
                                "RmtInf/Strd/RfrdDocInf/Nb",
                                "RmtInf/Strd/AddtlRmtInf",
                                "AddtlTxInf",
                                "RtrInf/AddtlInf"),
                        transaction.texts(party + "/Nm", party + "/Pty/Nm"),
                        accountOf(transaction, party)));
    }

    private static String accountOf(XmlElement transaction, String party) {
        return transaction.texts(party + "Acct/Id/IBAN", party + "Acct/Id/Othr/Id");
    }

    private static @Nullable Long amount(XmlElement transaction, String currency, boolean debit) {
        XmlElement stated = Stream.of("Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/CntrValAmt/Amt", "AmtDtls/InstdAmt/Amt")
                .flatMap(transaction::all)
                .filter(amount -> amount.currency().equals(currency))
                .findFirst()
                .orElse(null);
        if (stated == null) {
            return null;
        }
        try {
            int decimals = new Value(currency, stated.position()).currency(null).getDefaultFractionDigits();
            return (debit ? -1 : 1) * stated.value().minorUnits(stated.text(), decimals);
        } catch (StatementException inexact) {
            // Converted amounts can have five decimals. The entry's own amount still counts.
            return null;
        }
    }

    /** The transactions as parts, if there are several and they add up to the entry's amount. */
    static List<Line.Part> parts(List<CamtTransaction> transactions, long total) {
        var parts = new ArrayList<Line.Part>();
        BigDecimal rest = BigDecimal.valueOf(total);
        for (CamtTransaction transaction : transactions) {
            if (transaction.amount == null) {
                return List.of();
            }
            parts.add(new Line.Part(transaction.amount, transaction.details));
            rest = rest.subtract(BigDecimal.valueOf(transaction.amount));
        }
        return parts.size() > 1 && rest.signum() == 0 ? parts : List.of();
    }

    /** The details of a whole entry. One transaction's reference and text do not describe a batch. */
    static Details entryDetails(List<CamtTransaction> transactions, String entryText) {
        if (transactions.size() != 1) {
            return new Details(null, entryText, null, null);
        }
        Details only = transactions.getFirst().details;
        String remittance = Objects.requireNonNullElse(only.text(), "");
        String text = BankText.join(Stream.of(remittance, entryText).distinct());
        return new Details(only.reference(), text, only.counterparty(), only.counterpartyAccount());
    }
}
