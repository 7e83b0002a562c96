package dev.example.bookshop;

import java.net.http.HttpResponse;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A form for a route under {@code /styles}, about a new book with one copy. The book's ISBN also serves as the key. */
record Submission(TestShop shop, String route, String title, String isbn) {

    /** @param body empty for an error page, which has a timestamp, and without the CSRF token */
    record Result(int status, String body, Map<String, Object> row) {}

    Submission(TestShop shop, String route, String title) {
        this(shop, route, title, shop.bookWithCopies(1));
    }

    CompletableFuture<HttpResponse<String>> send(Customer customer, String... headers) throws Exception {
        return customer.post(
                "/styles/" + isbn + "/" + route, "application/x-www-form-urlencoded", "title=" + title, headers);
    }

    CompletableFuture<HttpResponse<String>> sendWithKey(Customer customer) throws Exception {
        return send(customer, "Idempotency-Key", isbn);
    }

    CompletableFuture<HttpResponse<String>> sendWithAnotherKey(Customer customer) throws Exception {
        return send(customer, "Idempotency-Key", UUID.randomUUID().toString());
    }

    Result result(CompletableFuture<HttpResponse<String>> sent) throws Exception {
        HttpResponse<String> response = sent.get();
        return new Result(
                response.statusCode(),
                response.body().contains("\"timestamp\"")
                        ? ""
                        : response.body().replaceAll("value=\"[\\w-]{40,}\"", ""),
                row());
    }

    Map<String, Object> row() {
        return shop.jdbc.queryForMap(
                "select title, copies, version, (select count(*)::int from purchase where isbn = book.isbn) as purchases"
                        + " from book where isbn = ?",
                isbn);
    }
}
