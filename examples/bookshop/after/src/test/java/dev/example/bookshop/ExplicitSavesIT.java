package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.example.bookshop.Submission.Result;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.annotation.Order;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewFilter;

/** The deprecated explicit saves. Sends each request with and without an Idempotency-Key, and compares what JPA saved. */
@ParameterizedClass
@EnumSource
final class ExplicitSavesIT {
    enum OpenInView {
        INTERCEPTOR,
        FILTER,
        OFF;

        TestShop start(TestShop shop, Class<?>... beans) {
            shop.properties.put("spring.jpa.open-in-view", this == INTERCEPTOR);
            shop.properties.put("saga.consumer.enabled", false);
            return shop.start(
                    Stream.concat(Stream.of(beans), this == FILTER ? Stream.of(ViewFilter.class) : Stream.empty())
                            .toArray(Class<?>[]::new));
        }
    }

    @Order(0)
    static class ViewFilter extends OpenEntityManagerInViewFilter {}

    private static final String KEY = "Idempotency-Key";
    private static final String FORM = "application/x-www-form-urlencoded";

    private static TestShop shop;
    private static Customer editor;

    private final OpenInView openInView;

    ExplicitSavesIT(OpenInView openInView) {
        this.openInView = openInView;
    }

    @BeforeParameterizedClassInvocation
    static void start(OpenInView openInView) throws Exception {
        shop = new TestShop();
        shop.properties.put("saga.idempotency.transactions", "request");
        shop.properties.put("saga.idempotency.explicit-saves", true);
        shop.properties.put("server.tomcat.threads.max", 1); // state that leaks reaches the next request
        shop.properties.put("server.tomcat.threads.min-spare", 1);
        openInView.start(shop, EditingStyles.class);
        editor = shop.visitor().signIn("user");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        shop.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # route,                                   title,    status, with open-in-view, without
            save,                                      New,      200,    New,               New
            preview,                                   New,      200,    Untitled,          Untitled
            query,                                     New,      200,    Untitled,          Untitled
            load-again,                                New,      200,    Untitled,          Untitled
            hide-errors,                               '',       200,    Untitled,          Untitled
            refuse,                                    New,      422,    Untitled,          Untitled
            mask,                                      New,      200,    New,               New
            save-twice,                                New,      200,    Second,            Second
            save-another,                              New,      200,    New,               Untitled
            dirty-check,                               New,      200,    Changed,           Changed
            read-own-write,                            New,      200,    New,               New
            read-only,                                 New,      200,    Untitled,          Untitled
            supports,                                  New,      200,    Untitled,          Untitled
            no-transaction,                            New,      500,    Untitled,          Untitled
            violate,                                   New,      409,    Untitled,          Untitled
            publish-and-mask,                          New,      200,    New,               New
            listener,                                  New,      200,    Reviewed,          Reviewed
            listener-and-save,                         New,      200,    Second,            Second
            after-commit,                              New,      200,    New,               New
            fallback,                                  New,      200,    New,               New
            callback,                                  New,      200,    New,               New
            intercepted,                               New,      200,    New,               New
            callback-if-possible,                      Untitled, 200,    Untitled,          Untitled
            lock,                                      Untitled, 200,    Untitled,          Untitled
            lose-lock?mode=OPTIMISTIC,                 Untitled, 500,    Other,             Other
            lose-lock?mode=OPTIMISTIC_FORCE_INCREMENT, Untitled, 500,    Other,             Other
            lock-and-clear,                            Untitled, 200,    Untitled,          Untitled
            separate,                                  New,      200,    New,               New
            second-database,                           New,      200,    Changed,           Changed
            filtered,                                  New,      200,    New,               New
            read-only-session,                         New,      200,    New,               New
            catch-duplicate,                           New,      409,    Untitled,          Untitled
            """)
    void a_key_changes_neither_the_response_nor_the_row(
            String route, String title, int status, String withOpenInView, String without) throws Exception {
        Result plain = post(route, title);

        assertThat(plain.status()).isEqualTo(status);
        assertThat(plain.row()).containsEntry("title", openInView == OpenInView.OFF ? without : withOpenInView);
        assertThat(postWithKey(route, title)).isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # route,             title,    status without open-in-view
            callback?again=true, New,      500
            fail-commit,         New,      500
            save-separately,     New,      200
            change-separately,   Untitled, 200
            """)
    void a_request_that_could_lose_or_double_a_change_fails(String route, String title, int status) throws Exception {
        Result keyed = postWithKey(route, title);

        if (openInView == OpenInView.OFF && status == 200) {
            assertThat(keyed).isEqualTo(post(route, title));
        } else {
            assertThat(keyed.status()).isEqualTo(500);
            assertThat(keyed.row()).containsEntry("title", "Untitled");
        }
        assertThat(postWithKey("save", "Next").row()).containsEntry("title", "Next");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Taken"})
    void a_refused_form_is_shown_again_and_not_saved(String title) throws Exception {
        shop.jdbc.update("update book set title = 'Taken' where isbn = ?", shop.bookWithCopies(1));
        String isbn = shop.bookWithCopies(1);

        var refused =
                editor.post("/books/" + isbn, FORM, "title=" + title, KEY, isbn).get();

        assertThat(refused.body()).contains("role=\"alert\"");
        assertThat(shop.jdbc.queryForMap("select title from book where isbn = ?", isbn))
                .containsValue("Untitled");
    }

    private static Result postWithKey(String route, String title) throws Exception {
        return post(route, title, KEY, UUID.randomUUID().toString());
    }

    private static Result post(String route, String title, String... headers) throws Exception {
        var request = new Submission(shop, route, title);
        return request.result(request.send(editor, headers));
    }
}
