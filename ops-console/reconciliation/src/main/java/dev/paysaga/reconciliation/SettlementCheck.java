package dev.paysaga.reconciliation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.events.Amounts;
import java.math.BigInteger;

/** Compares the ledger with the imported statements of banks and providers. */
record SettlementCheck(Findings findings) {

    void run(Statements statements) {
        statements.read("account", "sources", this::source);
        statements.read("account", "overdueTransfers", this::overdue);
    }

    private void source(JsonNode row) {
        String source = row.path("source").asText();
        String currency = row.path("currency").asText();
        if (row.path("statementMissing").asBoolean()) {
            String last = row.hasNonNull("statedOn")
                    ? "its last balance is of " + row.path("statedOn").asText()
                    : "it has no balance yet";
            findings.add(
                    "statement-missing",
                    null,
                    source,
                    null,
                    last + "; import its statement, or retire the source",
                    null,
                    null);
        }
        if (row.hasNonNull("stated")) {
            BigInteger stated = row.path("stated").bigIntegerValue();
            BigInteger explained = row.path("ledger")
                    .bigIntegerValue()
                    .add(row.path("linesNotPosted").bigIntegerValue())
                    .subtract(row.path("transfersNotStated").bigIntegerValue())
                    .subtract(row.path("reserves").bigIntegerValue());
            if (!stated.equals(explained)) {
                findings.add(
                        "source-balance-differs",
                        source,
                        null,
                        "stated " + Amounts.format(stated, currency) + " on "
                                + row.path("statedOn").asText() + ", ledger and open items "
                                + Amounts.format(explained, currency)
                                + "; look for a missing report or a wrong opening balance",
                        currency,
                        stated.subtract(explained));
            }
        }
    }

    /** The amount is what a wallet has too much after a deposit, or what the provider's account lacks after a charge. */
    private void overdue(JsonNode row) {
        BigInteger amount = row.path("amount").bigIntegerValue();
        String currency = row.path("currency").asText();
        findings.add(
                "not-settled",
                row.path("transferId").asText(),
                row.path("merchantId").textValue(),
                (row.path("kind").asText() + " " + row.path("reference").asText("")).strip() + " over "
                        + Amounts.format(amount, currency) + " of "
                        + row.path("expectedOn").asText() + " on "
                        + row.path("accountKey").asText() + " is in no statement",
                currency,
                row.hasNonNull("source") ? amount.negate() : amount);
    }
}
