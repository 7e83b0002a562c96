package dev.paysaga.cli.events;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.cli.command.OptionFile;
import dev.paysaga.cli.command.ServiceOptions;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.wire.ConfluentWire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.zeroturnaround.exec.ProcessExecutor;
import org.zeroturnaround.exec.ProcessResult;

/** Any event file or option file is read, or refused with a message, within the heap that {@code ./paysaga} gives a command. */
@Tag("system")
class OddFilesTest {

    private static final int FULL = 16 << 20;

    private static final String ORDER = """
            {"merchantId":"shop","outTradeNo":"K-1","payerAccountId":"alice","currency":"EUR",\
            "lines":[{"sku":"tea","quantity":2,"unitPrice":300}],"metadata":{"a":"b"}}
            """;

    private static final List<String> PIECES = List.of(
            "[",
            "{\"a\":",
            "{},",
            "9",
            "e9",
            "-",
            "\"",
            "'",
            "\\",
            "\\ud800",
            "\u0301\u0316",
            "\u202E",
            "\u001B",
            "\0",
            " ",
            "\r",
            "#",
            "@",
            "null",
            ORDER);

    @Test
    void odd_and_oversized_files_are_read_or_refused_within_the_heap_of_a_command(@TempDir Path folder)
            throws Exception {
        long seed = Long.getLong("paysaga.seed", System.nanoTime());

        ProcessResult result = new ProcessExecutor(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OddFilesTest.class.getName(),
                        Long.toString(seed),
                        folder.resolve("file").toString())
                .readOutput(true)
                .execute();

        assertThat(result.getExitValue())
                .as("seed " + seed + ": " + result.outputUTF8())
                .isZero();
    }

    public static void main(String[] arguments) throws IOException {
        var random = new Random(Long.parseLong(arguments[0]));
        Path file = Path.of(arguments[1]);
        for (int i = 0; i < 300; i++) {
            var text = new StringBuilder(ORDER);
            for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
                String piece = PIECES.get(random.nextInt(PIECES.size()));
                text.insert(random.nextInt(text.length()), piece.repeat(1 << random.nextInt(12)));
            }
            Files.write(file, text.toString().getBytes(i % 10 == 0 ? UTF_16 : UTF_8));
            readInEveryWay(file);
        }

        assertThat(events("order.requests", Files.writeString(file, ORDER.repeat(100_000))))
                .hasSize(100_000);
        refused(file, "{}\n".repeat(FULL / 3), "at most 100,000 events");
        refused(file, "\n{\"a\":[" + "{},".repeat(FULL / 3 - 9) + "{}]}", "line 2: the event is larger");
        refused(file, "{\"a\":\"\u20AC" + "x".repeat(FULL - 20) + "\"}", "line 1: the event is larger");
        refused(
                file,
                IntStream.range(0, 1_000_000)
                        .mapToObj("\"%d\":0"::formatted)
                        .collect(Collectors.joining(",", "{", "}")),
                "line 1: the event is larger");
        readInEveryWay(file);
    }

    private static void readInEveryWay(Path file) throws IOException {
        for (String topic : List.of("order.requests", "parcels")) {
            try {
                events(topic, file);
            } catch (WrongEvent refusal) {
                assertThat(refusal).hasMessageStartingWith("line ");
            }
        }
        for (Runnable option :
                List.<Runnable>of(() -> OptionFile.expand(List.of("@" + file)), () -> ServiceOptions.tokens(file))) {
            try {
                option.run();
            } catch (StackFailure refusal) {
                assertThat(refusal.getMessage()).containsAnyOf("--token-file", file.toString());
            }
        }
    }

    private static void refused(Path file, String text, String message) throws IOException {
        Files.writeString(file, text);
        assertThatThrownBy(() -> events("parcels", file))
                .isInstanceOf(WrongEvent.class)
                .hasMessageContaining(message);
    }

    private static List<?> events(String topic, Path file) throws IOException {
        var input =
                new InputEvents(topic, ConfluentWire.of("mock://odd"), new RegisteredAvro("mock://odd"), null, null);
        return EventFile.read(file, null, input::read);
    }
}
