package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.saga.EventIds;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request to the provider, and what is known about its sends.
 *
 * @param id the idempotency key; derived, so that a restored database arrives at the same one
 * @param number the captureNo or refundNo; empty for other kinds
 * @param generation how many keys were used for the same purpose before
 * @param amount minor units; 0 for CLOSE and VOID
 * @param plannedAt in the future for a refund that {@link #isPostponed is postponed} or {@link #hasWaited has waited}
 * @param open until a snapshot settles it
 * @param keySpent whether the provider has stored a failure under the key, or an operator has stopped the call
 * @param refusal the reason while {@link State#REFUSED}
 * @param reported whether it has a REFUND_UNKNOWN work order that no operator has resolved
 * @param trace of the last send
 */
public record CardCall(
        UUID id,
        Kind kind,
        String number,
        int generation,
        long amount,
        Instant plannedAt,
        State state,
        boolean open,
        int sends,
        @Nullable Instant firstSentAt,
        boolean keySpent,
        @Nullable String refusal,
        boolean reported,
        Outcome.Trace trace) {

    /** The {@code plannedAt} of a waiting refund, so that a restart of the database does not make it look sent. */
    static final Instant AFTER_ANSWER = Instant.parse("9999-01-01T00:00:00Z");

    /** Stored by name, and part of the id. */
    public enum Kind {
        START,
        CAPTURE,
        CLOSE,
        VOID,
        REFUND
    }

    /** Stored by name. */
    public enum State {
        PLANNED,
        /** May have taken effect, or may still take effect. */
        UNKNOWN,
        ACCEPTED,
        /** Certain to have no effect, or given up by an operator. */
        REFUSED,
        /** Replaced by a new generation, or no longer needed. */
        SUPERSEDED
    }

    static UUID idOf(UUID orderId, Kind kind, String number, int generation) {
        return EventIds.derive(orderId, "account", "Call/" + kind + "/" + number, generation);
    }

    static CardCall planned(UUID orderId, Kind kind, String number, int generation, long amount, Instant at) {
        return unsent(idOf(orderId, kind, number, generation), kind, number, generation, amount, at);
    }

    private static CardCall unsent(UUID id, Kind kind, String number, int generation, long amount, Instant at) {
        return new CardCall(
                id,
                kind,
                number,
                generation,
                amount,
                at,
                State.PLANNED,
                true,
                0,
                null,
                false,
                null,
                false,
                Outcome.Trace.NONE);
    }

    /** The same for all generations. */
    public String purpose() {
        return kind + "/" + number;
    }

    /** Whether it must not be sent yet. Other calls can have the time of an event, which is from another clock. */
    public boolean isPostponed(Instant now) {
        return state == State.PLANNED
                && kind == Kind.REFUND
                && number.equals(UnwantedCards.CANCEL)
                && plannedAt.isAfter(now);
    }

    /** Whether it was last seen waiting for an answer. */
    boolean hasWaited() {
        return plannedAt.equals(AFTER_ANSWER);
    }

    /** Only for a call that was never sent. */
    CardCall plannedAgain(Instant at) {
        return unsent(id, kind, number, generation, amount, at);
    }

    CardCall sent(Instant at) {
        return with(call -> {
            call.state = State.UNKNOWN;
            call.sends++;
            call.firstSentAt = firstSentAt == null ? at : firstSentAt;
        });
    }

    CardCall answered(State next, boolean spent, @Nullable String reason, Outcome.Trace last) {
        return with(call -> {
            call.state = next;
            call.keySpent |= spent;
            call.refusal = reason;
            call.trace = last;
        });
    }

    /** An operator's refusal. Like the provider's, it counts only after the next snapshot. */
    CardCall givenUp() {
        return with(call -> {
            call.state = State.REFUSED;
            call.refusal = Reasons.RETURNED_TO_MERCHANT;
            call.reported = false;
        });
    }

    /** Is not sent again, but an earlier send may still take effect. */
    CardCall stopped() {
        return answered(State.UNKNOWN, true, null, trace);
    }

    /** Only for a call that was never sent. */
    CardCall resized(long next) {
        return unsent(id, kind, number, generation, next, plannedAt);
    }

    CardCall withWorkOrder() {
        return with(call -> call.reported = true);
    }

    /** @param achieved whether the provider shows what the call asked for */
    CardCall closed(boolean achieved) {
        return with(call -> {
            call.open = false;
            call.state = switch (state) {
                case PLANNED -> State.SUPERSEDED;
                case UNKNOWN -> achieved ? State.ACCEPTED : State.SUPERSEDED;
                case ACCEPTED, REFUSED, SUPERSEDED -> state;
            };
        });
    }

    private CardCall with(Consumer<Progress> change) {
        var next = new Progress();
        change.accept(next);
        return new CardCall(
                id,
                kind,
                number,
                generation,
                amount,
                plannedAt,
                next.state,
                next.open,
                next.sends,
                next.firstSentAt,
                next.keySpent,
                next.refusal,
                next.reported,
                next.trace);
    }

    /** The components that can change. What a call asks for cannot. */
    private final class Progress {
        State state = state();
        boolean open = open();
        int sends = sends();

        @Nullable
        Instant firstSentAt = firstSentAt();

        boolean keySpent = keySpent();

        @Nullable
        String refusal = refusal();

        boolean reported = reported();
        Outcome.Trace trace = trace();
    }
}
