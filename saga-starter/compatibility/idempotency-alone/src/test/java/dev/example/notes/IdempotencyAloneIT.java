package dev.example.notes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.saga.SagaSwitchAutoConfiguration;
import dev.paysaga.saga.idempotency.IdempotencyAutoConfiguration;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import jakarta.servlet.Filter;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.ModelAndView;

/** An application with JDBC, a schema that Flyway does not manage, a pool without auto-commit, and no Spring Security. */
final class IdempotencyAloneIT {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final PostgresDatabase DATABASE = PostgresServer.shared().createDatabase("notes");
    private static final JdbcTemplate JDBC = new JdbcTemplate(DATABASE.dataSource());
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String[] CONNECTION = {
        "spring.datasource.url=" + DATABASE.url(),
        "spring.datasource.username=" + DATABASE.username(),
        "spring.datasource.password=" + DATABASE.password(),
        "server.port=0"
    };
    private static ConfigurableApplicationContext application;

    private String key = UUID.randomUUID().toString();

    @BeforeAll
    static void start() {
        JDBC.execute("create table notes (id serial, text text)");
        application = new SpringApplicationBuilder(Notes.class)
                .properties(CONNECTION)
                .properties(
                        "spring.datasource.hikari.auto-commit=false",
                        "spring.web.error.include-message=always",
                        "saga.idempotency.paths=/notes/**",
                        "saga.idempotency.public-paths=/notes/**",
                        "saga.idempotency.excluded-paths=/notes/free",
                        "saga.idempotency.max-body=1KB")
                .run();
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @BeforeEach
    void empty() {
        JDBC.update("delete from notes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org/apache/kafka",
                "org/springframework/kafka",
                "io/debezium",
                "org/apache/avro",
                "org/springframework/security",
                "org/springframework/boot/flyway",
                "org/springframework/boot/actuate"
            })
    void the_artifact_does_not_bring(String folder) {
        assertThat(getClass().getResource("/org/postgresql")).isNotNull();
        assertThat(getClass().getResource("/" + folder)).isNull();
    }

    @Test
    void it_creates_no_tables_for_messaging() {
        assertThat(JDBC.queryForList("select tablename from pg_tables where schemaname = 'public'", String.class))
                .containsExactlyInAnyOrder("notes", "idempotency_keys", "recovery_fence", "saga_schema_history");
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "query", "form", "upload"})
    void a_repeat_is_replayed_and_other_content_is_refused(String kind) throws Exception {
        var first = send(kind, "one");
        var repeated = send(kind, "one");

        assertThat(repeated.body()).isEqualTo(first.body());
        assertThat(repeated.headers().firstValue("Idempotency-Replayed")).hasValue("true");
        assertThat(send(kind, "two").statusCode()).isEqualTo(422);
        assertThat(notes()).containsExactly("one");
    }

    @Test
    void a_cookie_is_sent_with_the_first_response_only() throws Exception {
        assertThat(send("form", "one").headers().firstValue("Set-Cookie")).hasValue("last=one");
        assertThat(send("form", "one").headers().firstValue("Set-Cookie")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"conflict, 409, true", "crash, 500, false"})
    void an_exception_rolls_back_and_gets_the_applications_error_page(String text, int status, boolean replayed)
            throws Exception {
        var responses = List.of(send("form", text), send("form", text));

        assertThat(responses)
                .allSatisfy(response ->
                        assertThat(response.body()).contains("\"status\":" + status, "\"message\":\"" + text));
        assertThat(responses
                        .getLast()
                        .headers()
                        .firstValue("Idempotency-Replayed")
                        .isPresent())
                .isEqualTo(replayed);
        assertThat(notes()).isEmpty();
    }

    @Test
    void the_applications_own_filter_runs_before_a_replay() throws Exception {
        send("form", "one");

        assertThat(send("form", "one").headers().firstValue("Own-Filter")).hasValue("ran");
    }

    @Test
    void a_key_is_required_except_on_excluded_paths() throws Exception {
        key = null;

        assertThat(send("form", "one").body()).contains("idempotency-key-missing");
        assertThat(post("/notes/free", FORM, "text=two").statusCode()).isEqualTo(200);
        assertThat(notes()).containsExactly("two");
    }

    @Test
    void a_body_above_the_limit_is_refused() throws Exception {
        assertThat(send("json", "x".repeat(1024)).statusCode()).isEqualTo(413);
    }

    @Test
    void with_one_transaction_per_request_an_exception_whose_handler_redirects_rolls_back() throws Exception {
        try (var other = new SpringApplicationBuilder(Notes.class)
                .properties(CONNECTION)
                .properties("saga.idempotency.public-paths=/**", "saga.idempotency.transactions=request")
                .run()) {
            assertThat(post(other, "/notes/refused", FORM, "").statusCode()).isEqualTo(500);
        }
        assertThat(notes()).isEmpty();
    }

    @Test
    void a_writer_uses_the_declared_charset_and_all_links_are_replayed() throws Exception {
        assertThat(List.of(post("/notes/export", FORM, ""), post("/notes/export", FORM, "")))
                .allSatisfy(response -> {
                    assertThat(response.body()).isEqualTo("café");
                    assertThat(String.join(", ", response.headers().allValues("Link")))
                            .isEqualTo("</a>, </b>");
                });
    }

    @Test
    void in_a_test_without_a_data_source_it_backs_off_unless_it_is_required() {
        var runner = new WebApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(SagaSwitchAutoConfiguration.class, IdempotencyAutoConfiguration.class));

        runner.run(context -> assertThat(context).doesNotHaveBean("idempotentPost"));
        runner.withPropertyValues("saga.enabled=true")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("no primary DataSource"));
    }

    @Test
    void outside_a_test_it_does_not_start_without_a_data_source() {
        assertThatThrownBy(() -> new SpringApplicationBuilder(NoDatabase.class)
                        .properties("server.port=0")
                        .run())
                .hasMessageContainingAll("no primary DataSource", "saga.enabled=false");
    }

    @EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
    static class NoDatabase {}

    private static List<String> notes() {
        return JDBC.queryForList("select text from notes", String.class);
    }

    private HttpResponse<String> send(String kind, String text) throws Exception {
        UUID fresh = UUID.randomUUID();
        return switch (kind) {
            case "json" -> post("/notes/json", "application/json", "{\"text\": \"" + text + "\"}");
            case "query" -> post("/notes?text=" + text, "text/plain", "");
            case "form" -> post("/notes", FORM, "_csrf=" + fresh + "&text=" + text);
            default ->
                post(
                        "/notes/upload",
                        "multipart/form-data; boundary=" + fresh,
                        "--%s\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a\"\r\n\r\n%s\r\n--%s--\r\n"
                                .formatted(fresh, text, fresh));
        };
    }

    private HttpResponse<String> post(String path, String type, String body) throws Exception {
        return post(application, path, type, body);
    }

    private HttpResponse<String> post(ConfigurableApplicationContext server, String path, String type, String body)
            throws Exception {
        String port = server.getEnvironment().getProperty("local.server.port");
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", type)
                .POST(BodyPublishers.ofString(body));
        return HTTP.send(
                (key == null ? request : request.header("Idempotency-Key", key)).build(), BodyHandlers.ofString());
    }

    @EnableAutoConfiguration
    @RestController
    static class Notes {
        @Autowired
        JdbcTemplate jdbc;

        @Bean
        static Filter ownFilter() {
            return (request, response, chain) -> {
                ((HttpServletResponse) response).setHeader("Own-Filter", "ran");
                chain.doFilter(request, response);
            };
        }

        @PostMapping({"/notes", "/notes/free"})
        @Transactional
        int form(@RequestParam String text, HttpServletResponse response) {
            response.addCookie(new Cookie("last", text));
            int id = add(text);
            return switch (text) {
                case "conflict" -> throw new ResponseStatusException(HttpStatus.CONFLICT, text);
                case "crash" -> throw new IllegalStateException(text);
                default -> id;
            };
        }

        @PostMapping("/notes/refused")
        void refused() {
            add("refused");
            throw new UnsupportedOperationException();
        }

        @ExceptionHandler(UnsupportedOperationException.class)
        ModelAndView redirect() {
            return new ModelAndView("redirect:/sorry");
        }

        @PostMapping("/notes/export")
        void export(HttpServletResponse response) throws IOException {
            response.setContentType("text/csv;charset=ISO-8859-1");
            response.addHeader("Link", "</a>");
            response.addHeader("Link", "</b>");
            response.getWriter().write("café");
        }

        @PostMapping("/notes/json")
        @Transactional
        int json(@RequestBody Map<String, String> note) {
            return add(note.get("text"));
        }

        @PostMapping("/notes/upload")
        @Transactional
        int upload(@RequestParam MultipartFile file) throws IOException {
            return add(new String(file.getBytes(), UTF_8));
        }

        private int add(String text) {
            return jdbc.queryForObject("insert into notes (text) values (?) returning id", Integer.class, text);
        }
    }
}
