package dev.paysaga.account.payment.domain;

import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.provider.domain.Snapshot.ReviewStatus;
import org.jspecify.annotations.Nullable;

/** Publishes when the provider's fraud review of a payment opens and closes. A review stops no call: the merchant decides. */
final class CardReviews {

    private CardReviews() {}

    /** Call it after the snapshot's other events, which share a topic with this one. */
    static void apply(Snapshot shown, CardChange change) {
        Card.FraudReview known = change.card().review();
        Snapshot.Review next =
                shown.review() == null ? omitted(shown, change.before().requireCard()) : shown.review();
        if (next == null
                || known != null
                        && known.reviewId().equals(next.id())
                        && (known.status() != ReviewStatus.OPEN || next.status() == ReviewStatus.OPEN)) {
            return;
        }
        var review =
                new Card.FraudReview(next.id(), next.status(), next.reason(), known == null ? 1 : known.version() + 1);
        change.put(review);
        // The order must not look safe in between: a warning precedes the authorization, an approval follows a dispute.
        if (next.status() == ReviewStatus.APPROVED) {
            change.publish(PaymentEvents.reviewed(change.before(), review));
        } else {
            change.publishFirst(PaymentEvents.reviewed(change.before(), review));
        }
    }

    /** A review that the provider no longer shows is closed. It was approved, unless the money went back meanwhile. */
    private static Snapshot.@Nullable Review omitted(Snapshot shown, Card before) {
        if (before.review() == null) {
            return null;
        }
        Snapshot last = before.snapshot();
        boolean undone = shown.status() == Snapshot.Status.CLOSED
                || shown.refunds().size() > (last == null ? 0 : last.refunds().size())
                || shown.disputes().size() > (last == null ? 0 : last.disputes().size());
        return new Snapshot.Review(
                before.review().reviewId(), undone ? ReviewStatus.REJECTED : ReviewStatus.APPROVED, null);
    }
}
