package dev.paysaga.sandbox;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Serves {@code /_sandbox}. It has no authentication: the sandbox holds no real money and belongs on a private address. */
record ControlApi(Accounts accounts) {
    private static final Pattern ROUTE = Pattern.compile("/_sandbox/accounts/([^/]+)(/[a-z]+)?");

    record Advance(long seconds) {}

    record Copies(String page, List<String> orderIds) {
        Copies {
            ApiError.check(
                    page != null && orderIds != null && !orderIds.contains(null), "page and orderIds are required");
        }
    }

    enum Action {
        CAPTURE,
        VOID,
        EXPIRE,
        REFUND,
        FAIL_REFUND,
        CANCEL_REFUND,
        OPEN_REVIEW,
        APPROVE_REVIEW,
        DISPUTE,
        ADJUST_DISPUTE,
        WIN_DISPUTE,
        LOSE_DISPUTE,
        SUCCEED_DEBIT,
        FAIL_DEBIT,
        RETURN_DEBIT
    }

    /** @param page the pay page's URL or the session's id */
    record Dashboard(Action action, String page, @Nullable Long amount) {
        Dashboard {
            ApiError.check(action != null && page != null, "action and page are required");
        }
    }

    Response handle(HttpExchange exchange, String body) {
        // Browsers send this header with each POST, so that no web page can control the sandbox.
        if (exchange.getRequestHeaders().containsKey("Origin")) {
            throw new ApiError(403, null, "Requests from web pages are refused.");
        }
        String path = exchange.getRequestURI().getPath();
        if (path.equals("/_sandbox/health")) {
            return Response.json(200, Map.of("status", "UP"));
        }
        Matcher match = ROUTE.matcher(path);
        if (!match.matches()) {
            throw ApiError.missing(path);
        }
        String name = match.group(1);
        String route = exchange.getRequestMethod() + " " + requireNonNullElse(match.group(2), "/");
        Account account = route.equals("POST /")
                ? accounts.open(name)
                : accounts.named(name).orElseThrow(() -> ApiError.missing("account " + name));
        return switch (route) {
            case "GET /report" ->
                Response.text("text/csv", ItemizedReport.csv(account.books().transactions()));
            case "GET /bank" ->
                bankStatement(
                        account,
                        new Form(requireNonNullElse(exchange.getRequestURI().getRawQuery(), "")));
            default -> json(account, route, body);
        };
    }

    private static Response bankStatement(Account account, Form query) {
        String currency = Amounts.currency(requireNonNullElse(query.optional("currency"), "EUR"));
        query.refuseOthers();
        List<Books.Transaction> transactions = account.books().transactions();
        LocalDate today = LocalDate.ofEpochDay(account.now() / Payment.DAY);
        return Response.text(
                "application/xml",
                BankStatement.ofPayouts(account.settings().name(), currency, today, transactions)
                        .camt());
    }

    private static Response json(Account account, String route, String body) {
        return Response.json(
                200,
                switch (route) {
                    case "POST /balance" -> account.changeBalance(read(body, Balance.Request.class));
                    case "POST /rates" -> account.convert(read(body, ExchangeRate.class));
                    case "POST /copies" -> account.transact(() -> copy(account, read(body, Copies.class)));
                    case "GET /books" -> account.books();
                    case "GET /traffic" ->
                        account.faults.traffic(account.callbacks.pending(), account.limits.refused());
                    case "POST /dashboard" ->
                        account.transact(() -> act(account, read(body, Dashboard.class)))
                                .entry();
                    default -> configure(account, route, body);
                });
    }

    private static ObjectNode configure(Account account, String route, String body) {
        switch (route) {
            case "GET /" -> {}
            case "POST /" -> {
                ObjectNode changes = read(body, ObjectNode.class);
                ApiError.check(
                        !changes.has("name") && !changes.has("clockOffsetSeconds"),
                        "name and clockOffsetSeconds are read-only");
                account.configure(settings -> merge(settings, changes));
                account.callbacks.releaseUnlessHeld();
            }
            case "POST /clock" -> {
                long seconds = read(body, Advance.class).seconds();
                ApiError.check(seconds > 0 && seconds <= 365 * Payment.DAY, "seconds must be from 1 to a year");
                account.configure(settings -> merge(
                        settings, Json.object().put("clockOffsetSeconds", settings.clockOffsetSeconds() + seconds)));
            }
            case "POST /faults" -> account.faults.add(read(body, Faults.Rule.class));
            case "POST /release" -> account.faults.release();
            default -> throw ApiError.missing(route);
        }
        return Json.MAPPER.<ObjectNode>valueToTree(account.settings()).put("id", account.id());
    }

    private static Payment act(Account account, Dashboard request) {
        var lifecycle = new Lifecycle(account);
        Payment payment = account.session(PayPage.sessionId(request.page()));
        return switch (request.action()) {
            case CAPTURE -> lifecycle.capture(payment, request.amount());
            case VOID -> lifecycle.cancel(payment);
            case EXPIRE -> lifecycle.expire(payment);
            case REFUND -> lifecycle.refund(payment, request.amount(), Map.of());
            case FAIL_REFUND -> lifecycle.failLatestRefund(payment, Payment.RefundStatus.FAILED);
            case CANCEL_REFUND -> lifecycle.failLatestRefund(payment, Payment.RefundStatus.CANCELED);
            case OPEN_REVIEW -> lifecycle.openReview(payment, true);
            case APPROVE_REVIEW -> lifecycle.approveReview(payment);
            case DISPUTE -> lifecycle.dispute(payment, request.amount(), Payment.DisputeStatus.NEEDS_RESPONSE);
            case ADJUST_DISPUTE -> lifecycle.adjustLatestDispute(payment, request.amount());
            case WIN_DISPUTE -> lifecycle.closeOldestDispute(payment, Payment.DisputeStatus.WON);
            case LOSE_DISPUTE -> lifecycle.closeOldestDispute(payment, Payment.DisputeStatus.LOST);
            case SUCCEED_DEBIT -> lifecycle.decideDebit(payment, true);
            case FAIL_DEBIT -> lifecycle.decideDebit(payment, false);
            case RETURN_DEBIT -> lifecycle.returnDebit(payment);
        };
    }

    private static List<String> copy(Account account, Copies request) {
        Payment original = account.session(PayPage.sessionId(request.page()));
        return request.orderIds().stream()
                .map(id -> new Lifecycle(account).copy(original, id).sessionId())
                .toList();
    }

    static Settings merge(Settings settings, ObjectNode changes) {
        ObjectNode merged = Json.MAPPER.valueToTree(settings);
        merged.setAll(changes);
        return read(Json.write(merged), Settings.class);
    }

    private static <T> T read(String body, Class<T> type) {
        String json = body.isBlank() ? "{}" : body.replace("\uFEFF", "").strip();
        ApiError.check(json.startsWith("{"), "The body must be a JSON object.");
        try {
            return Json.MAPPER.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw e.getCause() instanceof ApiError invalid ? invalid : new ApiError(400, null, e.getOriginalMessage());
        }
    }
}
