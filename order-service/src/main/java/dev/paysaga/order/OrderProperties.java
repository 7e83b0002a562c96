package dev.paysaga.order;

import dev.paysaga.order.domain.CardTerms;
import java.time.Duration;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of order-service, prefix {@code order}.
 *
 * @param deadlines how long an order may wait
 * @param requests what the topic order.requests takes
 */
@ConfigurationProperties("order")
public record OrderProperties(
        @DefaultValue Deadlines deadlines, @DefaultValue Requests requests) {

    /**
     * What the topic order.requests takes besides new orders.
     *
     * @param changes Whether it takes cancellations, captures and refunds. Each of its producers can then refund any merchant's orders, without an approval.
     */
    public record Requests(@DefaultValue("false") boolean changes) {}

    /**
     * How long an order may stay in a state, counted from entering it, by the database's clock. The time counts again after this
     * service's events were not delivered for a while.
     *
     * @param unconfirmed How long an order can wait for its confirmation; then it is canceled.
     * @param unanswered How long a confirmed, canceling or refunding order can wait for a response; then a work order is opened.
     * @param poll How often to look for overdue orders.
     * @param card The deadlines of card orders.
     */
    public record Deadlines(
            @DefaultValue("60s") Duration unconfirmed,
            @DefaultValue("5m") Duration unanswered,
            @DefaultValue("1s") Duration poll,
            @DefaultValue Card card) {

        public Deadlines {
            if (!unconfirmed.isPositive() || !unanswered.isPositive() || !poll.isPositive()) {
                throw new IllegalArgumentException("order.deadlines.*: durations must be positive");
            }
        }
    }

    /**
     * The deadlines of card orders.
     *
     * @param start How long a card order can wait for its payment page; then it is canceled. After an interruption of events, no card deadline applies for this long.
     * @param payer How long the payer has to pay, unless the order sets timeoutSeconds; from 1m to 23h.
     * @param grace How long the order then waits for the provider to close the page or report a payment. A payment that is found later is voided or refunded.
     * @param authorization How long an order stays AUTHORIZED if the provider gives no expiry time; then it is canceled.
     * @param provider How long a card order can be capturing or canceling; then a work order is opened.
     * @param refund How long a card order can be refunding; then a work order is opened.
     * @param processing How long an order can wait for a processing payment, such as a direct debit; then a work order is opened.
     */
    public record Card(
            @DefaultValue("60s") Duration start,
            @DefaultValue("30m") Duration payer,
            @DefaultValue("90s") Duration grace,
            @DefaultValue("7d") Duration authorization,
            @DefaultValue("1h") Duration provider,
            @DefaultValue("7d") Duration refund,
            @DefaultValue("21d") Duration processing) {

        public Card {
            if (!Stream.of(start, authorization, provider, refund, processing).allMatch(Duration::isPositive)
                    || grace.isNegative()
                    || payer.compareTo(CardTerms.SHORTEST_TIMEOUT) < 0
                    || payer.compareTo(CardTerms.LONGEST_TIMEOUT) > 0) {
                throw new IllegalArgumentException(
                        "order.deadlines.card.*: durations must be positive, grace can be 0, and payer must be from 1m to 23h");
            }
        }
    }
}
