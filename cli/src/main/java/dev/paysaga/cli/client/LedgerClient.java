package dev.paysaga.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.PaymentSystem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.hc.client5.http.entity.mime.ByteArrayBody;
import org.apache.hc.client5.http.entity.mime.FormBodyPartBuilder;
import org.apache.hc.client5.http.entity.mime.MultipartEntityBuilder;
import org.apache.hc.core5.http.HttpEntity;
import org.jspecify.annotations.Nullable;

/** An operator's requests to a local or deployed account-service. */
public final class LedgerClient extends OperatorClient {
    public static final String SOURCES = "v1/statement-sources";

    private static final Duration MATCHING = Duration.ofMinutes(1);
    /** @param address ends with a slash */
    public LedgerClient(URI address, Supplier<String> token) {
        super("account", address, token);
    }

    public static LedgerClient of(PaymentSystem system) {
        // A server requires the money scope for sources and imports.
        return of(of(system, "account", List.of("ops", "ops:money")));
    }

    public static LedgerClient of(OperatorClient account) {
        return new LedgerClient(account.address, account.token);
    }

    public static String source(String name) {
        return SOURCES + "/" + encode(name.strip());
    }

    /** Creates a bank source that is limited to the merchant of the same name. */
    public void createBankSource(String name, String currency, String startDate, String accountNumber) {
        var source = new HashMap<String, Object>(Map.of("name", name, "type", "BANK", "merchantId", name));
        source.putAll(Map.of("currency", currency, "startDate", startDate, "accountNumbers", List.of(accountNumber)));
        accepted(post(SOURCES, source));
    }

    public JsonNode importFile(
            String source, byte[] file, @Nullable Long closing, @Nullable LocalDate date, boolean dryRun) {
        return importFiles(source, List.of(Map.entry("", file)), closing, date, dryRun, false);
    }

    /**
     * @param files the name and content of each
     * @param allSkipped whether the result lists every skipped row
     */
    public JsonNode importFiles(
            String source,
            List<Map.Entry<String, byte[]>> files,
            @Nullable Long closing,
            @Nullable LocalDate date,
            boolean dryRun,
            boolean allSkipped) {
        String path = source(source) + "/imports?dryRun=" + dryRun + parameter("closing", closing)
                + parameter("date", date) + (allSkipped ? "&allSkipped=true" : "");
        if (files.size() == 1) {
            return accepted(post(
                    path,
                    "application/octet-stream",
                    BodyPublishers.ofByteArray(files.getFirst().getValue())));
        }
        var form = MultipartEntityBuilder.create();
        // The library's own header loses names that are not ASCII.
        files.forEach(file -> form.addPart(FormBodyPartBuilder.create(
                        "file", new ByteArrayBody(file.getValue(), file.getKey()))
                .setField("Content-Disposition", "form-data; name=file; filename*=UTF-8''" + encode(file.getKey()))
                .build()));
        var body = new ByteArrayOutputStream();
        try (HttpEntity parts = form.build()) {
            parts.writeTo(body);
            return accepted(post(path, parts.getContentType(), BodyPublishers.ofByteArray(body.toByteArray())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public JsonNode fetch(String source) {
        return accepted(post(source(source) + "/fetch", "application/json", BodyPublishers.noBody()));
    }

    /** Waits up to a minute for the matching of lines that were just imported. */
    public JsonNode proofOfCash(@Nullable LocalDate date) {
        String path = "v1/ledger/proof-of-cash" + (date == null ? "" : "?date=" + date);
        return Await.poll(
                MATCHING,
                Await.INTERVAL,
                () -> get(path),
                proof -> proof.findValues("pendingLines").stream().allMatch(lines -> lines.asLong() == 0));
    }
}
