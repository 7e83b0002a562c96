package dev.paysaga.statements;

import dev.paysaga.statements.StatementException.Reason;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.xml.stream.XMLStreamException;

/** Reads camt.053 and camt.052 by local names. Generated ISO 20022 models would load the whole file and accept known versions only. */
final class CamtReader {

    private static final String NOTIFICATION = "BkToCstmrDbtCdtNtfctn";
    private static final Set<String> ENTRY_FIELDS =
            Set.of("Amt", "CdtDbtInd", "RvslInd", "Sts", "BookgDt", "ValDt", "BkTxCd", "AddtlNtryInf");

    private final XmlCursor xml;
    private final Quota quota;
    private final List<Statement> statements = new ArrayList<>();

    /** Whether the current entry has a transaction already. The first counts as the entry itself. */
    private boolean inBatch;

    /** The text of the current entry's transactions. */
    private long batchCharacters;

    private CamtReader(XmlCursor xml, Quota quota) {
        this.xml = xml;
        this.quota = quota;
    }

    static List<Statement> read(TextFile file, Quota quota) throws IOException {
        try (BufferedReader text = file.open()) {
            var reader = new CamtReader(new XmlCursor(text), quota);
            reader.readEnvelope();
            if (reader.statements.isEmpty()) {
                throw new StatementException(
                        Reason.UNKNOWN_FORMAT, "line 1", "this XML file has no camt.053 statement (BkToCstmrStmt)");
            }
            return List.copyOf(reader.statements);
        } catch (XMLStreamException e) {
            var at = e.getLocation();
            throw StatementException.malformed(
                    at == null || at.getLineNumber() < 1
                            ? "line 1"
                            : "line " + at.getLineNumber() + ", column " + at.getColumnNumber(),
                    e.getNestedException() != null
                            ? String.valueOf(e.getNestedException().getMessage())
                            : "invalid or truncated XML: "
                                    + String.valueOf(e.getMessage()).replaceFirst("(?s)^.*?Message: ", ""));
        }
    }

    /** Counts statements, entries and batch transactions without reading them. Invalid XML is left to {@link #read}. */
    static void count(TextFile file, Quota quota) throws IOException {
        try (BufferedReader text = file.open()) {
            new CamtReader(new XmlCursor(text), quota).countChildren();
        } catch (XMLStreamException invalid) {
            // Reading reports it.
        }
    }

    private void countChildren() throws XMLStreamException {
        while (xml.nextChild()) {
            switch (xml.name()) {
                case "Stmt", "Rpt", "Ntry" -> {
                    quota.count(0, "line " + xml.line());
                    inBatch = false;
                }
                case "TxDtls" -> {
                    if (inBatch) {
                        quota.count(0, "line " + xml.line());
                    }
                    inBatch = true;
                }
                case NOTIFICATION -> {
                    xml.skip();
                    continue;
                }
                default -> {}
            }
            countChildren();
        }
    }

    private void readEnvelope() throws XMLStreamException {
        while (xml.nextChild()) {
            switch (xml.name()) {
                case "BkToCstmrStmt" -> readMessage("Stmt", Statement.Format.CAMT_053);
                case "BkToCstmrAcctRpt" -> readMessage("Rpt", Statement.Format.CAMT_052);
                case NOTIFICATION ->
                    throw new StatementException(
                            Reason.UNKNOWN_FORMAT,
                            "line " + xml.line(),
                            "camt.054 is not a statement; export camt.053");
                default -> readEnvelope();
            }
        }
    }

    private void readMessage(String element, Statement.Format format) throws XMLStreamException {
        while (xml.nextChild()) {
            if (xml.name().equals(element)) {
                readStatement(format);
            } else {
                xml.skip();
            }
        }
        if (statements.isEmpty()) {
            throw StatementException.malformed("line " + xml.line(), "the message has no " + element);
        }
    }

    private void readStatement(Statement.Format format) throws XMLStreamException {
        String position = "line " + xml.line();
        quota.count(0, position);
        var statement = new CamtStatement(quota);
        while (xml.nextChild()) {
            switch (xml.name()) {
                case "Acct" -> statement.setAccount(xml.element());
                case "Bal" -> statement.addBalance(xml.element());
                case "Ntry" -> readEntry(statement);
                default -> xml.skip();
            }
        }
        statements.add(statement.finish(format, position));
    }

    /** One batch can fill the whole file, so its transactions are streamed too. */
    private void readEntry(CamtStatement statement) throws XMLStreamException {
        var entry = new XmlElement("Ntry", xml.line(), "", "", new ArrayList<>());
        var transactions = new ArrayList<CamtTransaction>();
        batchCharacters = 0;
        while (xml.nextChild()) {
            if (ENTRY_FIELDS.contains(xml.name())) {
                XmlElement field = xml.element();
                if (entry.all(field.name()).findAny().isPresent()) {
                    throw StatementException.malformed(field.position(), "the element occurs twice");
                }
                entry.children().add(field);
            } else if (xml.name().equals("NtryDtls")) {
                readTransactions(entry, statement.account(), transactions);
            } else {
                xml.skip();
            }
        }
        statement.addEntry(entry, transactions);
    }

    private void readTransactions(XmlElement entry, String account, List<CamtTransaction> transactions)
            throws XMLStreamException {
        while (xml.nextChild()) {
            if (!xml.name().equals("TxDtls")) {
                xml.skip();
                continue;
            }
            if (!transactions.isEmpty()) {
                quota.count(0, "line " + xml.line());
            }
            transactions.add(CamtTransaction.of(xml.element(), entry, account));
            batchCharacters += Quota.length(transactions.getLast().details());
            quota.requireRoom(batchCharacters, "line " + xml.line());
        }
    }
}
