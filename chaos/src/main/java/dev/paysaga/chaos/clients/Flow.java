package dev.paysaga.chaos.clients;

/** A path through the saga, without randomness. */
public enum Flow {
    WALLET("paid wallet order", "PAID"),
    CARD("paid card order", "PAID"),
    DECLINED("declined order", "CANCELED"),
    WALLET_REFUND("wallet refund", "PARTIALLY_REFUNDED"),
    CARD_REFUND("card refund", "PARTIALLY_REFUNDED"),
    KAFKA_REFUND("refund through Kafka", "PARTIALLY_REFUNDED");

    /** What a merchant or a payer does. */
    public enum Action {
        PLACE,
        PAY,
        REFUND
    }

    private final String text;
    private final String outcome;

    Flow(String text, String outcome) {
        this.text = text;
        this.outcome = outcome;
    }

    public String text() {
        return text;
    }

    /** The order's final status. */
    public String outcome() {
        return outcome;
    }

    public boolean byCard() {
        return this == CARD || this == CARD_REFUND;
    }

    /** The path begins with this action. What precedes a refund is another path. */
    public Action start() {
        return this == WALLET_REFUND || this == KAFKA_REFUND || this == CARD_REFUND ? Action.REFUND : Action.PLACE;
    }
}
