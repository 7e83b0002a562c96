package dev.paysaga.events;

import dev.paysaga.wire.Operations;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** The events for parked events and work orders, the same for all services. */
final class PaymentOperations implements Operations {

    static final Operations INSTANCE = new PaymentOperations();

    private static final String POST_TO_SUSPENSE = "POST_TO_SUSPENSE";

    /** The merchant of an event without one: the schemas require a text that is not empty. */
    private static final String UNKNOWN = "unknown";

    private PaymentOperations() {}

    /**
     * A decision about debts chooses its refund, which the resolved work order then has. A decision about other refunds must not pass as
     * a repetition of that one.
     */
    @Override
    public Optional<String> contradiction(Decision decision, Question question, @Nullable String refundNo) {
        String chosen = decision.refundNo();
        boolean unclear = question.kind().equals(WorkOrderKind.REFUND_UNCLEAR.name());
        if (!unclear && !question.kind().equals(WorkOrderKind.REFUND_OWED.name())) {
            return Operations.super.contradiction(decision, question, refundNo);
        }
        if (refundNo != null && !refundNo.equals(chosen) && !(unclear && chosen == null)) {
            return Optional.of("it was decided for refund " + refundNo + ". Read the order's open work order");
        }
        if (decision.amount() instanceof Long amount && (!unclear || amount < 1)) {
            return Optional.of(unclear ? "the amount must be at least 1" : "it takes no amount, only a refundNo");
        }
        return Optional.empty();
    }

    @Override
    public Optional<SpecificRecord> parked(Parked event) {
        return Optional.of(new EventParked(
                event.id(),
                event.consumer(),
                event.topic(),
                event.key(),
                event.partition(),
                event.offset(),
                event.reason()));
    }

    @Override
    public Optional<SpecificRecord> opened(Question question) {
        return opened(question, null);
    }

    @Override
    public Optional<SpecificRecord> opened(Question question, @Nullable Subject subject) {
        return Optional.of(new WorkOrderOpened(
                question.id(),
                question.aggregateId(),
                merchant(question.merchantId()),
                question.kind(),
                question.currency(),
                question.amount(),
                question.detail(),
                subject == null
                        ? null
                        : new WorkOrderSubject(
                                subject.orderId(),
                                subject.outTradeNo(),
                                subject.currency(),
                                subject.amount(),
                                subject.cause(),
                                subject.reference())));
    }

    @Override
    public Optional<SpecificRecord> resolved(Answer answer) {
        return Optional.of(new WorkOrderResolved(
                answer.workOrderId(),
                answer.aggregateId(),
                merchant(answer.merchantId()),
                answer.action(),
                answer.actor()));
    }

    @Override
    public Optional<SpecificRecord> command(Answer answer) {
        return Optional.of(answer.action().equals(POST_TO_SUSPENSE) ? posting(answer) : resolution(answer));
    }

    @Override
    public Map<String, String> refusal(SpecificRecord outcome) {
        return outcome instanceof WorkOrderOpened opened && opened.getRefusal() instanceof String code
                ? Map.of("refusal", code, "refusalDetail", Objects.requireNonNullElse(opened.getRefusalDetail(), code))
                : Map.of();
    }

    private static ResolveWorkOrder resolution(Answer answer) {
        return new ResolveWorkOrder(
                answer.workOrderId(),
                answer.aggregateId(),
                merchant(answer.merchantId()),
                answer.action(),
                answer.refundNo(),
                answer.amount(),
                answer.actor(),
                answer.note(),
                answer.where().account());
    }

    /** @throws IllegalArgumentException without a currency or an amount */
    private static PostToSuspense posting(Answer answer) {
        String currency = answer.where().currency();
        Long amount = answer.amount();
        if (currency == null || amount == null) {
            throw new IllegalArgumentException("a posting needs a currency and an amount: " + answer);
        }
        String account = answer.where().account();
        return new PostToSuspense(
                answer.workOrderId(),
                answer.aggregateId(),
                account == null ? merchant(answer.merchantId()) : owner(account),
                account,
                answer.where().side(),
                currency,
                amount,
                answer.actor(),
                answer.note());
    }

    /** The first slash ends the merchant's id. An account's name may contain more. */
    private static String owner(String account) {
        int slash = account.indexOf('/');
        return slash < 1 ? UNKNOWN : account.substring(0, slash);
    }

    private static String merchant(@Nullable String known) {
        return Objects.requireNonNullElse(known, UNKNOWN);
    }
}
