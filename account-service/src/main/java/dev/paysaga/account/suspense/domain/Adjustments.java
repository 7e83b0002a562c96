package dev.paysaga.account.suspense.domain;

import static dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind.DIFFERENCE_NOT_POSTED;
import static dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind.DIFFERENCE_SUSPENDED;
import static dev.paysaga.account.suspense.domain.ResolutionAction.PAY_OUT;
import static dev.paysaga.account.suspense.domain.ResolutionAction.POST_TO_SUSPENSE;
import static dev.paysaga.account.suspense.domain.ResolutionAction.RETURN;
import static dev.paysaga.account.suspense.domain.ResolutionAction.WRITE_OFF;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.AdjustableAccount;
import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Resolution;
import dev.paysaga.events.Amounts;
import dev.paysaga.events.PostToSuspense;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.saga.ImpossibleTransition;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Decides about differences that an operator posts to suspense.
 *
 * <pre>
 *                  PostToSuspense (1)                           ResolveWorkOrder (2)
 * new              SUSPENDED: ADJUSTMENT, WorkOrderOpened       belongs to another service
 *                  or NOT_POSTED: WorkOrderOpened  (3)
 * SUSPENDED        WorkOrderOpened                              RETURN, PAY_OUT: RETURNED, PAID_OUT, WorkOrderResolved
 *                                                               or WorkOrderOpened, if still refused
 * RETURNED,        WorkOrderResolved                            WorkOrderResolved
 * PAID_OUT
 * NOT_POSTED       WorkOrderOpened, no posting  (4)             WRITE_OFF: WRITTEN_OFF, WorkOrderResolved
 * WRITTEN_OFF      WorkOrderResolved, no posting                WorkOrderResolved
 * </pre>
 *
 * <p>(1) Posted once for each work order that the operator resolves with it, also after the inbox has been purged: all ids
 * derive from that work order. The same work order with another amount is impossible: the command is parked.
 *
 * <p>(2) RETURN moves the money back to the account it came from. PAY_OUT moves it to the named account, or outside the ledger
 * if none is named; money that is missing in suspense comes from there. Any other action or a wrong amount is impossible: a
 * command is parked, an HTTP request gets a problem.
 *
 * <p>(3) The reason is the first that applies: INVALID_AMOUNT, UNKNOWN_ACCOUNT, CURRENCY_MISMATCH; when money is taken from an
 * account: INSUFFICIENT_FUNDS, not counting held money; when money is added: ACCOUNT_BLOCKED, ACCOUNT_CLOSED, BALANCE_LIMIT.
 * There is no automatic retry: a work order tells the operator.
 *
 * <p>(4) The operator can resolve that work order with POST_TO_SUSPENSE. The command then names it, and counts as new.
 *
 * <p>A suspended statement line takes only PAY_OUT. Of the ledger's own accounts, CLEARING and TRANSIT can be adjusted, and FEES
 * can be named in a PAY_OUT.
 */
public final class Adjustments {

    /**
     * The work orders of this service that a PostToSuspense concerns.
     *
     * @param named the work order that the command names; null if it belongs to the console
     * @param suspended the work order about the posted difference; null if it was not posted
     * @param refused the work order about the refusal; null if it was not refused
     */
    public record RelatedWorkOrders(
            @Nullable AccountWorkOrder named,
            @Nullable AccountWorkOrder suspended,
            @Nullable AccountWorkOrder refused) {

        /** Those of a command that is handled for the first time. */
        public static final RelatedWorkOrders NONE = new RelatedWorkOrders(null, null, null);
    }

    /** The id of the work order about the difference that is posted because of this work order. */
    public static UUID suspendedId(UUID workOrder) {
        return AccountWorkOrder.idOf(DIFFERENCE_SUSPENDED, workOrder);
    }

    /** The id of the work order about the refusal to post because of this work order. */
    public static UUID refusedId(UUID workOrder) {
        return AccountWorkOrder.idOf(DIFFERENCE_NOT_POSTED, workOrder);
    }

    /**
     * Posts a difference to suspense.
     *
     * @param account the account to adjust; null if it does not exist
     */
    public static AdjustmentDecision on(
            PostToSuspense command, RelatedWorkOrders related, @Nullable AdjustableAccount account) {
        AccountWorkOrder named = related.named();
        if (related.suspended() != null) {
            return repeatAnswer(command, related.suspended());
        }
        if (related.refused() != null) {
            return repeatAnswer(related.refused());
        }
        if (named != null && named.kind() != DIFFERENCE_NOT_POSTED) {
            throw new ImpossibleTransition(named.kind() + " " + named.id(), command);
        }
        if (named != null && !named.isOpen()) {
            return repeatAnswer(named);
        }
        String refusal = refusal(command, account);
        if (account != null && refusal == null) {
            return post(command, named, account);
        }
        String outcome = describe(command) + ", which is refused: " + refusal + ".";
        String code = Objects.requireNonNull(refusal);
        if (named != null) {
            return AdjustmentDecision.refused(named, code, outcome);
        }
        var opened = AccountWorkOrder.differenceNotPosted(
                command,
                outcome + " Nothing was moved. POST_TO_SUSPENSE tries again, also with another account"
                        + " or amount; WRITE_OFF does without it.");

        return new AdjustmentDecision(null, List.of(), List.of(opened), List.of(opened.refusedEvent(code, outcome)));
    }

    /**
     * Resolves a work order about a difference.
     *
     * @param origin the account that was adjusted; null if none was, or the work order is resolved
     * @param other the account that the command names; null if it names none, or the account does not exist
     */
    public static AdjustmentDecision resolve(
            ResolveWorkOrder command,
            AccountWorkOrder workOrder,
            @Nullable AdjustableAccount origin,
            @Nullable AdjustableAccount other) {
        check(command, workOrder);
        if (!workOrder.isOpen()) {
            return AdjustmentDecision.of(workOrder.resolvedEvent());
        }
        ResolutionAction action = ResolutionAction.of(command.getAction());
        if (workOrder.kind() == DIFFERENCE_SUSPENDED && action == RETURN) {
            return settle(command, workOrder, Transfer.Kind.RETURN, origin);
        }
        if (workOrder.suspended() != 0 && action == PAY_OUT) {
            return command.getAccount() == null
                    ? settleOutside(command, workOrder)
                    : settle(
                            command,
                            workOrder,
                            Transfer.Kind.PAY_OUT,
                            isOwnExcept(other, AccountRole.FEES) ? null : other);
        }
        if (workOrder.kind() == DIFFERENCE_NOT_POSTED && action == WRITE_OFF) {
            return close(command, workOrder, null, List.of());
        }
        throw new ImpossibleTransition(workOrder.kind() + " " + workOrder.id(), command);
    }

    /**
     * Refuses to pay a statement line to an account that has probably received the same money already.
     *
     * @param decided the result of {@link #resolve}
     * @param objection says why an account may have it
     */
    public static AdjustmentDecision unlessPaidTwice(
            AdjustmentDecision decided, AccountWorkOrder workOrder, Function<String, Optional<String>> objection) {
        AdjustableAccount payee = decided.adjusted();
        if (workOrder.kind() != AccountWorkOrder.Kind.LINE_SUSPENDED || payee == null) {
            return decided;
        }
        return objection
                .apply(payee.key())
                .map(why -> AdjustmentDecision.refused(
                        workOrder,
                        Reasons.MAY_POST_TWICE,
                        "PAY_OUT with account " + payee.key() + " was refused, because it could post the money twice: "
                                + why))
                .orElse(decided);
    }

    // ---- posting ----

    /** @throws ImpossibleTransition if something else was posted because of the same work order */
    private static AdjustmentDecision repeatAnswer(PostToSuspense command, AccountWorkOrder suspended) {
        boolean same = command.getAmount() == suspended.suspended()
                && command.getCurrency().equals(suspended.currency())
                && command.getOrderId().equals(suspended.orderId());
        if (!same) {
            throw new ImpossibleTransition("the posting for work order " + command.getWorkOrderId(), command);
        }
        return repeatAnswer(suspended);
    }

    private static AdjustmentDecision repeatAnswer(AccountWorkOrder workOrder) {
        return AdjustmentDecision.of(workOrder.isOpen() ? workOrder.openedEvent() : workOrder.resolvedEvent());
    }

    private static @Nullable String refusal(PostToSuspense command, @Nullable AdjustableAccount account) {
        long amount = command.getAmount();
        if (amount == 0 || amount == Long.MIN_VALUE) {
            return Reasons.INVALID_AMOUNT;
        }
        return account == null || isOwnExcept(account, AccountRole.CLEARING, AccountRole.TRANSIT)
                ? Reasons.UNKNOWN_ACCOUNT
                : refusal(account, command.getCurrency(), -amount);
    }

    private static boolean isOwnExcept(@Nullable AdjustableAccount account, AccountRole... allowed) {
        return account != null
                && account.account().merchantId().equals(Account.SYSTEM)
                && Stream.of(allowed).noneMatch(role -> role == AccountRole.of(account.key()));
    }

    private static @Nullable String refusal(AdjustableAccount account, String currency, long change) {
        return account.account().currency().equals(currency) ? account.refusal(change) : Reasons.CURRENCY_MISMATCH;
    }

    private static AdjustmentDecision post(
            PostToSuspense command, @Nullable AccountWorkOrder named, AdjustableAccount account) {
        var suspended = AccountWorkOrder.differenceSuspended(
                command,
                account.account().merchantId(),
                describe(command)
                        + (command.getAmount() > 0
                                ? ". It is in suspense. RETURN gives it back to the account, PAY_OUT to another one"
                                : ". It came out of suspense. RETURN takes it back from the account, PAY_OUT from another"
                                        + " one")
                        + ", or outside the ledger if none is named.");
        var workOrders = new ArrayList<>(List.of(suspended));
        var events = new ArrayList<SpecificRecord>(List.of(suspended.openedEvent()));
        if (named != null) {
            AccountWorkOrder resolved =
                    named.resolved(new Resolution(POST_TO_SUSPENSE.name(), command.getActor(), command.getNote()));
            workOrders.add(resolved);
            events.add(resolved.resolvedEvent());
        }
        return new AdjustmentDecision(
                account.adjustedBy(-command.getAmount()),
                List.of(suspended.transfer(Transfer.Kind.ADJUSTMENT, account.key(), command.getAmount())),
                workOrders,
                events);
    }

    private static String describe(PostToSuspense command) {
        String account =
                command.getAccount() == null ? "the order's " + command.getSide() : "account " + command.getAccount();
        String amount = Amounts.format(BigInteger.valueOf(command.getAmount()).abs(), command.getCurrency());
        return command.getActor() + " decided by work order " + command.getWorkOrderId() + " that " + account
                + (command.getAmount() < 0 ? " lacks " + amount : " has " + amount + " too much");
    }

    // ---- resolving ----

    private static void check(ResolveWorkOrder command, AccountWorkOrder workOrder) {
        boolean sameAmount = command.getAmount() == null || command.getAmount() == workOrder.suspended();
        boolean same = workOrder.orderId().equals(command.getOrderId())
                && workOrder.merchantId().equals(command.getMerchantId())
                && command.getRefundNo() == null;
        boolean unusedAccount =
                command.getAccount() != null && !command.getAction().equals(PAY_OUT.name());
        if (!same || !sameAmount || unusedAccount) {
            throw new ImpossibleTransition(workOrder.kind() + " " + workOrder.id(), command);
        }
    }

    private static AdjustmentDecision settle(
            ResolveWorkOrder command,
            AccountWorkOrder workOrder,
            Transfer.Kind kind,
            @Nullable AdjustableAccount account) {
        long change = workOrder.suspended();
        String refusal = account == null
                ? Reasons.UNKNOWN_ACCOUNT
                : refusal(account, Objects.requireNonNull(workOrder.currency()), change);
        if (account == null || refusal != null) {
            String name = account == null ? String.valueOf(command.getAccount()) : account.key();
            return AdjustmentDecision.refused(
                    workOrder,
                    Objects.requireNonNull(refusal),
                    kind + " with account " + name + " was refused: " + refusal + ".");
        }
        return close(
                command,
                workOrder,
                account.adjustedBy(change),
                List.of(workOrder.transfer(kind, account.key(), Math.negateExact(change))));
    }

    private static AdjustmentDecision settleOutside(ResolveWorkOrder command, AccountWorkOrder workOrder) {
        String external = Account.external(Objects.requireNonNull(workOrder.currency()));
        return close(
                command,
                workOrder,
                null,
                List.of(workOrder.transfer(Transfer.Kind.PAY_OUT, external, Math.negateExact(workOrder.suspended()))));
    }

    private static AdjustmentDecision close(
            ResolveWorkOrder command,
            AccountWorkOrder workOrder,
            @Nullable AdjustableAccount adjusted,
            List<Transfer> transfers) {
        AccountWorkOrder resolved = workOrder.resolvedBy(command);
        String paidTo = transfers.stream()
                .filter(transfer -> transfer.kind() == Transfer.Kind.PAY_OUT)
                .map(transfer -> workOrder.suspended() > 0 ? transfer.creditAccount() : transfer.debitAccount())
                .findFirst()
                .orElse(null);
        return new AdjustmentDecision(adjusted, transfers, List.of(resolved), List.of(resolved.resolvedEvent(paidTo)));
    }

    private Adjustments() {}
}
