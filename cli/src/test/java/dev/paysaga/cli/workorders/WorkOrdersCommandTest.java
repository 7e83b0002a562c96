package dev.paysaga.cli.workorders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.paysaga.cli.Main;
import dev.paysaga.cli.command.ServiceCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The commands for work orders and open items, against stubs of a deployed order-service and account-service. */
final class WorkOrdersCommandTest {

    private static final String ID = "00000000-0000-0000-0000-000000000001";
    private static final String PROPOSAL = "00000000-0000-0000-0000-000000000002";
    private static final String PATH = "/account/v1/work-orders/" + ID;
    private static final String ORDER = """
            {"id": "%s", "kind": "LINE_SUSPENDED", "status": "OPEN", "amount": 3000, "currency": "EUR", "detail": "in\\u001b[2J suspense",
             "proposal": {"id": "%s", "status": "PENDING", "proposer": "alice",
                          "decision": {"action": "PAY_OUT", "account": "acme/ada", "note": "her top-up"}}}""".formatted(ID, PROPOSAL);

    @TempDir
    Path folder;

    private final Map<String, String> responses = new ConcurrentHashMap<>(Map.of(PATH, ORDER));
    private final List<String> posts = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final InputStream keyboard = System.in;
    private HttpServer server;
    private volatile int postStatus = 200;
    private volatile String afterPost = ORDER;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(folder.resolve("token"), "a.b.c");
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            String body = responses.get(exchange.getRequestURI().toString());
            int status = body == null ? 404 : 200;
            if (exchange.getRequestMethod().equals("POST")) {
                posts.add(exchange.getRequestURI() + " "
                        + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.getResponseHeaders().set("Location", "/v1/work-orders/" + ID);
                body = afterPost;
                status = postStatus;
            }
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write((body == null ? "{}" : body).getBytes(UTF_8));
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        System.setIn(keyboard);
        server.stop(0);
    }

    @Test
    void list_reads_all_pages_and_fails_if_a_service_is_missing() {
        String first = "/account/v1/work-orders?status=OPEN&limit=200";
        responses.put(first, "{\"hasMore\": true, \"workOrders\": [" + ORDER + "]}");
        responses.put(first + "&after=" + ID, "{\"workOrders\": [{\"id\": \"2\", \"kind\": \"HOLD_UNDECIDED\"}]}");

        assertThat(run("work-orders list", "")).isOne();

        assertThat(printed())
                .containsPattern(ID + " +LINE_SUSPENDED +30.00 EUR +awaits approval")
                .contains("HOLD_UNDECIDED", "The work orders of order are missing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            approve |                                                 | y   | approval
            reject  |                                                 | Yes | rejection
            approve | --proposal 00000000-0000-0000-0000-000000000002 | ''  | approval
            approve | --proposal 00000000-0000-0000-0000-000000000003 | y   |
            approve |                                                 | n   |
            approve |                                                 | ''  |
            """)
    void a_review_shows_the_proposal_and_sends_its_id_only_after_a_yes(
            String command, String options, String typed, String sent) {
        int code = run("work-orders " + command + " " + ID + (options == null ? "" : " " + options), typed);

        assertThat(printed())
                .contains("30.00 EUR", "PAY_OUT, acme/ada", "alice", "her top-up")
                .doesNotContain("\u001b");
        assertThat(code).isEqualTo(sent == null ? 1 : 0);
        assertThat(posts)
                .hasSize(sent == null ? 0 : 1)
                .allMatch(post -> post.startsWith(PATH + "/" + sent) && post.contains(PROPOSAL));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            work-orders resolve ID --action pay_out --amount 30,00 --account acme/ada | "amount":3000
            open-items match --line ID --transfer ID --note typo                      | "transfers":["0000
            """)
    void a_decision_that_becomes_a_proposal_prints_the_command_that_approves_it(String command, String sent) {
        postStatus = 202;

        assertThat(run(command.replace("ID", ID), "")).isZero();

        assertThat(posts).singleElement().asString().contains(sent);
        assertThat(printed()).contains("./paysaga work-orders approve " + ID + " --service account=" + url("account"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resolve ID --action PAY_OUT                | Confirm the work order's amount
            resolve ID --action PAY_OUT --amount 1,234 | 1.234 EUR or 1234.00 EUR
            approve ID --as bob                        | the token names the person
            """)
    void an_unclear_decision_is_not_sent(String command, String reason) {
        assertThat(run("work-orders " + command.replace("ID", ID), "y")).isEqualTo(2);

        assertThat(printed()).contains(reason);
        assertThat(posts).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REFUND_UNCLEAR | RETRY     | R-1 | --amount 10.00 | "amount":1000   | Retry of       R-1
            REFUND_UNCLEAR | RETURN    |     | ''             | "amount":null   | is now sent if it is due
            REFUND_OWED    | PAY_OUT   |     | ''             | "refundNo":null | “carol” must now send 70.00 EUR
            REFUND_OWED    | PAY_OUT   | R-1 | ''             | "amount":null   | “carol” must now send 30.00 EUR
            REFUND_OWED    | WRITE_OFF | R-1 | ''             | "amount":null   | only what is owed for refund R-1
            """)
    void a_decision_about_failed_refunds_can_name_one_and_prints_the_next_step(
            String kind, String action, String refundNo, String options, String sent, String advice) {
        String chosen = refundNo == null ? "" : ", \"refundNo\": \"" + refundNo + "\"";
        responses.put(PATH, aboutRefunds(kind, ""));
        afterPost = aboutRefunds(kind, ", \"action\": \"" + action + "\"" + chosen);

        String command = "work-orders resolve " + ID + " --action " + action
                + (refundNo == null ? "" : " --refund " + refundNo) + " " + options;
        assertThat(run(command.strip(), "")).isZero();

        assertThat(posts).singleElement().asString().contains(sent, refundNo == null ? action : refundNo);
        assertThat(printed()).contains(advice);
        if (kind.equals("REFUND_OWED") && refundNo != null) {
            assertThat(printed()).doesNotContain("70.00");
        }
    }

    @Test
    void an_approved_payment_for_one_refund_names_its_sender_and_never_shows_the_total() {
        String proposal = """
                , "proposal": {"id": "%s", "status": "PENDING", "decision": {"action": "PAY_OUT", "refundNo": "R-1"}}""".formatted(PROPOSAL);
        responses.put(PATH, aboutRefunds("REFUND_OWED", proposal));
        afterPost = aboutRefunds("REFUND_OWED", ", \"action\": \"PAY_OUT\", \"refundNo\": \"R-1\"");

        assertThat(run("work-orders approve " + ID, "y")).isZero();

        assertThat(printed())
                .contains("only what is owed for refund R-1", "“carol” must now send 30.00 EUR")
                .doesNotContain("70.00");
    }

    @Test
    void a_repeated_payment_elsewhere_is_not_asked_for_again() {
        afterPost = aboutRefunds("REFUND_OWED", ", \"action\": \"PAY_OUT\"");
        responses.put(PATH, afterPost);

        assertThat(run("work-orders resolve " + ID + " --action PAY_OUT", "")).isZero();

        assertThat(printed()).contains("“carol” must now send", "unless they already have");
    }

    @ParameterizedTest
    @CsvSource({"REFUND_SUSPENDED, the payer", "CAPTURE_SUSPENDED, the merchant"})
    void a_payment_out_of_suspense_names_its_sender(String kind, String receiver) {
        responses.put(PATH, aboutRefunds(kind, ""));
        afterPost = aboutRefunds(kind, ", \"action\": \"PAY_OUT\"");

        assertThat(run("work-orders resolve " + ID + " --action PAY_OUT", "")).isZero();

        assertThat(printed()).contains("“carol” must now send 70.00 EUR to " + receiver);
    }

    @Test
    void a_debt_cannot_be_decided_by_amount() {
        responses.put(PATH, aboutRefunds("REFUND_OWED", ""));

        assertThat(run("work-orders resolve " + ID + " --action PAY_OUT --amount 30.00", ""))
                .isEqualTo(2);

        assertThat(printed()).contains("add --refund");
        assertThat(posts).isEmpty();
    }

    private static String aboutRefunds(String kind, String more) {
        boolean decidedForOne = more.contains("refundNo") && !more.contains("proposal");
        return """
                {"id": "%s", "kind": "%s", "aggregateId": "o", "detail": "70.00 EUR is still owed",
                 "subject": {"currency": "EUR", "amount": %d}%s}""".formatted(
                        ID,
                        kind,
                        decidedForOne ? 3000 : 7000,
                        more.startsWith(", \"action") ? more + ", \"actor\": \"carol\"" : more);
    }

    @Test
    void on_the_local_stack_a_decision_needs_a_name() {
        assertThat(execute("work-orders approve " + ID)).isEqualTo(2);

        assertThat(printed()).contains("Say who decides");
    }

    @Test
    void an_open_line_is_listed_with_its_payer_and_text() {
        responses.put("/account/v1/ledger/proof-of-cash", """
                {"currencies": [{"currency": "EUR", "openCount": 2,
                                 "openItems": [{"type": "LINE", "id": "7", "amount": 3000, "workOrderId": "8",
                                                "counterparty": "Ada", "text": "DEP\\n1002"}]}]}""");

        assertThat(run("open-items list", "")).isZero();

        assertThat(printed()).contains("30.00 EUR", "Ada · DEP 1002", "Work order 8", "Open items: 2, of which");
    }

    private String printed() {
        return output.toString(UTF_8);
    }

    private String url(String service) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + service;
    }

    private int run(String command, String typed) {
        System.setIn(new ByteArrayInputStream(typed.getBytes(UTF_8)));
        return execute(command + " --service order=" + url("order") + ",account=" + url("account") + " --token-file "
                + folder.resolve("token"));
    }

    private int execute(String command) {
        var out = new PrintStream(output, true, UTF_8);
        CommandLine line = Main.commandLine().setErr(new PrintWriter(out, true, UTF_8));
        line.setExecutionStrategy(parsed -> {
            parsed.asCommandLineList().getLast().<ServiceCommand>getCommand().out = out;
            return new CommandLine.RunLast().execute(parsed);
        });
        return line.execute(command.split(" ", -1));
    }
}
