package dev.paysaga.sandbox;

import java.util.List;
import java.util.regex.Pattern;

/** The part of Stripe's API that the sandbox serves. */
public enum Operation {
    IDENTIFY("GET /v1/account", Permission.CONNECTED_ACCOUNT_READ),
    START("POST /v1/checkout/sessions", Permission.CHECKOUT_SESSION_WRITE),
    /** Reads a session or its PaymentIntent. */
    INQUIRE("GET /v1/(?:checkout/sessions|payment_intents)/(\\w+)", Permission.CHECKOUT_SESSION_READ),
    CLOSE("POST /v1/checkout/sessions/(\\w+)/expire", Permission.CHECKOUT_SESSION_WRITE),
    CAPTURE("POST /v1/payment_intents/(\\w+)/capture", Permission.PAYMENT_INTENT_WRITE),
    VOID("POST /v1/payment_intents/(\\w+)/cancel", Permission.PAYMENT_INTENT_WRITE),
    REFUND("POST /v1/refunds", Permission.CHARGE_WRITE),
    LIST_CHARGES("GET /v1/charges", Permission.CHARGE_READ),
    LIST_REFUNDS("GET /v1/refunds", Permission.CHARGE_READ),
    LIST_DISPUTES("GET /v1/disputes", Permission.DISPUTE_READ),
    READ_REVIEW("GET /v1/reviews/(\\w+)", Permission.REVIEW_READ),
    READ_TRANSACTION("GET /v1/balance_transactions/(\\w+)", Permission.BALANCE_READ),
    LIST_TRANSACTIONS("GET /v1/balance_transactions", Permission.BALANCE_READ),
    READ_BALANCE("GET /v1/balance", Permission.BALANCE_READ),
    LIST_EVENTS("GET /v1/events", Permission.EVENT_READ),
    LIST_PAGES("GET /v1/checkout/sessions", Permission.CHECKOUT_SESSION_READ),
    LIST_ENDPOINTS("GET /v1/webhook_endpoints", Permission.WEBHOOK_READ),
    CREATE_ENDPOINT("POST /v1/webhook_endpoints", Permission.WEBHOOK_WRITE),
    DELETE_ENDPOINT("DELETE /v1/webhook_endpoints/(\\w+)", Permission.WEBHOOK_WRITE),
    READ_REFUND("GET /v1/refunds/(\\w+)", Permission.CHARGE_READ),
    READ_DISPUTE("GET /v1/disputes/(\\w+)", Permission.DISPUTE_READ);

    final Pattern route;
    private final Permission permission;

    Operation(String route, Permission permission) {
        this.route = Pattern.compile(route);
        this.permission = permission;
    }

    boolean writes() {
        return route.pattern().startsWith("POST");
    }

    /** An expanded object needs its own permission. */
    List<Permission> permissions(String id) {
        if (this == INQUIRE && id.startsWith("pi_")) {
            return List.of(Permission.PAYMENT_INTENT_READ, Permission.CHARGE_READ);
        }
        return this == INQUIRE
                ? List.of(permission, Permission.PAYMENT_INTENT_READ, Permission.CHARGE_READ)
                : List.of(permission);
    }
}
