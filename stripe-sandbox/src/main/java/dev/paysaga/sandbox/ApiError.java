package dev.paysaga.sandbox;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/** An error response in Stripe's format. */
final class ApiError extends RuntimeException {
    private final int status;
    private final String type;
    private final @Nullable String code;

    ApiError(int status, String type, @Nullable String code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.type = type;
        this.code = code;
    }

    ApiError(int status, @Nullable String code, String message) {
        this(status, status >= 500 ? "api_error" : "invalid_request_error", code, message);
    }

    static ApiError missing(String what) {
        return new ApiError(404, "resource_missing", "Not found: " + what);
    }

    static void check(boolean condition, String rule) {
        if (!condition) {
            throw new ApiError(400, null, rule);
        }
    }

    Response response() {
        ObjectNode body = Json.object();
        body.putObject("error").put("type", type).put("code", code).put("message", getMessage());
        return Response.json(status, body);
    }
}
