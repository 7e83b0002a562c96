package dev.paysaga.sandbox;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.sandbox.Payment.Stage;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stripe's objects, with the fields that describe a payment. {@code depth} is the number of expanded levels. */
final class StripeJson {
    static final int DEFAULT_PAGE = 10;

    private StripeJson() {}

    static ObjectNode session(Payment payment, @Nullable URI publicUrl, int depth) {
        Payment.Terms terms = payment.terms();
        ObjectNode json = object(payment, "checkout.session", payment.sessionId(), terms.created())
                .put("mode", "payment")
                .put("status", payment.stage().session)
                .put("payment_status", payment.stage() == Stage.CAPTURED ? "paid" : "unpaid")
                .put("amount_total", terms.amount())
                .put("client_reference_id", terms.reference())
                .put("locale", terms.locale())
                .putPOJO(
                        "payment_method_types",
                        terms.offersMethods() ? List.of("card", "ideal", "sepa_debit", "multibanco") : List.of("card"))
                .put("expires_at", payment.expiresAt())
                .put(
                        "url",
                        payment.payable() && publicUrl != null
                                ? publicUrl
                                        .resolve("/pay/" + payment.sessionId())
                                        .toString()
                                : null)
                .put("payment_intent", payment.attempt() == null ? null : payment.intentId())
                .putPOJO("metadata", terms.metadata());
        if (payment.attempt() != null && payment.stage().session.equals("complete")) {
            json.putObject("customer_details").put("email", payment.attempt().email());
        }
        if (depth > 0 && payment.attempt() != null) {
            json.set("payment_intent", intent(payment, publicUrl, depth - 1));
        }
        return json;
    }

    static ObjectNode intent(Payment payment, @Nullable URI publicUrl, int depth) {
        Payment.Attempt attempt = requireNonNull(payment.attempt());
        Stage stage = payment.stage();
        boolean declined = attempt.card() == TestCard.DECLINED;
        boolean charged = declined || stage.session.equals("complete");
        ObjectNode json = object(
                        payment,
                        "payment_intent",
                        payment.intentId(),
                        payment.terms().created())
                .put("status", payment.intentStatus())
                .put("capture_method", payment.terms().anyMethod() ? "automatic_async" : "manual")
                .put("description", payment.terms().description())
                .put("amount", payment.terms().amount())
                .put("amount_capturable", stage == Stage.HELD ? payment.terms().amount() : 0)
                .put("amount_received", payment.captured())
                .put(
                        "cancellation_reason",
                        stage == Stage.HOLD_EXPIRED || stage == Stage.PAGE_EXPIRED ? "automatic" : null)
                .put("latest_charge", charged ? payment.chargeId() : null)
                .put("review", payment.openReview() instanceof Payment.Review open ? open.id() : null)
                .putNull("last_payment_error")
                .putPOJO("metadata", payment.terms().intentMetadata());
        if (stage == Stage.DEBIT_FAILED) {
            json.putObject("last_payment_error").put("type", "card_error").put("code", "insufficient_funds");
        } else if (attempt.failed()) {
            json.putObject("last_payment_error")
                    .put("type", declined ? "card_error" : "invalid_request_error")
                    .put("code", declined ? "card_declined" : "payment_intent_authentication_failure")
                    .put("decline_code", declined ? "insufficient_funds" : null);
        }
        if (payment.awaitsVoucher() && publicUrl != null) {
            json.putObject("next_action")
                    .put("type", "multibanco_display_details")
                    .putObject("multibanco_display_details")
                    .put("expires_at", attempt.at() + 7 * Payment.DAY)
                    .put(
                            "hosted_voucher_url",
                            publicUrl.resolve("/pay/" + payment.sessionId()).toString());
        }
        if (depth > 0 && charged) {
            json.set("latest_charge", charge(payment, attempt, depth - 1));
        }
        return json;
    }

    private static ObjectNode charge(Payment payment, Payment.Attempt attempt, int depth) {
        ObjectNode json = object(payment, "charge", payment.chargeId(), attempt.at())
                .put(
                        "status",
                        attempt.failed() ? "failed" : payment.stage() == Stage.PROCESSING ? "pending" : "succeeded")
                .put("payment_intent", payment.intentId())
                .put("amount", payment.terms().amount())
                .put("amount_captured", payment.captured())
                .put("amount_refunded", payment.captured() - payment.refundable())
                .put("captured", payment.capture() != null)
                .put("disputed", !payment.disputes().isEmpty())
                .put(
                        "balance_transaction",
                        payment.capture() == null ? null : payment.capture().id())
                .put(
                        "failure_balance_transaction",
                        payment.failure() == null ? null : payment.failure().id());
        json.putObject("billing_details").put("email", attempt.email());
        String type = attempt.method() == null ? "card" : attempt.method().type;
        ObjectNode details =
                json.putObject("payment_method_details").put("type", type).putObject(type);
        if (attempt.method() == null) {
            details.put("brand", "visa")
                    .put("last4", requireNonNull(attempt.card()).number.substring(12))
                    .put("capture_before", attempt.failed() ? null : payment.captureBefore());
        } else if (attempt.method().isDebit()) {
            details.put("last4", attempt.method().last4);
        } else if (attempt.method() != TestMethod.VOUCHER) {
            details.put("bank", "ing").put("iban_last4", attempt.method().last4);
        }
        if (depth > 0) {
            json.set("refunds", list(refunds(payment), DEFAULT_PAGE));
        }
        return json;
    }

    /** Newest first, as in all of Stripe's lists. */
    static Stream<ObjectNode> refunds(Payment payment) {
        return payment.refunds().reversed().stream().map(refund -> {
            ObjectNode json = object(
                            payment, "refund", refund.id(), refund.debit().created())
                    .put("status", lower(refund.status().name()))
                    .put("amount", refund.amount())
                    .put("charge", payment.chargeId())
                    .put("payment_intent", payment.intentId())
                    .put("balance_transaction", refund.debit().id())
                    .putPOJO("metadata", refund.metadata());
            if (refund.status() == Payment.RefundStatus.PENDING) {
                json.put("pending_reason", "processing");
            }
            if (refund.reversal() != null) {
                json.put("failure_balance_transaction", refund.reversal().id())
                        .put("failure_reason", failureReason(refund, payment));
            }
            return json;
        });
    }

    /** For a canceled refund, see docs.stripe.com/api/refunds/cancel. */
    private static String failureReason(Payment.Refund refund, Payment payment) {
        if (refund.status() == Payment.RefundStatus.CANCELED) {
            return "merchant_request";
        }
        return payment.method() == null ? "expired_or_canceled_card" : "declined";
    }

    static Stream<ObjectNode> disputes(Payment payment) {
        return payment.disputes().reversed().stream().map(dispute -> {
            ObjectNode json = object(payment, "dispute", dispute.id(), dispute.created())
                    .put("status", lower(dispute.status().name()))
                    .put("reason", payment.method() == null ? "fraudulent" : "general")
                    .put("amount", dispute.amount())
                    .put("charge", payment.chargeId())
                    .put("payment_intent", payment.intentId());
            boolean appeal = payment.method() == null || !payment.method().isDebit();
            json.putObject("evidence_details").put("due_by", appeal ? dispute.created() + 14 * Payment.DAY : 0);
            json.putArray("balance_transactions")
                    .addAll(dispute.transactions().stream()
                            .map(StripeJson::transaction)
                            .toList());
            return json;
        });
    }

    static ObjectNode review(Payment payment) {
        Payment.Review review = requireNonNull(payment.review());
        String opened = review.manual() ? "manual" : "rule";
        return object(payment, "review", review.id(), review.created())
                .put("open", review.closedReason() == null)
                .put("opened_reason", opened)
                .put("closed_reason", review.closedReason())
                .put("reason", review.closedReason() == null ? opened : review.closedReason())
                .put("charge", payment.chargeId())
                .put("payment_intent", payment.intentId())
                .without("currency");
    }

    static ObjectNode transaction(Books.Transaction transaction) {
        return Json.object()
                .put("id", transaction.id())
                .put("object", "balance_transaction")
                .put("created", transaction.created())
                .put("type", type(transaction))
                .put("reporting_category", transaction.category())
                .put("source", transaction.source())
                .put("currency", lower(transaction.currency()))
                .put("amount", transaction.amount())
                // Stripe's recorded dispute transactions have no rate.
                .put(
                        "exchange_rate",
                        transaction.converted() == null
                                        || transaction.category().startsWith("dispute")
                                ? null
                                : transaction.converted().rate())
                .put("fee", transaction.fee())
                .put("net", transaction.net());
    }

    /** From Stripe's "Reporting categories". */
    private static String type(Books.Transaction transaction) {
        boolean card = transaction.source() == null || !transaction.source().startsWith("py");
        return switch (transaction.category()) {
            case "charge" -> card ? "charge" : "payment";
            case "charge_failure" -> "payment_failure_refund";
            case "refund" -> card ? "refund" : "payment_refund";
            case "dispute", "dispute_reversal" -> "adjustment";
            case "fee", "network_cost" -> "stripe_fee";
            case "payout_reversal" -> "payout_failure";
            default -> transaction.category();
        };
    }

    /** An event shows its object as it was at the time. */
    static ObjectNode event(Account account, Account.Event event) {
        Account.Change change = event.change();
        Payment payment = change.payment();
        ObjectNode subject;
        if (event.type().startsWith("review.")) {
            subject = review(payment);
        } else if (change.objectId() != null) {
            subject = Stream.concat(refunds(payment), disputes(payment))
                    .filter(each -> each.path("id").asText().equals(change.objectId()))
                    .findFirst()
                    .orElseThrow();
        } else {
            subject = event.type().startsWith("checkout.") ? session(payment, null, 0) : intent(payment, null, 0);
        }
        ObjectNode json = Json.object()
                .put("id", "evt_" + account.token + event.number())
                .put("object", "event")
                .put("api_version", "2026-07-29.dahlia")
                .put("created", change.at())
                .put("livemode", false)
                .put("type", event.type());
        json.putObject("data").set("object", subject);
        return json;
    }

    static ObjectNode inOldVersion(ObjectNode event) {
        ObjectNode subject = event.withObject("/data/object");
        if (subject.remove("latest_charge") != null) {
            subject.set("charges", list(Stream.of(), DEFAULT_PAGE));
            subject.put(
                    "status",
                    subject.path("status")
                            .asText()
                            .replace("payment_method", "source")
                            .replace("action", "source_action"));
        }
        return event.put("api_version", "2018-11-08");
    }

    static ObjectNode list(Stream<ObjectNode> items, int limit) {
        List<ObjectNode> found = items.limit(limit + 1L).toList();
        ObjectNode json = Json.object().put("object", "list").put("has_more", found.size() > limit);
        json.putArray("data").addAll(found.subList(0, Math.min(limit, found.size())));
        return json;
    }

    private static ObjectNode object(Payment payment, String type, String id, long created) {
        return Json.object()
                .put("id", id)
                .put("object", type)
                .put("created", created)
                .put("livemode", false)
                .put("currency", lower(payment.terms().currency()));
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
