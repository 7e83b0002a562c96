package dev.paysaga.cli.finance;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.paysaga.statements.Details;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.SkippedRow;
import dev.paysaga.statements.Statement;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;

/** The output of {@code statements read --json}. Scripts depend on it: only add members. */
final class StatementJson {

    private StatementJson() {}

    static void print(List<Statement> statements, PrintWriter out) throws IOException {
        try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
            json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET).useDefaultPrettyPrinter();
            json.writeStartArray();
            for (Statement statement : statements) {
                writeStatement(statement, json);
            }
            json.writeEndArray();
        }
        out.println();
    }

    private static void writeStatement(Statement statement, JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeStringField("format", statement.format().name());
        json.writeStringField("account", statement.account());
        json.writeStringField("currency", statement.currency());
        json.writeObjectField("opening", statement.opening());
        json.writeObjectField("closing", statement.closing());
        json.writeStringField("closingDate", Objects.toString(statement.closingDate(), null));
        json.writeObjectField("balanced", statement.balanced());
        json.writeNumberField("skipped", statement.skipped().size());
        json.writeArrayFieldStart("skippedRows");
        for (SkippedRow row : statement.skipped()) {
            json.writeStartObject();
            json.writeStringField("position", row.position());
            json.writeStringField("reason", row.reason().name());
            json.writeStringField("text", row.text());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("lines");
        for (Line line : statement.lines()) {
            writeLine(line, json);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void writeLine(Line line, JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeStringField("bookingDate", Objects.toString(line.bookingDate(), null));
        json.writeNumberField("amount", line.amount());
        json.writeNumberField("fee", line.fee());
        writeDetails(line.details(), json);
        json.writeStringField("id", line.id());
        json.writeStringField("kind", line.kind().name());
        json.writeStringField("category", line.category());
        json.writeArrayFieldStart("parts");
        for (Line.Part part : line.parts()) {
            json.writeStartObject();
            json.writeNumberField("amount", part.amount());
            writeDetails(part.details(), json);
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void writeDetails(Details details, JsonGenerator json) throws IOException {
        json.writeStringField("reference", details.reference());
        json.writeStringField("text", details.text());
        json.writeStringField("counterparty", details.counterparty());
        json.writeStringField("counterpartyAccount", details.counterpartyAccount());
    }
}
