package dev.paysaga.cli.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.Topics;
import dev.paysaga.wire.ConfluentWire;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventFileTest {

    private static final String FIRST = order("K-1", "Müsli");
    private static final String SECOND = order("K-2", "tea");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "UTF-8,      ''",
        "UTF-8,      \uFEFF",
        "UTF-16LE,   \uFEFF",
        "UTF-16BE,   \uFEFF",
    })
    void every_unicode_encoding_gives_the_same_events(String charset, String mark) throws IOException {
        assertThat(read(mark + FIRST + "\n" + SECOND + "\n", Charset.forName(charset)))
                .containsExactly("K-1 Müsli", "K-2 tea");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s\n%s",
                "%s\r\n%s\r\n",
                "\n\n%s\n\n%s\n\n",
                "%s %s",
                "[%s, %s]",
                "[\r\n  %s,\r\n  %s\r\n]\r\n",
                "[%s]\n[%s]",
            })
    void objects_can_be_separate_or_in_a_list(String shape) throws IOException {
        assertThat(read(shape.formatted(FIRST, SECOND), StandardCharsets.UTF_8))
                .containsExactly("K-1 Müsli", "K-2 tea");
    }

    @Test
    void objects_can_be_indented() throws IOException {
        String indented = FIRST.replace(",", ",\n    ").replace("{", "{\n    ");

        assertThat(read(indented + "\n" + SECOND, StandardCharsets.UTF_8)).containsExactly("K-1 Müsli", "K-2 tea");
    }

    @ParameterizedTest
    @MethodSource
    void an_error_is_reported_with_its_line(String text, String message) {
        assertThatThrownBy(() -> read(text, StandardCharsets.UTF_8))
                .isInstanceOf(WrongEvent.class)
                .hasMessageStartingWith(message);
    }

    static Stream<Arguments> an_error_is_reported_with_its_line() {
        return Stream.of(
                arguments(
                        "merchantId,outTradeNo\nshop,K-1",
                        "line 1: this is not JSON: expected an object in braces. A table (CSV)"),
                arguments(
                        FIRST.replace("300", "3.00"),
                        "line 1: field lines[0].unitPrice: expected a whole number, found 3.00. Amounts are in minor units"),
                arguments(FIRST.replace("300", "3e2"), "line 1: field lines[0].unitPrice: expected a whole number"),
                arguments(FIRST.replace("300", "3,00"), "line 1: this is not JSON: a number has a comma"),
                arguments(
                        FIRST.replace("K-1", "K\\ud800"),
                        "line 1: field outTradeNo: expected a text without unpaired surrogates"),
                arguments("[" + FIRST + ",]", "line 1: this is not JSON: a value is missing, or there is a comma"),
                arguments("// orders\n" + FIRST, "line 1: this is not JSON: remove the comment"),
                arguments("{\"a\":1}\n{\"a\":2}", "line 1: field a is unknown"),
                arguments("{“merchantId”:\"shop\"}", "line 1: this is not JSON: it has typographic quotation marks"),
                arguments("\n" + "[".repeat(2000), "line 2: the nesting is too deep"),
                arguments(
                        "\n{\"a\":" + "9".repeat(2000) + "}",
                        "line 2: the nesting is too deep, or a name or number too long"),
                arguments("\n\n[\"K-1\"]", "line 3: an event is a JSON object"),
                arguments("\n{\"merchantId\":7}", "line 2: field merchantId: expected a text, found 7"));
    }

    @Test
    void a_comma_between_objects_is_reported() {
        assertThatThrownBy(() -> read(FIRST + ",\n" + SECOND, StandardCharsets.UTF_8))
                .hasMessage("line 1: this is not JSON: a comma between objects is only right inside a list, [ ... ]");
    }

    @Test
    void another_encoding_is_refused() {
        assertThatThrownBy(() -> read(FIRST, StandardCharsets.ISO_8859_1))
                .hasMessageStartingWith("line 1: the text is not UTF-8. Name its charset with --charset");
        assertThatThrownBy(() -> read(FIRST, StandardCharsets.UTF_16LE))
                .hasMessageContaining("UTF-16 without a byte order mark");
    }

    @Test
    void a_file_that_is_too_large_is_refused_without_reading_it() throws IOException {
        Path file = folder.resolve("large.json");
        try (var large = new RandomAccessFile(file.toFile(), "rw")) {
            large.setLength((16 << 20) + 1);
        }

        assertThatThrownBy(() -> EventFile.read(file, null, event -> event))
                .hasMessageContaining("at most 16 MiB are published at once");
    }

    @Test
    void an_event_that_kafka_would_refuse_is_refused_with_its_line() throws IOException {
        var input = new InputEvents(
                Topics.ORDER_REQUESTS, ConfluentWire.of("mock://size"), new RegisteredAvro("mock://size"), null, null);
        Path file = Files.writeString(
                folder.resolve("orders.json"), FIRST + "\n" + order("K-2", "ö".repeat(500_000)) + "\n" + SECOND);

        assertThatThrownBy(() -> EventFile.read(file, null, input::read))
                .hasMessageStartingWith("line 2: the event is larger than");
    }

    private List<String> read(String text, Charset charset) throws IOException {
        var json = new JsonEvents(new PaymentSaga());
        Path file = Files.write(folder.resolve("orders.json"), text.getBytes(charset));
        return EventFile.read(file, null, event -> (OrderRequested) json.read(Topics.ORDER_REQUESTS, event)).stream()
                .map(EventFile.Entry::event)
                .map(order -> order.getOutTradeNo() + " "
                        + order.getLines().getFirst().getSku())
                .toList();
    }

    private static String order(String number, String sku) {
        return """
                {"merchantId":"shop","outTradeNo":"%s","payerAccountId":"alice","currency":"EUR",\
                "lines":[{"sku":"%s","quantity":2,"unitPrice":300}]}""".formatted(number, sku);
    }
}
