package dev.paysaga.saga.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Requests as HTTP libraries, shells and gateways send them are either understood or refused with the reason. */
final class RequestFormIT {

    private static final String NAMED = "{\"name\":\"Müsli 5€\"}";

    private static WebService door;

    @BeforeAll
    static void open() {
        door = new WebService(
                Cafe.class, "saga.web.refuse-unknown-parameters=true", "saga.web.times-with-microseconds=true");
    }

    @AfterAll
    static void close() {
        door.close();
    }

    @ParameterizedTest(name = "{0} labeled as {1}")
    @CsvSource({
        "UTF-8, application/json",
        "UTF-8, application/json; charset=utf-8",
        "UTF-8, application/json; charset=iso-8859-1",
        "UTF-8, application/json;charset=windows-1252",
        "UTF-8, application/json; charset=us-ascii",
        "UTF-8, application/vnd.api+json; charset=ISO-8859-1",
        "windows-1252, application/json; charset=windows-1252",
        "UTF-16BE, application/json; charset=utf-16",
        "UTF-16, application/json"
    })
    void a_name_is_read_as_it_was_written(Charset written, String label) throws Exception {
        HttpResponse<String> answer = post(NAMED.getBytes(written), "Content-Type", label);

        assertThat(answer.body()).isEqualTo("Müsli 5€");
    }

    @ParameterizedTest
    @CsvSource({
        "ISO-8859-1, application/json, body is not UTF-8 in line 2",
        "IBM850, application/json; charset=windows-1252, body is not windows-1252 in line 2",
        "UTF-16LE, application/json, body looks like UTF-16",
        "UTF-8, application/json; charset=windows-1250, body is valid both as UTF-8 and as windows-1250"
    })
    void text_in_another_charset_than_the_label_is_refused(Charset written, String label, String message)
            throws Exception {
        HttpResponse<String> answer = post("{\n\"name\":\"Müsli\"}".getBytes(written), "Content-Type", label);

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains(message, "in Content-Type");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "GZIP", "x-gzip"})
    void a_body_may_be_compressed_with_gzip(String coding) throws Exception {
        assertThat(post(gzip(NAMED), "Content-Encoding", coding).body()).isEqualTo("Müsli 5€");
    }

    @Test
    void what_a_gateway_unpacked_without_saying_so_is_taken() throws Exception {
        assertThat(post(NAMED.getBytes(StandardCharsets.UTF_8), "Content-Encoding", "gzip")
                        .body())
                .isEqualTo("Müsli 5€");
    }

    @Test
    void the_limit_of_a_body_holds_after_unpacking() throws Exception {
        byte[] packed = gzip("{\"name\":\"" + "x".repeat(20 << 20) + "\"}");
        assertThat(packed).hasSizeLessThan(100_000);

        HttpResponse<String> answer = post(packed, "Content-Encoding", "gzip");

        assertThat(answer.statusCode()).isEqualTo(413);
        assertThat(answer.body()).contains("payload-too-large");
    }

    @Test
    void broken_gzip_is_named() throws Exception {
        byte[] packed = gzip(NAMED);

        HttpResponse<String> answer =
                post(java.util.Arrays.copyOf(packed, packed.length / 2), "Content-Encoding", "gzip");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("body is not valid gzip");
    }

    @Test
    void another_compression_is_refused_with_those_that_work() throws Exception {
        HttpResponse<String> answer = post(new byte[] {0x1b, 0x0c, 0, (byte) 0xf8}, "Content-Encoding", "br");

        assertThat(answer.statusCode()).isEqualTo(415);
        assertThat(answer.headers().firstValue("Accept-Encoding")).hasValue("gzip, identity");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /things/        | 404 | Remove the trailing slash
            //things        | 400 | two slashes in a row
            /things//       | 400 | two slashes in a row
            /things/a%2Fb   | 400 | an encoded slash
            /things/a%25b   | 400 | an encoded per cent sign
            /things/a%3Bb   | 400 | an encoded semicolon
            /things/a%5Cb   | 400 | an encoded backslash
            """)
    void what_is_wrong_with_an_address_is_named(String path, int status, String message) throws Exception {
        HttpResponse<String> answer = door.send(door.post(path, "{}"));

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.body()).contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"amount":"300"}   | amount must be a whole number without quotes
            {"amount":300.0}   | amount must be a whole number without decimal point and exponent
            {"amount":3e2}     | amount must be a whole number without decimal point and exponent
            {"name":43}        | name must be text in quotes
            {"name":true}      | name must be text in quotes
            """)
    void a_value_in_the_form_of_another_type_is_told_the_right_form(String body, String message) throws Exception {
        HttpResponse<String> answer = door.send(door.post("/things", body));

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            /things?limit=5                      | -
            /things?limit=5&color=red            | -
            /things?limit=5&_=1734480000         | -
            /things?colour=red                   | colour is not a parameter of this call, which takes color, limit
            /things?limit=5&Color=red            | Color is not a parameter of this call, which takes color, limit
            /totals                              | -
            /totals?currency=EUR                 | currency is not a parameter of this call, which takes none
            /things/tea                          | -
            /things/tea?color=red                | -
            """)
    void a_misspelt_filter_is_refused_instead_of_ignored(String path, @Nullable String refusal) throws Exception {
        HttpResponse<String> answer = door.send(door.post(path, "").GET());

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(refusal == null ? 200 : 400);
        if (refusal != null) {
            assertThat(answer.body()).contains(refusal);
        }
    }

    @Test
    void a_service_that_did_not_ask_for_it_ignores_unknown_parameters() throws Exception {
        try (var other = new WebService(Cafe.class)) {
            assertThat(other.send(other.post("/things?colour=red", "").GET()).statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void open_paths_are_open_below_a_servlet_path_and_nothing_else_is() throws Exception {
        try (var mounted = new WebService(Cafe.class, "spring.mvc.servlet.path=/api", "saga.web.open-paths=/totals")) {
            assertThat(mounted.send(mounted.request("/api/totals")).statusCode())
                    .isEqualTo(200);
            assertThat(mounted.send(mounted.request("/api/things")).statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void times_have_six_digits_after_the_second() throws Exception {
        assertThat(door.send(door.post("/times", "").GET()).body()).isEqualTo("""
                {"whole":"2026-12-18T00:00:00.000000Z","millis":"2026-12-18T00:00:00.120000Z"}""");
    }

    private static HttpResponse<String> post(byte[] body, String header, String value) throws Exception {
        return door.send(
                door.post("/things", "").setHeader(header, value).POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    private static byte[] gzip(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration(
            exclude = {DataSourceAutoConfiguration.class, FlywayAutoConfiguration.class, KafkaAutoConfiguration.class})
    @Import(Things.class)
    static class Cafe {}

    record Thing(@Nullable String name, @Nullable Long amount) {}

    record Times(Instant whole, Instant millis) {}

    @RestController
    static class Things {

        @PostMapping("/things")
        byte[] name(@RequestBody Thing thing) {
            return String.valueOf(thing.name()).getBytes(StandardCharsets.UTF_8);
        }

        @GetMapping("/things")
        Map<String, Object> list(
                @RequestParam(required = false) @Nullable String color,
                @RequestParam(defaultValue = "20") int limit,
                Caller caller) {
            return Map.of("limit", limit);
        }

        @GetMapping("/things/{name}")
        String one(@PathVariable String name) {
            return name;
        }

        @GetMapping("/totals")
        Map<String, Long> totals() {
            return Map.of("EUR", 1L);
        }

        @GetMapping("/times")
        Times times() {
            return new Times(Instant.parse("2026-12-18T00:00:00Z"), Instant.parse("2026-12-18T00:00:00.12Z"));
        }
    }
}
