package dev.paysaga.account.payment;

import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.CardCall;
import dev.paysaga.account.provider.domain.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The provider's side of a payment, as of the last inquiry.
 *
 * @param calls for operators only
 */
record CardView(
        @Nullable UUID providerAccountId,
        Snapshot.@Nullable References references,
        @Nullable String providerStatus,
        @Nullable Instant captureBefore,
        @Nullable String lastDeclineCode,
        List<Card.Dispute> disputes,
        Card.@Nullable FraudReview review,
        @Nullable List<CallView> calls) {

    /** @param callId the idempotency key */
    record CallView(
            UUID callId,
            String kind,
            String number,
            int generation,
            long amount,
            String state,
            boolean open,
            int sends,
            @Nullable Instant firstSentAt,
            int lastStatus,
            @Nullable String requestId,
            @Nullable String detail) {

        static CallView of(CardCall call) {
            return new CallView(
                    call.id(),
                    call.kind().name(),
                    call.number(),
                    call.generation(),
                    call.amount(),
                    call.state().name(),
                    call.open(),
                    call.sends(),
                    call.firstSentAt(),
                    call.trace().status(),
                    call.trace().requestId(),
                    call.trace().detail());
        }
    }

    static CardView of(Card card, boolean forOperator) {
        Snapshot last = card.snapshot();
        String page = card.pageReference();
        Snapshot.References started = page == null ? null : Snapshot.References.ofPage(page);
        return new CardView(
                card.providerAccountId(),
                last == null ? started : last.references(),
                last == null ? null : last.status().name(),
                card.captureBefore(),
                last == null ? null : last.declineCode(),
                card.disputes(),
                card.review(),
                forOperator ? card.calls().stream().map(CallView::of).toList() : null);
    }
}
