package dev.paysaga.events;

import java.util.stream.Stream;

/** What a refund of a card payment stands for. Its number encodes that, and numbers are stored, so the prefixes never change. */
public enum RefundKind {
    /** Returns the capture of a canceled order. A payment has at most one. */
    CANCELLATION("~cancel"),
    /** Money of a canceled order that the provider did not refund. It goes into suspense. */
    KEPT("~kept-"),
    /** A debt that staff have paid in another way. */
    PAID_ELSEWHERE("~paid-"),
    /** Made at the provider without a request: in its dashboard, or after Paysaga had given the request up. */
    OUTSIDE("~"),
    /** Has the number that the merchant chose. */
    REQUESTED("");

    private final String prefix;

    RefundKind(String prefix) {
        this.prefix = prefix;
    }

    /** The kind of a card payment's refund. The refunds of a wallet payment are all requested, and can have any number. */
    public static RefundKind of(String refundNo) {
        return Stream.of(values())
                .filter(kind -> refundNo.startsWith(kind.prefix))
                .findFirst()
                .orElseThrow();
    }

    /** A card refund's name for people, such as "manual refund 1". Paysaga's own numbers are codes. */
    public static String words(String refundNo) {
        RefundKind kind = of(refundNo);
        String id = refundNo.substring(kind.prefix.length());
        return switch (kind) {
            case REQUESTED -> "refund " + id;
            case OUTSIDE -> "dashboard refund " + id;
            case PAID_ELSEWHERE -> "manual refund " + id;
            case KEPT -> "unrefunded amount " + id;
            case CANCELLATION -> "refund of the cancellation";
        };
    }

    /** @param id tells the refunds of this kind apart: a counter, or the provider's id */
    public String number(String id) {
        return prefix + id;
    }
}
