package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.example.bookshop.Submission.Result;
import dev.paysaga.testkit.PostgresServer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.web.bind.annotation.PostMapping;

/** By default, a request does the same with a key as without one, but only once. */
@ParameterizedClass
@EnumSource(OpenInView.class)
final class ApplicationTransactionsIT {
    private static TestShop shop;
    private static Customer customer;

    @Parameter
    OpenInView openInView;

    @BeforeParameterizedClassInvocation
    static void start(OpenInView openInView) throws Exception {
        shop = openInView.start(new TestShop(), EditingStyles.class, TransactionStyles.class);
        PostgresServer.shared().administer("grant " + TransactionStyles.TENANT + " to " + shop.database.username());
        customer = shop.visitor().signIn("user");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        shop.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # route,                   title, status, purchases, copies, body or title
            isolation,                 New,   200,    1,         1,      serializable
            isolation-after-query,     New,   200,    1,         1,      serializable
            inner-isolation,           New,   200,    1,         1,      read committed
            tenant,                    New,   200,    1,         1,      Untitled
            read-only-with-id,         New,   200,    0,         1,      Untitled
            rollback-as-sql,           New,   200,    0,         1,      Untitled
            outdated-plan,             New,   200,    0,         1,      Untitled
            wrong-pin,                 New,   403,    1,         1,      wrong PIN
            decline,                   New,   402,    1,         1,      Untitled
            import,                    New,   200,    2,         1,      Untitled
            confirm-separately,        New,   200,    1,         1,      Confirmed
            confirm-in-thread,         New,   200,    1,         1,      Confirmed
            add-twice,                 New,   200,    0,         21,     Untitled
            add-again-separately,      New,   200,    0,         21,     Untitled
            fee-then-crash,            New,   500,    1,         1,      Untitled
            draft,                     New,   200,    1,         1,      is only a draft
            draft-without-transaction, '',    200,    1,         1,      is only a draft
            form-as-draft,             New,   200,    0,         1,      is only a draft
            batch,                     New,   200,    2,         1,      Untitled
            fetch-size,                New,   200,    0,         1,      '4, 5]'
            vacuum,                    New,   200,    0,         1,      Untitled
            pause/after-procedure,     New,   200,    1,         1,      Untitled
            """)
    void a_key_changes_nothing_but_the_retry(
            String route, String title, int status, int purchases, int copies, String text) throws Exception {
        Result result = compare(route, title);

        assertThat(result.status()).isEqualTo(status);
        assertThat(result.row()).containsEntry("purchases", purchases).containsEntry("copies", copies);
        assertThat(result.body() + result.row().get("title")).contains(text);
    }

    @ParameterizedTest
    @MethodSource
    void a_key_changes_no_style_of_editing(String route) throws Exception {
        assertThat(compare(route + "?again=true&mode=OPTIMISTIC", "New").status())
                .isNotIn(400, 404);
    }

    static Stream<String> a_key_changes_no_style_of_editing() {
        return Stream.of(EditingStyles.Routes.class.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(PostMapping.class))
                .flatMap(method ->
                        Stream.of(method.getAnnotation(PostMapping.class).value()))
                .map(path -> path.substring(1))
                .sorted();
    }

    @Test
    void of_two_serializable_payouts_with_different_keys_one_fails() throws Exception {
        var payout = new Submission(shop, "pay-out", "");

        var both = List.of(payout.sendWithKey(customer), payout.sendWithAnotherKey(customer));

        assertThat(both).extracting(sent -> sent.get().statusCode()).containsExactlyInAnyOrder(200, 500);
        assertThat(payout.row()).containsEntry("purchases", 1);
    }

    @Test
    void the_keys_make_no_serializable_transactions_conflict() throws Exception {
        shop.jdbc.execute("truncate idempotency_keys; analyze idempotency_keys");
        var request = new Submission(shop, "unrelated", "");
        for (int round = 0; round < 20; round++) {
            var both = List.of(request.sendWithAnotherKey(customer), request.sendWithAnotherKey(customer));

            assertThat(both).extracting(sent -> sent.get().statusCode()).containsOnly(200);
            shop.jdbc.execute("analyze idempotency_keys");
        }
    }

    @Test
    void a_form_that_was_refused_without_a_write_leaves_its_key_free() throws Exception {
        String isbn = shop.bookWithCopies(1);
        for (String title : List.of("", isbn)) {
            var response = customer.post(
                    "/books/" + isbn, "application/x-www-form-urlencoded", "title=" + title, "Idempotency-Key", isbn);

            assertThat(response.get().statusCode()).isEqualTo(title.isEmpty() ? 200 : 302);
        }
    }

    /** Sends the request without a key, with one, and again with that key. */
    private static Result compare(String route, String title) throws Exception {
        var plain = new Submission(shop, route, title);
        var keyed = new Submission(shop, route, title);
        Result expected = plain.result(plain.send(customer));

        assertThat(keyed.result(keyed.sendWithKey(customer))).isEqualTo(expected);

        Result retry = keyed.result(keyed.sendWithKey(customer));
        boolean crashedAfterCommit =
                expected.status() == 500 && !expected.row().equals(new Submission(shop, route, title).row());
        assertThat(retry.row()).isEqualTo(expected.row());
        assertThat(retry.status()).isEqualTo(expected.status());
        assertThat(retry.body())
                .matches(body -> crashedAfterCommit ? body.contains("already-executed") : body.equals(expected.body()));
        return expected;
    }
}
