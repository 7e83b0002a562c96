package dev.paysaga.wire;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Creates the events of a catalog for parked events and work orders, which exist in every saga. A method that returns nothing means
 * that the catalog has no such event, and none is published.
 */
public interface Operations {

    /** For a catalog without such events. */
    Operations NONE = new Operations() {};

    /**
     * An event that could not be handled and is kept for a person.
     *
     * @param id of the parked event
     * @param consumer the service that could not handle it
     * @param key of the record; empty if it had none
     * @param reason why it could not be handled, for a person
     */
    record Parked(UUID id, String consumer, String topic, String key, int partition, long offset, String reason) {}

    /**
     * A new work order.
     *
     * @param aggregateId the aggregate that it concerns
     * @param merchantId the merchant that it concerns; null if unknown
     * @param currency ISO 4217 code; null if no money is in suspense for it
     * @param amount in minor units; null if no money is in suspense for it
     */
    record Question(
            UUID id,
            UUID aggregateId,
            @Nullable String merchantId,
            String kind,
            @Nullable String currency,
            @Nullable Long amount,
            String detail) {}

    /**
     * What a work order is about, for staff and for programs that must not parse its text. Each part is null if it is unknown or does not
     * apply.
     *
     * @param outTradeNo the order's number, by which staff know it
     * @param amount the amount in question, in minor units; it need not be in suspense
     * @param cause tells the cases of one kind apart
     * @param reference what the order pays, such as an invoice
     */
    record Subject(
            @Nullable UUID orderId,
            @Nullable String outTradeNo,
            @Nullable String currency,
            @Nullable Long amount,
            @Nullable String cause,
            @Nullable String reference) {

        /** Without a reference. */
        public Subject(
                @Nullable UUID orderId,
                @Nullable String outTradeNo,
                @Nullable String currency,
                @Nullable Long amount,
                @Nullable String cause) {
            this(orderId, outTradeNo, currency, amount, cause, null);
        }
    }

    /**
     * A person's decision about a work order.
     *
     * @param merchantId the merchant that it concerns; null if unknown
     * @param refundNo the refund that it concerns; null if none
     * @param amount in minor units; null if the decision moves no money
     * @param note the person's comment; null if there is none
     * @param where the account that the person has chosen
     */
    record Answer(
            UUID workOrderId,
            UUID aggregateId,
            @Nullable String merchantId,
            String action,
            @Nullable String refundNo,
            @Nullable Long amount,
            String actor,
            @Nullable String note,
            Where where) {}

    /**
     * An account, given by its name or by its role in the aggregate.
     *
     * @param account the name; null if none was given
     * @param side the role, such as payer; null if a name or nothing was given
     * @param currency ISO 4217 code; null if the account has only one
     */
    record Where(
            @Nullable String account,
            @Nullable String side,
            @Nullable String currency) {

        /** No account was chosen. */
        public static final Where NONE = new Where(null, null, null);
    }

    /**
     * An operator's decision about a work order: the JSON body of {@code POST /v1/work-orders/{id}/resolution}. Which actions fit
     * is up to the kind of work order.
     *
     * @param action null if the operator named none
     * @param refundNo if given, must be the work order's, unless its kind lets the decision choose a refund
     * @param amount in minor units; if given, must be the work order's. With POST_TO_SUSPENSE: what the account holds too much,
     *     negative for what it lacks
     * @param note why, in the operator's own words
     * @param account merchantId/accountId, with PAY_OUT (null for outside the ledger) or POST_TO_SUSPENSE
     * @param side with POST_TO_SUSPENSE, instead of an account: that of the order
     * @param currency ISO 4217 code of the account, with POST_TO_SUSPENSE
     */
    record Decision(
            @Nullable Action action,
            @Nullable String refundNo,
            @Nullable Long amount,
            @Nullable String note,
            @Nullable String account,
            @Nullable Side side,
            @Nullable String currency) {

        /** What an operator can decide. */
        public enum Action {
            RETRY,
            PAY_OUT,
            RETURN,
            RESEND,
            WRITE_OFF,
            POST_TO_SUSPENSE
        }

        /** Whose account it is, of the two that an order has. */
        public enum Side {
            PAYER,
            MERCHANT
        }

        /** The account that the operator named. */
        public Where where() {
            return new Where(account, side == null ? null : side.name(), currency);
        }
    }

    /**
     * A field of a decision that is wrong.
     *
     * @param message the rest of a sentence that begins with the field's name
     */
    record InvalidField(String field, String message) {}

    /** The errors of a decision that do not depend on its work order. A missing action must be one. */
    default List<InvalidField> check(Decision decision) {
        return DecisionRules.check(decision);
    }

    /**
     * Why a decision contradicts the work order that it is about, as the rest of a sentence; empty if it does not.
     *
     * @param refundNo the refund that the work order is about; null if it is about none
     */
    default Optional<String> contradiction(Decision decision, Question question, @Nullable String refundNo) {
        return DecisionRules.contradiction(decision, question, refundNo);
    }

    /** The event that announces a parked event. */
    default Optional<SpecificRecord> parked(Parked event) {
        return Optional.empty();
    }

    /** The event that announces a new work order. */
    default Optional<SpecificRecord> opened(Question question) {
        return Optional.empty();
    }

    /** As {@link #opened(Question)}, for catalogs whose event can carry a subject. */
    default Optional<SpecificRecord> opened(Question question, @Nullable Subject subject) {
        return opened(question);
    }

    /** The event that announces a decision that was carried out. */
    default Optional<SpecificRecord> resolved(Answer answer) {
        return Optional.empty();
    }

    /** The command to carry out a decision. */
    default Optional<SpecificRecord> command(Answer answer) {
        return Optional.empty();
    }

    /** If this event reports that a command was refused, the members that the HTTP problem gets for it. Empty otherwise. */
    default Map<String, String> refusal(SpecificRecord outcome) {
        return Map.of();
    }
}
