package dev.paysaga.account.settlement.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.account.settlement.SettlementTestBase;
import dev.paysaga.sandbox.BankStatement;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import tools.jackson.databind.JsonNode;

/** Sources, and which lines of a file are stored. */
class StatementImportsIT extends SettlementTestBase {

    private static final String SOURCES = "/v1/statement-sources";

    @Test
    void repeated_and_overlapping_statements_add_each_line_once() {
        createSources(50_000);
        String first = mt940(50_000, 11, 62_000, "10 3000 Top-up A-1", "10 3000 Top-up A-2", "11 6000 STRIPE");
        String second = mt940(56_000, 12, 62_610, "11 6000 STRIPE", "12 900 Thanks", "14 -290 Account fee");

        JsonNode gap = json(upload(bank, "", second));
        assertThat(values(gap, "status", "gap")).isEqualTo("409 6000");
        JsonNode preview = json(upload(bank, "?dryRun=true", first));
        assertThat(values(preview, "newLines", "newAmount")).isEqualTo("3 12000");
        assertThat(preview.at("/preview/2/text").asString()).isEqualTo("STRIPE");
        assertThat(lines(bank, "NEW")).isEmpty();

        assertThat(Stream.of(first, second, first, second, second + "\n").map(file -> imported(bank, "", file)))
                .containsExactly(3, 2, 0, 0, 0);
        assertThat(imported(bank, "", mt940(62_610, 12, 63_510, "12 900 Thanks")))
                .isOne();
        assertThat(imported(bank, "", second + "\n\n")).isZero();
        assertThat(values(proofOfSource(bank, ""), "stated", "ledger", "linesNotPosted", "unexplained", "pendingLines"))
                .isEqualTo("63510 50000 13510 0 6");
    }

    @ParameterizedTest
    @CsvSource({
        "pages, 6",
        "first second, 3 3",
        "whole pages first second, 6 0 0 0",
        "first pages whole second, 3 3 0 0"
    })
    void pages_store_each_line_once(String files, String newLines) {
        createSources(100_000);
        String[] lines = {"10 2500 D-1", "10 -2500 R-1", "10 4000 D-2", "10 2500 D-3", "10 -2500 R-2", "10 7000 D-4"};
        String first =
                mt940(100_000, 10, 104_000, Arrays.copyOfRange(lines, 0, 3)).replace(":62F:", ":62M:");
        String second =
                mt940(104_000, 10, 111_000, Arrays.copyOfRange(lines, 3, 6)).replace(":60F:", ":60M:");
        Map<String, String> content = Map.of(
                "first", first, "second", second, "pages", first + second, "whole", mt940(100_000, 10, 111_000, lines));

        assertThat(Stream.of(files.split(" ", -1)).map(file -> "" + imported(bank, "", content.get(file))))
                .containsExactly(newLines.split(" ", -1));
        assertThat(lines(bank, "NEW"))
                .map(line -> line.path("text").asString())
                .containsExactly("D-1", "R-1", "D-2", "D-3", "R-2", "D-4");
        assertThat(values(proofOfSource(bank, ""), "status", "stated")).isEqualTo("PROVEN 111000");
    }

    @Test
    void a_file_is_read_in_the_charset_of_its_source_and_a_corrected_charset_adds_no_line_twice() {
        createSources(0);
        String file = mt940(0, 10, 0, "10 2500 Köln", "10 -2500 Bär");
        byte[] saved = file.getBytes(Charset.forName("IBM850"));
        String type = "application/octet-stream";
        assertThat(json(send(bank, "", type, saved)).path("detail").asString())
                .contains("wrong-charset: line 5", "Set the source's charset");
        post(OPS, SOURCES + "/" + bank + "/changes", "{'charset': 'ansi?'}")
                .expectStatus()
                .isBadRequest();

        post(OPS, SOURCES + "/" + bank + "/changes", "{'charset': 'cp1252'}")
                .expectStatus()
                .isOk();
        assertThat(values(json(send(bank, "", type, saved)), "newLines")).isEqualTo("2");
        assertThat(json(upload(bank, "", file)).path("detail").asString()).contains("is valid UTF-8");

        post(OPS, SOURCES + "/" + bank + "/changes", "{'charset': 'IBM850'}")
                .expectStatus()
                .isOk();
        assertThat(values(json(send(bank, "", type, saved)), "knownFile", "newLines"))
                .isEqualTo("true 0");
        send(bank, "", type, (file + "\n").getBytes(Charset.forName("IBM850")));
        assertThat(lines(bank, "NEW")).hasSize(2);
    }

    @Test
    void a_second_statement_of_a_day_with_the_same_amounts_and_other_texts_is_new() {
        createSources(0);
        String morning = mt940(0, 10, 0, "10 2500 D-1", "10 -2500 Sweep");
        String evening = morning.replace("D-1", "D-2");

        assertThat(Stream.of(morning, evening, morning, evening).map(file -> imported(bank, "", file)))
                .containsExactly(2, 2, 0, 0);
    }

    @Test
    void a_second_report_with_an_equal_payment_adds_it_also_if_an_older_release_took_it_for_known() {
        createSources(0);
        String evening = intraday(2500, "DEP-2");
        assertThat(Stream.of(intraday(0, "DEP-1"), evening).map(file -> imported(bank, "", file)))
                .containsExactly(1, 1);
        jdbc.sql("""
                delete from line_details where text = 'DEP-2';
                delete from statement_lines where line_id not in (select line_id from line_details);
                delete from stated_balances where balance = 5000
                """).update();

        assertThat(values(json(upload(bank, "", evening)), "knownFile", "newLines"))
                .isEqualTo("true 1");

        assertThat(imported(bank, "", evening)).isZero();
        assertThat(values(proofOfSource(bank, ""), "status", "stated")).isEqualTo("PROVEN 5000");
    }

    private String intraday(long opening, String text) {
        LocalDate day = LocalDate.of(2025, 3, 10);
        return BankStatement.balanced("XX012345", "EUR", day, List.of(new BankStatement.Entry(day, 2500, text)))
                .camt(opening)
                .replace("EUR", currency)
                .replace("camt.053", "camt.052")
                .replace("BkToCstmrStmt>", "BkToCstmrAcctRpt>")
                .replace("Stmt>", "Rpt>");
    }

    @Test
    void a_file_that_was_imported_before_adds_the_lines_that_an_older_release_dropped() {
        createSources(0);
        String pages = mt940(0, 10, 40, "10 25 D-1", "10 -25 R-1", "10 40 D-2").replace(":62F:", ":62M:")
                + mt940(40, 10, 110, "10 25 D-3", "10 -25 R-2", "10 70 D-4").replace(":60F:", ":60M:");
        imported(bank, "", pages);
        jdbc.sql("""
                delete from line_details where text in ('D-3', 'R-2');
                delete from statement_lines where line_id not in (select line_id from line_details);
                update statement_imports set layout = null;
                update stated_balances set fingerprint = gen_random_uuid()
                """).update();

        assertThat(values(json(upload(bank, "", pages)), "knownFile", "newLines", "knownLines"))
                .isEqualTo("true 2 4");
        assertThat(imported(bank, "", pages)).isZero();
    }

    @Test
    void the_result_shows_by_how_much_a_providers_lines_miss_the_closing_balance() {
        createSources(0);
        imported(provider, "", report("t1 03 1000 0 charge ch_1", "t9 20 5 0 charge ch_9"));
        String file = report("t1 03 1000 0 charge ch_1", "t2 04 9000 300 charge ch_2");

        assertThat(Stream.of("?dryRun=true&closing=97", "?dryRun=true&closing=9700", "?closing=9700", "?closing=9701")
                        .map(query -> values(json(upload(provider, query + "&date=2025-03-10", file)), "closingGap")))
                .containsExactly("-9603", "0", "0", "1");
    }

    @Test
    void a_stripe_report_is_dated_in_the_zone_of_its_source() {
        post(OPS, SOURCES, """
                {'name': '%s', 'type': 'PROVIDER', 'currency': '%s', 'startDate': '2025-03-03', 'zone': 'America/New_York',
                 'providerAccountId': '%s'}""".formatted(provider, currency, providerAccount))
                .expectStatus()
                .isCreated();

        imported(
                provider,
                "?closing=9680&date=2025-03-10",
                report("t1 11 10000 320 charge ch_1").replace("12:00", "02:00"));

        assertThat(values(lines(provider, "NEW").getFirst(), "bookingDate")).isEqualTo("2025-03-10");
    }

    @Test
    void zips_and_files_in_any_order_are_one_import() throws IOException {
        createSources(0);
        String first = mt940(0, 10, 40, "10 25 D-1", "10 -25 R-1", "10 40 D-2").replace(":62F:", ":62M:");
        String second =
                mt940(40, 10, 110, "10 25 D-3", "10 -25 R-2", "10 70 D-4").replace(":60F:", ":60M:");
        byte[] zip = zip("a.sta", second, "b.pdf", "%PDF", "c.sta", first);
        // Above the servlet container's default for a part.
        byte[] next = (mt940(110, 11, 115, "11 5 D-5") + "\n".repeat(1_100_000)).getBytes(UTF_8);

        JsonNode gap = json(uploadParts(
                bank, "", Map.of("m.zip", zip, "März.sta", mt940(111, 11, 111).getBytes(UTF_8))));
        assertThat(values(gap, "status", "detail")).startsWith("409 März.sta: The statement of 2025-03-11");
        assertThat(values(
                        json(uploadParts(bank, "", Map.of("m.zip", zip("x/a.sta", second.replace("D0,25", "D0,26"))))),
                        "detail"))
                .startsWith("m.zip/x/a.sta: The statement of 2025-03-10 opens");
        assertThat(lines(bank, "NEW")).isEmpty();

        JsonNode result = json(uploadParts(bank, "", Map.of("1.sta", next, "m.zip", zip)));
        assertThat(values(result, "newLines", "skippedFiles")).startsWith("7 [m.zip/b.pdf: PDF");
        assertThat(lines(bank, "NEW"))
                .map(line -> line.path("text").asString())
                .containsExactly("D-1", "R-1", "D-2", "D-3", "R-2", "D-4", "D-5");
        assertThat(values(json(uploadParts(bank, "", Map.of("a", zip, "b", next))), "knownFile", "newLines"))
                .isEqualTo("true 0");
        assertThat(values(json(send(bank, "", "application/zip", zip)), "knownFile", "knownLines", "newLines"))
                .isEqualTo("false 6 0");
        assertThat(values(proofOfSource(bank, ""), "status", "stated")).isEqualTo("PROVEN 115");
    }

    @Test
    void a_form_with_a_field_or_without_its_end_stores_nothing() throws IOException {
        createSources(0);
        String file = "--b\r\nContent-Disposition: form-data; name=file; filename*=UTF-8''M%C3%A4rz%201\r\n\r\n"
                + mt940(0, 10, 5, "10 5 One") + "\r\n--b";
        String field = "\r\nContent-Disposition: form-data; name=dryRun\r\n\r\ntrue\r\n--b--";
        String type = "multipart/form-data; boundary=b";

        assertThat(Stream.of(file + field, file.substring(0, file.length() - 5)))
                .map(body -> problem(send(bank, "", type, body.getBytes(UTF_8))))
                .containsOnly("400 invalid-request");
        assertThat(values(
                        json(send(
                                bank,
                                "",
                                type,
                                (file + "--").replace(":62F:", "").getBytes(UTF_8))),
                        "detail"))
                .startsWith("malformed: März 1, line");
        try (var socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write(("POST " + SOURCES + "/" + bank
                                    + "/imports HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + OPS
                                    + "\r\nContent-Type: " + type + "\r\nContent-Length: 9999\r\n\r\n" + file)
                            .getBytes(UTF_8));
            socket.shutdownOutput();
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 400");
        }
        assertThat(lines(bank, "NEW")).isEmpty();
    }

    @Test
    void the_preview_of_a_providers_overlapping_reports_counts_each_line_once() {
        createSources(0);
        Map<String, byte[]> reports = Map.of(
                "a",
                        report("t1 03 1000 0 charge ch_1", "t2 09 -900 0 payout po_1")
                                .getBytes(UTF_8),
                "b", report("t1 03 1000 0 charge ch_1").getBytes(UTF_8));

        assertThat(Stream.of("true", "false"))
                .map(dryRun -> values(
                        json(uploadParts(provider, "?closing=100&date=2025-03-10&dryRun=" + dryRun, reports)),
                        "newLines",
                        "closingGap"))
                .containsExactly("2 0", "2 0");
    }

    private ResponseSpec uploadParts(String source, String query, Map<String, byte[]> files) {
        var body = new ByteArrayOutputStream();
        files.forEach((name, content) -> {
            body.writeBytes(
                    ("--boundary\r\nContent-Disposition: form-data; name=\"file\"; filename=\"" + name + "\"\r\n\r\n")
                            .getBytes(UTF_8));
            body.writeBytes(content);
            body.writeBytes("\r\n".getBytes(UTF_8));
        });
        body.writeBytes("--boundary--\r\n".getBytes(UTF_8));
        return send(source, query, "multipart/form-data; boundary=boundary", body.toByteArray());
    }

    /** @param entries names and contents in turn */
    private static byte[] zip(String... entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (int i = 0; i < entries.length; i += 2) {
                zip.putNextEntry(new ZipEntry(entries[i]));
                zip.write(entries[i + 1].getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    @Test
    void a_refused_file_stores_nothing() {
        createSources(0);
        String good = mt940(0, 10, 500, "10 500 One");

        assertThat(problem(upload(bank, "", good + mt940(500, 11, 601, "11 100 Two"))))
                .isEqualTo("422 statement-unbalanced");
        assertThat(problem(upload(bank, "", good + mt940(700, 11, 800, "11 100 Two"))))
                .isEqualTo("409 statement-gap");
        assertThat(problem(upload(bank, "", good.substring(0, good.indexOf(":62F:")))))
                .isEqualTo("422 malformed");
        assertThat(problem(upload(bank, "", good.replace("XX012345", "XX999")))).isEqualTo("422 no-statement");
        assertThat(problem(upload(provider, "", good))).isEqualTo("422 no-statement");
        assertThat(problem(upload(bank, "", ""))).isEqualTo("422 unknown-format");
        assertThat(problem(upload(bank, "", "date,amount\n2025-03-10,5.00\n"))).isEqualTo("422 mapping-needed");
        assertThat(problem(upload(bank, "?dryrun=true", good))).isEqualTo("400 invalid-request");
        assertThat(problem(upload(bank, "?closing=500", good))).isEqualTo("400 invalid-request");
        assertThat(problem(upload(bank, "?closing=500&date=2999-01-01", good))).isEqualTo("400 invalid-request");
        assertThat(problem(upload("none", "", good))).isEqualTo("404 not-found");
        assertThat(problem(post(token, SOURCES + "/" + provider + "/fetch", "")))
                .isEqualTo("403 forbidden");

        assertThat(lines(bank, "NEW")).isEmpty();
        assertThat(values(proofOfSource(bank, ""), "status")).isEqualTo("UNPROVEN");
    }

    @Test
    void only_an_import_may_exceed_the_usual_body_limit() {
        createSources(0);
        String[] many = IntStream.range(0, 2500)
                .mapToObj(n -> "10 1 " + "Text ".repeat(20) + n)
                .toArray(String[]::new);
        String file = mt940(0, 10, many.length, many);

        assertThat(file).hasSizeGreaterThan(256 * 1024);
        assertThat(imported(bank, "", file)).isEqualTo(many.length);
        assertThat(problem(post(OPS, SOURCES, file))).isEqualTo("413 payload-too-large");
        JsonNode page = json(get(OPS, SOURCES + "/" + bank + "/lines?limit=2"));
        assertThat(page.path("hasMore").asBoolean()).isTrue();
        assertThat(json(get(
                                OPS,
                                SOURCES + "/" + bank + "/lines?after="
                                        + page.at("/lines/1/lineId").asString()))
                        .at("/lines/0/text")
                        .asString())
                .endsWith(" 2");
    }

    @Test
    void concurrent_imports_of_a_mapped_csv_store_it_once() throws Exception {
        createSources(0);
        String mapping = "{\\'delimiter\\': \\';\\', \\'decimal\\': \\',\\', \\'currency\\': \\'" + currency
                + "\\', \\'columns\\': {\\'date\\': \\'Day\\', \\'amount\\': \\'Sum\\'}}";
        post(OPS, SOURCES + "/" + bank + "/changes", "{'mapping': '" + mapping + "'}")
                .expectStatus()
                .isOk();
        String file = "day;sum\n2025-03-01;9,99\n2025-03-10;12,50\n2025-03-10;12,50\n";

        assertThat(problem(upload(bank, "", file))).isEqualTo("422 closing-balance-needed");
        assertThat(json(upload(bank, "?closing=-2500&date=2025-03-10", file))
                        .path("detail")
                        .asString())
                .contains("signs");
        Callable<Integer> once = () -> imported(bank, "?closing=2500&date=2025-03-10", file);
        assertThat(atOnce(List.of(once, once, once))).containsExactlyInAnyOrder(2, 0, 0);
    }

    @Test
    void skipped_rows_are_counted_and_listed_with_pending_ones_first() {
        createSources(0);
        String mapping =
                "{\\'currency\\': \\'" + currency + "\\', \\'columns\\': {\\'date\\': \\'d\\', \\'amount\\': \\'a\\'}}";
        post(OPS, SOURCES + "/" + bank + "/changes", "{'mapping': '" + mapping + "'}")
                .expectStatus()
                .isOk();
        String file = "d,a\n2025-03-01,9.99\n" + "2025-03-09,-\n".repeat(1000) + "2025-03-10,12.50\nPending,-7.00\n";

        JsonNode result = json(upload(bank, "?closing=1250&date=2025-03-10", file));

        assertThat(values(result, "newLines", "skippedLines")).isEqualTo("1 1002");
        assertThat(result.path("skippedRows")).hasSize(1000);
        assertThat(result.path("skippedRows").valueStream().limit(3))
                .map(row -> values(row, "position", "reason", "text"))
                .containsExactly(
                        "row 1004 NOT_BOOKED Pending | -7.00",
                        "2025-03-01 BEFORE_START 9.99 " + currency,
                        "row 3 NO_AMOUNT 2025-03-09 | -");
        assertThat(json(upload(bank, "?closing=1250&date=2025-03-10&allSkipped=true", file))
                        .path("skippedRows"))
                .hasSize(1002);
    }

    @Test
    void an_oversized_upload_delays_no_other_import() throws IOException {
        createSources(0);
        byte[] oversized = (":60F:C250310EUR0,\n" + ":61:250310C1,NTRF\n".repeat(100_001)).getBytes(UTF_8);
        try (var socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write(("POST " + SOURCES + "/" + bank
                                    + "/imports HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nAuthorization: Bearer "
                                    + OPS + "\r\nContent-Type: text/plain\r\nContent-Length: " + (oversized.length + 1)
                                    + "\r\n\r\n")
                            .getBytes(UTF_8));
            socket.getOutputStream().write(oversized);
            await().until(() -> Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(thread -> thread.getName().equals("statement-import")));

            assertThat(imported(bank, "", mt940(0, 10, 5, "10 5 One"))).isOne();

            socket.getOutputStream().write('\n');
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 422")
                    .contains("more than 100000 entries");
        }
    }

    @Test
    void a_source_posts_its_opening_balance_less_what_its_account_held() {
        open("shop", "MERCHANT", currency);
        card("CHARGE", "ch_before", 700, 2);
        createSources(1000);
        createSources(1000);
        assertThat(List.of(balance("BANK"), balance("CLEARING"))).containsExactly(-1000L, 0L);

        post(OPS, SOURCES + "/" + provider.toUpperCase(Locale.ROOT) + "/changes", "{'openingBalance': 650}")
                .expectStatus()
                .isOk();
        imported(provider, "?closing=650&date=2025-03-20", REPORT);
        matching.run();

        assertThat(values(proofOfSource(provider, ""), "status", "ledger", "transfersNotStated"))
                .isEqualTo("PROVEN 650 0");
        assertThat(values(
                        json(get(OPS, "/v1/accounts/BANK-" + bank + "-" + currency + "?merchantId=~")), "kind", "role"))
                .isEqualTo("EXTERNAL BANK");
    }

    @Test
    void a_known_line_with_an_earlier_date_is_not_added_behind_a_confirmed_balance() {
        createSources(0);
        imported(bank, "", mt940(0, 10, 2500, "10 2500 By booking date"));

        assertThat(problem(upload(bank, "", mt940(0, 9, 2500, "09 2500 By value date"))))
                .isEqualTo("409 statement-gap");

        assertThat(imported(bank, "", mt940(2500, 11, 2600, "11 100 Next"))).isOne();
    }

    @Test
    void a_retired_source_keeps_its_account_number_until_it_is_empty() {
        createSources(100);
        String changes = SOURCES + "/" + bank + "/changes";
        String again =
                "{'name': '%s-2', 'type': 'BANK', 'currency': '%s', 'startDate': '2025-03-03', 'accountNumbers': ['XX012345']}"
                        .formatted(bank, currency);
        post(OPS, changes, "{'retired': true}").expectStatus().isOk();

        assertThat(problem(post(OPS, SOURCES, again))).isEqualTo("409 source-conflict");

        post(OPS, changes, "{'openingBalance': 0}").expectStatus().isOk();
        post(OPS, SOURCES, again).expectStatus().isCreated();
        assertThat(problem(post(OPS, changes, "{'openingBalance': 100}"))).isEqualTo("409 source-conflict");
    }

    @Test
    void settings_that_would_falsify_the_proof_are_refused() {
        createSources(0);
        imported(bank, "", mt940(0, 10, 0));
        String other = "{'name': 'other', 'currency': '" + currency + "', 'startDate': '2025-03-03', ";

        assertThat(problem(post(OPS, SOURCES, other + "'type': 'BANK', 'accountNumbers': ['XX012345']}")))
                .isEqualTo("409 source-conflict");
        assertThat(problem(post(
                        OPS, SOURCES, other + "'type': 'PROVIDER', 'providerAccountId': '" + providerAccount + "'}")))
                .isEqualTo("409 source-conflict");
        assertThat(problem(post(
                        OPS, SOURCES, other + "'type': 'PROVIDER', 'payoutText': 'X', 'paysTo': '" + provider + "'}")))
                .isEqualTo("400 invalid-request");
        assertThat(json(post(OPS, SOURCES, "{'zone': 'Mars', 'mapping': '[', 'accountNumbers': [null]}"))
                        .path("errors")
                        .findValuesAsString("field"))
                .containsExactlyInAnyOrder(
                        "name", "type", "currency", "startDate", "zone", "mapping", "accountNumbers");
        assertThat(problem(post(OPS, SOURCES + "/" + bank + "/changes", "{'openingBalance': 1}")))
                .isEqualTo("409 source-conflict");

        post(OPS, SOURCES + "/" + bank + "/changes", "{'retired': true}")
                .expectStatus()
                .isOk();
        assertThat(problem(upload(bank, "", mt940(0, 11, 0)))).isEqualTo("409 source-retired");
    }
}
