package dev.paysaga.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.PaymentSystem;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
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

    public JsonNode importFile(
            String source, byte[] file, @Nullable Long closing, @Nullable LocalDate date, boolean dryRun) {
        return importFiles(source, List.of(Map.entry("", file)), closing, date, dryRun);
    }

    /** @param files the name and content of each */
    public JsonNode importFiles(
            String source,
            List<Map.Entry<String, byte[]>> files,
            @Nullable Long closing,
            @Nullable LocalDate date,
            boolean dryRun) {
        String path =
                source(source) + "/imports?dryRun=" + dryRun + parameter("closing", closing) + parameter("date", date);
        if (files.size() == 1) {
            return accepted(post(
                    path,
                    "application/octet-stream",
                    BodyPublishers.ofByteArray(files.getFirst().getValue())));
        }
        String boundary = UUID.randomUUID().toString();
        var body = new ArrayList<byte[]>();
        for (Map.Entry<String, byte[]> file : files) {
            body.add(("\r\n--" + boundary + "\r\nContent-Disposition: form-data; name=file; filename*=UTF-8''"
                            + encode(file.getKey()).replace("+", "%20") + "\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            body.add(file.getValue());
        }
        body.add(("\r\n--" + boundary + "--\r\n").getBytes(StandardCharsets.US_ASCII));
        return accepted(post(path, "multipart/form-data; boundary=" + boundary, BodyPublishers.ofByteArrays(body)));
    }

    public JsonNode fetch(String source) {
        return accepted(post(source(source) + "/fetch", "application/json", BodyPublishers.noBody()));
    }

    /** Waits up to a minute for the matching of lines that were just imported. */
    public JsonNode proofOfCash(@Nullable LocalDate date) {
        String path = "v1/ledger/proof-of-cash" + (date == null ? "" : "?date=" + date);
        var proof = new AtomicReference<JsonNode>();
        Await.holds(MATCHING, () -> {
            JsonNode latest = get(path);
            proof.set(latest);
            return latest.findValues("pendingLines").stream().allMatch(lines -> lines.asLong() == 0);
        });
        return Objects.requireNonNull(proof.get());
    }
}
