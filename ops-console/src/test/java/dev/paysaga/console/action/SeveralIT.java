package dev.paysaga.console.action;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.action.ActionService.Command;
import dev.paysaga.console.client.Operator;
import dev.paysaga.console.fixture.PageClient;
import dev.paysaga.console.fixture.PagesServer;
import dev.paysaga.console.page.MergedList;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.testkit.TestTokens;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Actions on several ticked rows, and lists as files. */
class SeveralIT extends PagesServer {

    private PageClient browser;

    @BeforeEach
    void sign_in() throws Exception {
        browser = new PageClient(port);
        browser.signIn(TestTokens.operatorToken("ops"));
    }

    @AfterEach
    void close() {
        browser.close();
    }

    @Test
    void ticked_work_orders_are_decided_together_and_each_once() throws Exception {
        UUID first = open("broken cups");
        UUID second = open("lost cups");
        UUID other = open("not ticked");
        assertThat(browser.get("/work-orders").body()).contains("value=\"console:" + first + "\" form=\"several\"");
        String selection = browser.get("/work-orders/several?row=console:" + first + "&row=console:" + second)
                .body();

        HttpResponse<String> started = browser.submit(selection, "value=\"WRITE_OFF\"", Map.of("note", "=counted"));
        HttpResponse<String> again = browser.submit(selection, "value=\"WRITE_OFF\"", Map.of("note", "second click"));

        assertThat(ended(started)).contains("2 done", "0 refused", "0 open");
        assertThat(again.uri()).isEqualTo(started.uri());
        assertThat(workOrders.find(first).orElseThrow().resolution().note()).isEqualTo("=counted");
        assertThat(workOrders.find(second).orElseThrow().isOpen()).isFalse();
        assertThat(workOrders.find(other).orElseThrow().isOpen()).isTrue();
        assertThat(jdbc.queryForObject("select count(*) from actions", Long.class))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | delete from user_credentials
            1 | update operators set role = 'read-only'
            1 | update operators set role = 'operator'
            0 | update operators set role = 'approver'
            """)
    void a_removal_or_demotion_stops_a_bulk_action_before_its_next_item(
            int left, String change, @Autowired BatchService batches, @Autowired DataSource database) throws Exception {
        jdbc.execute("""
                delete from user_credentials; delete from operators;
                insert into operators (name_key, name, handle, role) values ('alice', 'alice', 'YQ', 'approver');
                insert into user_credentials (credential_id, user_entity_user_id, public_key, backup_eligible, backup_state, label)
                values ('key', 'YQ', '', false, false, 'Passkey')""");
        var alice = new Operator("alice", TestTokens.operatorToken("ops"), true, true, true, "key");
        List<Command> commands = Stream.of(open("cups"), open("pots"))
                .map(id -> new Command(
                        UUID.randomUUID(),
                        "console",
                        "v1/work-orders/" + id + "/resolution",
                        "{\"action\": \"WRITE_OFF\", \"note\": \"counted\"}",
                        id,
                        "Accept",
                        null))
                .toList();
        try (Connection holder = database.getConnection()) {
            holder.setAutoCommit(false);
            holder.createStatement().execute("select from work_orders for update");
            batches.start(UUID.randomUUID(), commands, alice);
            awaitSql(
                    "select exists (select from pg_stat_activity where wait_event_type = 'Lock' and query like '%work_orders%')");

            jdbc.update(change);
            holder.rollback();
        }

        awaitSql("select count(answered_at) = 2 from actions");
        assertThat(commands)
                .filteredOn(command ->
                        workOrders.find(command.target()).orElseThrow().isOpen())
                .hasSize(left);
        assertThat(jdbc.queryForList("select problem from actions where problem is not null", String.class))
                .hasSize(left)
                .allMatch("Not sent, because alice was removed or demoted."::equals);
    }

    private void awaitSql(String condition) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> jdbc.queryForObject(condition, Boolean.class));
    }

    @Test
    void decisions_about_money_need_the_sum_and_each_refusal_keeps_its_reason() throws Exception {
        UUID first = openMoney(600);
        UUID second = openMoney(400);
        String selection = browser.get("/work-orders/several?row=console:" + first + "&row=console:" + second)
                .body();
        assertThat(selection).contains("Type <strong>10.00 EUR</strong>");

        HttpResponse<String> wrong = browser.submit(selection, "value=\"PAY_OUT\"", Map.of("confirm", "6"));
        assertThat(wrong.statusCode()).isEqualTo(400);
        assertThat(wrong.body()).contains("Nothing was done. To confirm, type the sum: 10.00 EUR.");

        String review = browser.submit(selection, "value=\"PAY_OUT\"", Map.of("confirm", "10,00"))
                .body();
        assertThat(review).containsSubsequence("6.00 EUR", "~/SUSPENSE-EUR", "~/EXTERNAL-EUR", "4.00 EUR");
        // Without account-service the payers' accounts are unknown.
        assertThat(browser.submit(selection, "value=\"RETRY\"", Map.of("confirm", "10"))
                        .body())
                .contains("Nothing was done. Could not read the accounts");
        assertThat(jdbc.queryForObject("select count(*) from actions", Long.class))
                .isZero();

        // The console itself has no refunds, so it refuses to pay them out.
        String ended = ended(browser.submit(review, "name=\"confirmed\"", Map.of()));
        assertThat(ended)
                .contains("0 done", "2 refused", "4.00 EUR from ~/SUSPENSE-EUR to ~/EXTERNAL-EUR")
                .contains("“Refund suspended” takes a write-off");
        assertThat(workOrders.find(first).orElseThrow().isOpen()).isTrue();
    }

    @Test
    void ticked_events_are_skipped_if_their_type_is_typed() throws Exception {
        UUID first = park(new byte[] {1});
        UUID second = park(new byte[] {2});
        String selection = browser.get("/parked-events/several?row=console:" + first + "&row=console:" + second)
                .body();

        assertThat(browser.submit(selection, "value=\"SKIP\"", Map.of("confirm", "Other"))
                        .statusCode())
                .isEqualTo(400);
        assertThat(ended(browser.submit(selection, "value=\"SKIP\"", Map.of("confirm", "OrderConfirmed"))))
                .contains("2 done");
        assertThat(jdbc.queryForList("select distinct status from parked_events", String.class))
                .containsExactly("SKIPPED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/work-orders", "/parked-events", "/webhooks"})
    void a_token_for_reading_cannot_act_on_several_rows(String list) throws Exception {
        try (var reader = new PageClient(port)) {
            String page = reader.signIn(TestTokens.operatorToken("ops:read")).body();
            Map<String, String> form = Map.of(
                    "row", "console:" + open("cups"), "batch", UUID.randomUUID().toString(), "action", "WRITE_OFF");

            assertThat(reader.submit(page.replace("/sign-out", list + "/several"), "Sign out", form)
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void the_next_page_of_a_list_keeps_its_filter() throws Exception {
        for (int i = 0; i <= MergedList.SIZE; i++) {
            open("cup " + i);
        }

        String next = browser.get("/work-orders?service=console")
                .body()
                .replaceAll("(?s).*rel=\"next\" href=\"([^\"]*).*", "$1")
                .replace("&amp;", "&");

        assertThat(next).startsWith("/work-orders?service=console&after=");
        assertThat(browser.get(next).body()).contains("<caption>1 work order<").doesNotContain("Next page");
    }

    @Test
    void a_file_has_each_row_of_a_long_list_once_with_the_reference_of_its_order() throws Exception {
        var ids = new ArrayList<UUID>();
        for (int i = 0; i <= MergedList.FILE_SIZE; i++) {
            ids.add(openMoney(i + 1));
        }
        jdbc.update("""
                insert into orders_seen (order_id, merchant_id, out_trade_no, reference, last_event, last_at)
                values (?, 'm', 'K-1', 'INV-1', 'OrderPlaced', now())
                """, ids.getLast());

        List<String> rows = browser.get("/work-orders?csv=true&service=console")
                .body()
                .lines()
                .skip(1)
                .toList();

        assertThat(rows).map(row -> UUID.fromString(row.substring(0, 36))).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(rows)
                .filteredOn(row -> row.endsWith(",INV-1"))
                .singleElement()
                .asString()
                .startsWith(ids.getLast() + ",");
    }

    @Test
    void nothing_ticked_is_a_page_that_says_so() throws Exception {
        assertThat(browser.get("/work-orders/several").body()).contains("Select 1 to 50 rows first.");
        assertThat(browser.get("/work-orders/several?row=nonsense").statusCode())
                .isEqualTo(400);
    }

    @Test
    void a_list_is_a_file_that_runs_no_formula_and_says_what_is_missing() throws Exception {
        open("=HYPERLINK(\"https://elsewhere.example\")");

        String file = browser.get("/work-orders?csv=true").body();

        assertThat(file)
                .startsWith("\uFEFFid,service,kind,")
                .contains(",\"'=HYPERLINK(\"\"https://elsewhere.example\"\")\",OPEN,")
                .contains("INCOMPLETE: account is down or cannot be reached");
        for (String list : new String[] {"/orders", "/parked-events", "/differences", "/actions", "/feed"}) {
            assertThat(browser.get(list + "?csv=true").body()).as(list).startsWith("\uFEFF");
        }
    }

    private UUID openMoney(long amount) {
        UUID id = EventIds.next(System.currentTimeMillis());
        workOrders.open(
                WorkOrder.aboutMoney(id, "REFUND_SUSPENDED", id, "m", "R-1", "EUR", amount, "the payer is blocked"));
        return id;
    }

    /** What the page of a batch shows when all its actions have a response. */
    private String ended(HttpResponse<String> started) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> browser.get(started.uri().getPath()),
                        page -> page.body().contains(">0 open<"))
                .body();
    }
}
