package dev.paysaga.sandbox;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.net.URI;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** Serves {@code /v1}: authentication, rate limits, permissions, validation, faults and idempotency, in this order. */
record StripeApi(Accounts accounts, URI publicUrl) {
    Response handle(HttpExchange exchange, String body) throws InterruptedException {
        Response response;
        try {
            response = route(exchange, body);
        } catch (ApiError refused) {
            response = refused.response();
        }
        return response.with("Request-Id", "req_" + Account.newToken());
    }

    private Response route(HttpExchange exchange, String body) throws InterruptedException {
        Account account = authenticate(exchange.getRequestHeaders().getFirst("Authorization"));
        String route =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        for (Operation operation : Operation.values()) {
            Matcher match = operation.route.matcher(route);
            if (match.matches()) {
                String id = match.groupCount() == 0 ? "" : match.group(1);
                if (account.settings().rateLimits()
                        && account.limits.admit(route.replace(id, ""), System.nanoTime()) instanceof String limit) {
                    return new ApiError(429, "rate_limit", "Too many requests.")
                            .response()
                            .with("Stripe-Rate-Limited-Reason", limit);
                }
                operation
                        .permissions(id)
                        .forEach(each -> each.require(account.settings().missingPermissions()));
                var form = new Form(requireNonNullElse(exchange.getRequestURI().getRawQuery(), "") + "&" + body);
                String key = operation.writes() ? exchange.getRequestHeaders().getFirst("Idempotency-Key") : null;
                String fingerprint = key == null ? "" : form.fingerprint(route);
                Supplier<ObjectNode> action = new Endpoints(account, publicUrl).prepare(operation, id, form);
                Thread.sleep(account.settings().latencyMillis());
                return new Request(account, operation, key, fingerprint, action).respond();
            }
        }
        throw new ApiError(404, null, "The sandbox does not serve " + route);
    }

    private Account authenticate(@Nullable String header) {
        String key = header != null && header.startsWith("Bearer ") ? header.substring("Bearer ".length()) : "";
        return accounts.withKey(key)
                .orElseThrow(() -> new ApiError(
                        401,
                        null,
                        key.contains("_live_")
                                ? "The sandbox refuses live keys."
                                : "The API key belongs to no sandbox account."));
    }

    private record Request(
            Account account,
            Operation operation,
            @Nullable String key,
            String fingerprint,
            Supplier<ObjectNode> action) {
        Response respond() throws InterruptedException {
            Faults.Drawn drawn =
                    account.faults.draw(operation, key, account.settings().faultShare());
            if (drawn == null) {
                return once(this::execute);
            }
            return switch (drawn.fault()) {
                case LOST_REQUEST -> Response.NONE;
                case LOST_RESPONSE -> {
                    once(this::execute);
                    yield Response.NONE;
                }
                case BROKEN_RESPONSE -> {
                    Response whole = once(this::execute);
                    yield new Response(
                            whole.status(),
                            whole.body().substring(0, whole.body().length() / 2),
                            whole.headers());
                }
                case LATE_EXECUTION -> {
                    account.after(drawn.delaySeconds(), () -> replayOr(this::execute));
                    yield Response.NONE;
                }
                case STORED_500 -> once(Request::serverError);
                case STORED_500_EXECUTED ->
                    once(() -> {
                        account.after(drawn.delaySeconds(), this::execute);
                        return serverError();
                    });
                case REFUSAL -> once(this::refusal);
                case UNSTORED_REFUSAL -> refusal();
                case SERVER_ERROR -> serverError();
                case NOT_FOUND -> ApiError.missing("injected fault").response();
                case CONFLICT -> new ApiError(409, "idempotency_key_in_use", "Injected fault").response();
                case RATE_LIMIT -> new ApiError(429, "rate_limit", "Injected fault").response();
                case SILENCE -> {
                    drawn.hold();
                    yield Response.NONE;
                }
                case HELD_REQUEST -> {
                    drawn.hold();
                    yield once(this::execute);
                }
                case HELD_RESPONSE -> {
                    Response response = once(this::execute);
                    drawn.hold();
                    yield response;
                }
            };
        }

        private Response once(Supplier<Response> first) {
            return account.transact(() -> replayOr(first));
        }

        private Response replayOr(Supplier<Response> first) {
            if (key == null) {
                return first.get();
            }
            Account.StoredResult stored = account.stored(key);
            if (stored == null) {
                Response response = first.get();
                account.store(key, fingerprint, response);
                return response.with("Stripe-Should-Retry", "false");
            }
            return stored.fingerprint().equals(fingerprint)
                    ? Response.json(stored.status(), stored.body()).with("Idempotent-Replayed", "true")
                    : new ApiError(400, "idempotency_error", null, "The key was used with other parameters.")
                            .response();
        }

        private Response execute() {
            try {
                return Response.json(200, action.get());
            } catch (ApiError refused) {
                return refused.response();
            }
        }

        private Response refusal() {
            return operation == Operation.CAPTURE
                    ? new ApiError(402, "card_error", "card_declined", "Injected fault").response()
                    : new ApiError(400, null, "Injected fault").response();
        }

        private static Response serverError() {
            return new ApiError(500, null, "Injected fault").response();
        }
    }
}
