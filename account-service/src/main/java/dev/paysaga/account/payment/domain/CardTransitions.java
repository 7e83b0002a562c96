package dev.paysaga.account.payment.domain;

import static dev.paysaga.account.payment.domain.Payment.Status.AUTHORIZED;
import static dev.paysaga.account.payment.domain.Payment.Status.AUTHORIZING;
import static dev.paysaga.account.payment.domain.Payment.Status.CANCELED;
import static dev.paysaga.account.payment.domain.Payment.Status.CAPTURED;
import static dev.paysaga.account.payment.domain.Payment.Status.CAPTURING;
import static dev.paysaga.account.payment.domain.Payment.Status.CREATED;
import static dev.paysaga.account.payment.domain.Payment.Status.FAILED;
import static dev.paysaga.account.payment.domain.Payment.Status.PROCESSING;
import static dev.paysaga.account.payment.domain.Payment.Status.REFUNDED;
import static dev.paysaga.account.payment.domain.Payment.Status.REFUNDING;
import static dev.paysaga.account.payment.domain.Payment.Status.REVERSED;
import static dev.paysaga.account.payment.domain.Payment.Status.UNSEEN;

import dev.paysaga.account.payment.domain.Payment.Status;
import java.util.List;

/** Every change of status that a card payment can make. {@link CardChange} refuses others, and docs/integrate/cards.md draws these. */
final class CardTransitions {

    record Transition(Status from, Status to, String cause) {}

    static final List<Transition> ALL = List.of(
            new Transition(UNSEEN, CREATED, "stock reserved"),
            new Transition(CREATED, AUTHORIZING, "page created"),
            new Transition(CREATED, AUTHORIZED, "free order"),
            new Transition(CREATED, FAILED, "refused"),
            new Transition(CREATED, CANCELED, "order canceled"),
            new Transition(AUTHORIZING, AUTHORIZED, "payer paid"),
            new Transition(AUTHORIZING, PROCESSING, "paid, not decided"),
            new Transition(AUTHORIZING, CAPTURED, "paid at once"),
            new Transition(AUTHORIZING, FAILED, "page expired"),
            new Transition(AUTHORIZING, CANCELED, "order canceled, page closed"),
            new Transition(PROCESSING, AUTHORIZED, "held"),
            new Transition(PROCESSING, CAPTURED, "succeeded"),
            new Transition(PROCESSING, FAILED, "failed"),
            new Transition(PROCESSING, CANCELED, "order canceled, failed"),
            new Transition(AUTHORIZED, CAPTURING, "capture requested"),
            new Transition(AUTHORIZED, CAPTURED, "captured in the dashboard"),
            new Transition(AUTHORIZED, REVERSED, "voided or expired"),
            new Transition(CAPTURING, AUTHORIZED, "capture refused"),
            new Transition(CAPTURING, CAPTURED, "captured"),
            new Transition(CAPTURING, REVERSED, "voided or expired"),
            new Transition(CAPTURED, REFUNDING, "refund pending"),
            new Transition(CAPTURED, REFUNDED, "manual refund"),
            new Transition(REFUNDING, CAPTURED, "partial or failed refund"),
            new Transition(REFUNDING, REFUNDED, "refunded in full"),
            new Transition(REFUNDED, REFUNDING, "another refund pending"),
            new Transition(REFUNDED, CAPTURED, "refund failed later"),
            new Transition(FAILED, PROCESSING, "paid late"),
            new Transition(FAILED, AUTHORIZED, "paid late"),
            new Transition(FAILED, CAPTURED, "paid late"),
            new Transition(CANCELED, PROCESSING, "paid late"),
            new Transition(CANCELED, AUTHORIZED, "paid late"),
            new Transition(CANCELED, CAPTURED, "paid late"),
            new Transition(REVERSED, PROCESSING, "paid late"),
            new Transition(REVERSED, AUTHORIZED, "paid late"),
            new Transition(REVERSED, CAPTURED, "paid late"));

    private CardTransitions() {}

    static boolean allows(Status from, Status to) {
        return from == to || ALL.stream().anyMatch(known -> known.from() == from && known.to() == to);
    }
}
