package dev.paysaga.events;

/** The Kafka topics. Forward and compensating events have separate topics, so that neither can delay the other. */
public final class Topics {

    /** Orders, cancellations, captures and refunds that other systems request. They need an access right for this topic. */
    public static final String ORDER_REQUESTS = "order.requests";

    public static final String ORDER_EVENTS = "order.events";
    public static final String ORDER_COMPENSATIONS = "order.compensations";
    public static final String INVENTORY_EVENTS = "inventory.events";
    public static final String INVENTORY_COMPENSATIONS = "inventory.compensations";
    public static final String ACCOUNT_EVENTS = "account.events";
    public static final String ACCOUNT_COMPENSATIONS = "account.compensations";

    /** Decisions of operators, who need an access right for this topic. */
    public static final String OPS_COMMANDS = "ops.commands";

    /** Parked events, stuck sagas and work orders, for operators. */
    public static final String OPS_EVENTS = "ops.events";

    private Topics() {}
}
