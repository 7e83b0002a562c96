package dev.paysaga.chaos.clients;

import java.util.Random;

/** What a client does. */
public enum ClientTask {
    BUY(16),
    /** Through {@code order.requests}. Half of the clients repeat it over HTTP, as do those of the next task. */
    CANCEL_BY_KAFKA(4),
    /** A third of the order, or all that is left. */
    REFUND_BY_KAFKA(6),
    /** With {@code Prefer: wait}: the answer contains the outcome. */
    BUY_AND_WAIT(6),
    OUT_OF_STOCK(7),
    INSUFFICIENT_FUNDS(7),
    BLOCKED_PAYER(4),
    /** At a random time: before, during or after the decision about the order. */
    CANCEL(15),
    REFUND_WHOLE(5),
    /** Two concurrent refunds, and a third that exceeds the amount. */
    REFUND_PARTS(5),
    /** The ledger refuses the refund, so it ends in suspense with a work order. */
    REFUND_TO_CLOSED_ACCOUNT(3),
    /** The same request several times concurrently, with the same key. */
    SAME_KEY(6),
    /** The same order with another key, as from a second process of the client. */
    OTHER_KEY(5),
    /** The same order number with other content, which is refused. */
    OTHER_CONTENT(3),
    /** Published to {@code order.requests}, twice. */
    BY_KAFKA(5),
    /** Deposits money and receives goods. */
    DELIVER(3),
    /** Repeats an order and its refund over many seconds, as if the responses were lost. */
    KEEP_RETRYING(0),
    /** Two orders, seconds apart, from a wallet that can pay for one. */
    OVERSPEND(0);

    private static final int ALL =
            java.util.Arrays.stream(values()).mapToInt(task -> task.share).sum();

    private final int share;

    ClientTask(int share) {
        this.share = share;
    }

    /** As {@link #draw}, but three in ten clients send requests that can fall on both sides of a failover. */
    public static ClientTask drawForFailovers(Random random) {
        int percent = random.nextInt(100);
        if (percent < 15) {
            return KEEP_RETRYING;
        }
        return percent < 30 ? OVERSPEND : draw(random);
    }

    /** A random task. The share of each is its probability. */
    public static ClientTask draw(Random random) {
        int drawn = random.nextInt(ALL);
        for (ClientTask task : values()) {
            drawn -= task.share;
            if (drawn < 0) {
                return task;
            }
        }
        throw new AssertionError("the shares add up");
    }

    /** By default, a cluster takes cancellations and refunds only over HTTP. */
    public ClientTask forAnyInstallation() {
        return switch (this) {
            case CANCEL_BY_KAFKA -> CANCEL;
            case REFUND_BY_KAFKA -> REFUND_WHOLE;
            default -> this;
        };
    }
}
