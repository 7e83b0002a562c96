package dev.paysaga.cli.hooks;

import dev.paysaga.cli.client.Http;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.hooks.WebhookReceiver.Received;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "hooks",
        description = "Receives a merchant's webhooks on this machine, verifies their signatures and prints them.")
public final class HooksCommand extends PaysagaCommand {

    private static final String ENDPOINT = "paysaga-hooks";

    @Option(names = "--merchant", paramLabel = "M", description = "The merchant. Default: the operators' webhooks.")
    private @Nullable String merchant;

    @Option(
            names = "--port",
            defaultValue = "0",
            paramLabel = "P",
            description = "The port to listen on. Default: a free one.")
    private int port;

    @Option(
            names = "--answer",
            defaultValue = "204",
            paramLabel = "STATUS",
            description = "The status of each response.")
    private int status;

    @Option(names = "--delay", defaultValue = "0s", paramLabel = "20s", description = "Delay before each response.")
    private String delay = "0s";

    @Option(
            names = "--forward-to",
            paramLabel = "URL",
            description = "Forward each webhook unchanged, and respond with the target's status.")
    private @Nullable URI forwardTo;

    @Override
    public Integer call() throws InterruptedException {
        Duration wait = duration();
        HttpClient http = Http.client().build();
        var ended = new CountDownLatch(1);
        WebhookReceiver receiver;
        try {
            receiver = new WebhookReceiver(
                    new Services(system()),
                    merchant,
                    ENDPOINT,
                    port,
                    webhook -> answer(webhook, wait, http),
                    this::print);
        } catch (UncheckedIOException | IllegalStateException e) {
            throw new StackFailure(
                    "Cannot register for webhooks: " + e.getMessage() + ". Is the embedded stack up?", e);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            receiver.close();
            ended.countDown();
        }));
        Terminal.OUT.printf(
                "Receiving the webhooks of %s at http://127.0.0.1:%d/hooks. Press Ctrl-C to stop.%n",
                merchant == null ? "the operators" : merchant, receiver.port());
        ended.await();
        return 0;
    }

    private Duration duration() {
        try {
            return Duration.parse("PT" + delay.toUpperCase(java.util.Locale.ROOT));
        } catch (java.time.format.DateTimeParseException e) {
            throw usageError("--delay must be a duration such as 20s or 1m");
        }
    }

    private int answer(Received webhook, Duration wait, HttpClient http) throws IOException, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(wait.toNanos());
        if (forwardTo == null) {
            return status;
        }
        HttpRequest.Builder request =
                HttpRequest.newBuilder(forwardTo).POST(HttpRequest.BodyPublishers.ofString(webhook.body()));
        webhook.headers().forEach((name, values) -> {
            if (name.regionMatches(true, 0, "webhook-", 0, 8) || name.equalsIgnoreCase("content-type")) {
                values.forEach(value -> request.header(name, value));
            }
        });
        return http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private void print(Received webhook) {
        Terminal.OUT.printf(
                "%s %s%n  %s%n",
                webhook.problem() == null ? "✓" : "✗ " + webhook.problem(),
                Terminal.plain(webhook.id()),
                webhook.body().replace("\n", "\n  "));
    }
}
