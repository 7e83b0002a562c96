package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.clients.Returns.Attempt;
import dev.paysaga.chaos.clients.Returns.Sender;
import dev.paysaga.sandbox.Books;
import dev.paysaga.wire.Operations.Decision.Action;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/** Counts the cases of failed card refunds, so that a clean report shows which of them have happened. */
record RefundCounts(List<PayerAudit> payers) {

    void addTo(Map<String, Long> counts) {
        counts.put(
                "card refunds that failed at the provider",
                count(history -> history.made().stream().filter(Books.Refund::failed)));
        addRetries("by the shop with replaces", Sender.SHOP_WITH_REPLACES, counts);
        addRetries("by the shop without replaces", Sender.SHOP_WITHOUT_REPLACES, counts);
        addRetries("by an operator", Sender.OPERATOR, counts);
        counts.put(
                "  retries in the dashboard",
                attempts((history, attempt) ->
                        attempt.retry() && attempt.sender() == Sender.DASHBOARD && history.hasArrived(attempt)));
        counts.put("  second items of equal price", secondItems(true));
        counts.put("  second items of another price", secondItems(false));
        counts.put(
                "  second items stopped",
                attempts((history, attempt) -> isSecondItem(history, attempt) && history.wasStopped(attempt)));
        counts.put("  questions answered with RETRY", answers(Action.RETRY));
        counts.put("  questions answered with RETURN", answers(Action.RETURN));
        counts.put("  debts paid elsewhere", decisions(Action.PAY_OUT));
        counts.put("  debts written off", decisions(Action.WRITE_OFF));
        counts.put(
                "  payers with an excess",
                payers.stream().filter(PayerAudit::hasExcess).count());
    }

    private void addRetries(String who, Sender sender, Map<String, Long> counts) {
        BiPredicate<RefundHistory, Attempt> retry = (history, attempt) -> attempt.retry() && attempt.sender() == sender;
        counts.put("  retries " + who, attempts(retry));
        counts.put("    paid, " + who, attempts(retry.and((history, attempt) -> history.paid(attempt) > 0)));
        counts.put("    stopped, " + who, attempts(retry.and(RefundHistory::wasStopped)));
    }

    private long secondItems(boolean equalPrice) {
        return attempts((history, attempt) -> isSecondItem(history, attempt)
                && (attempt.amount() == first(history).amount()) == equalPrice);
    }

    private static boolean isSecondItem(RefundHistory history, Attempt attempt) {
        return !attempt.retry() && !attempt.item().equals(first(history).item()) && history.hasFailed(first(history));
    }

    private static Attempt first(RefundHistory history) {
        return history.returns().attempts().getFirst();
    }

    private long answers(Action action) {
        return count(
                history -> history.questions().filter(question -> action.name().equals(question.action())));
    }

    private long decisions(Action action) {
        return count(history -> history.returns().decisions().stream()
                .filter(decision -> decision.action() == action
                        && !history.settled(decision).isEmpty()));
    }

    private long attempts(BiPredicate<RefundHistory, Attempt> condition) {
        return count(
                history -> history.returns().attempts().stream().filter(attempt -> condition.test(history, attempt)));
    }

    private long count(Function<RefundHistory, Stream<?>> cases) {
        return CardAudit.sum(payers, payer -> cases.apply(payer.history()).count());
    }
}
