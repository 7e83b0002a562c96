package dev.paysaga.wire;

import dev.paysaga.wire.Operations.Decision;
import dev.paysaga.wire.Operations.Decision.Action;
import dev.paysaga.wire.Operations.InvalidField;
import dev.paysaga.wire.Operations.Question;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The rules for decisions about work orders, for languages that have none of their own. */
final class DecisionRules {

    private DecisionRules() {}

    static List<InvalidField> check(Decision decision) {
        Action action = decision.action();
        if (action == null) {
            return List.of(new InvalidField(
                    "action",
                    Arrays.stream(Action.values())
                            .map(Action::name)
                            .collect(Collectors.joining(", ", "must be one of ", ""))));
        }
        return action == Action.POST_TO_SUSPENSE ? checkPosting(decision) : checkOther(decision, action);
    }

    private static List<InvalidField> checkPosting(Decision decision) {
        var errors = new ArrayList<InvalidField>();
        Long amount = decision.amount();
        if (amount == null || amount == 0 || amount == Long.MIN_VALUE) {
            errors.add(new InvalidField(
                    "amount", "must say what the account holds too much, in minor units, or lacks, if negative"));
        }
        if (decision.currency() == null || !decision.currency().matches("[A-Z]{3}")) {
            errors.add(new InvalidField("currency", "must be the account's ISO 4217 code, such as EUR"));
        }
        if ((decision.account() == null) == (decision.side() == null)) {
            errors.add(new InvalidField("account", "must name the account as merchantId/accountId, unless side does"));
        }
        checkAccount(decision, errors);
        return errors;
    }

    private static List<InvalidField> checkOther(Decision decision, Action action) {
        var errors = new ArrayList<InvalidField>();
        checkAccount(decision, errors);
        if (decision.account() != null && action != Action.PAY_OUT) {
            errors.add(new InvalidField("account", "goes with PAY_OUT and POST_TO_SUSPENSE only"));
        }
        if (decision.side() != null) {
            errors.add(new InvalidField("side", "goes with POST_TO_SUSPENSE only"));
        }
        if (decision.currency() != null) {
            errors.add(new InvalidField("currency", "goes with POST_TO_SUSPENSE only"));
        }
        return errors;
    }

    private static void checkAccount(Decision decision, List<InvalidField> errors) {
        if (decision.account() != null && !decision.account().matches(".+/[^/]+")) {
            errors.add(new InvalidField("account", "must be merchantId/accountId"));
        }
    }

    static Optional<String> contradiction(Decision decision, Question question, @Nullable String refundNo) {
        boolean sameRefund = decision.refundNo() == null || decision.refundNo().equals(refundNo);
        // The amount of a posting is the operator's, and not that of the work order.
        boolean sameAmount = decision.amount() == null
                || decision.action() == Action.POST_TO_SUSPENSE
                || decision.amount().equals(question.amount());
        if (sameRefund && sameAmount) {
            return Optional.empty();
        }
        return Optional.of("it is about " + (refundNo == null ? "no refund" : "refund " + refundNo) + " and "
                + (question.amount() == null
                        ? "no money"
                        : question.amount() + " minor units of " + question.currency()));
    }
}
