package dev.paysaga.saga.ops;

import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.approval.ApprovableRequest;
import dev.paysaga.saga.approval.Proposal;
import dev.paysaga.saga.approval.Proposal.Status;
import dev.paysaga.saga.approval.Proposals;
import dev.paysaga.saga.approval.Stake;
import dev.paysaga.saga.approval.WorkOrderStakes;
import dev.paysaga.saga.ops.AccessRevocation.Credential;
import dev.paysaga.saga.web.Problem;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrder.Resolution;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.wire.Operations.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionOperations;

/** Stores decisions above the approval limits as proposals, and executes a proposal when a second person approves it. */
final class ApprovalService {

    private final Allowances allowances;
    private final Proposals proposals;
    private final WorkOrderService service;
    private final List<? extends ApprovableRequest<?>> requests;
    private final WorkOrderStakes stakes;
    private final WorkOrderAnnouncer announcer;
    private final TransactionOperations transaction;

    ApprovalService(
            Allowances allowances,
            Proposals proposals,
            WorkOrderService service,
            List<? extends ApprovableRequest<?>> requests,
            WorkOrderStakes stakes,
            WorkOrderAnnouncer announcer,
            TransactionOperations transaction) {
        this.allowances = allowances;
        this.proposals = proposals;
        this.service = service;
        this.requests = requests;
        this.stakes = stakes;
        this.announcer = announcer;
        this.transaction = transaction;
    }

    /** @return the work order; it is open if the decision was only proposed */
    WorkOrder resolveOrPropose(UUID id, Decision decision, String actor) {
        return transaction.execute(status -> {
            WorkOrder order = service.find(id);
            if (allowances.areLimited() && stake(order, decision) != null) {
                proposals.lock(id);
                order = service.find(id);
            }
            Stake stake = stake(order, decision);
            if (!order.isOpen() || stake == null || allowances.tryUse(id, actor, stake)) {
                return service.resolve(id, decision, actor);
            }
            service.requireSameSubject(order, decision);
            proposals.propose(id, decision, stake, actor);
            return order;
        });
    }

    /** Executes the proposal in the proposer's name, once. If that fails, it stays pending. */
    WorkOrder approve(UUID id, UUID proposalId, String reviewer, @Nullable String note) {
        return transaction.execute(status -> {
            Proposal proposal = lock(id, proposalId);
            if (proposal.proposer().equals(reviewer)) {
                throw Problem.of(
                        HttpStatus.FORBIDDEN,
                        "own-proposal",
                        "You proposed this decision. Another person must approve it.");
            }
            if (proposal.status() != Status.APPROVED) {
                WorkOrder order = requirePending(proposal);
                proposals.review(proposal, Status.APPROVED, reviewer, note);
                execute(order, proposal, reviewer);
            }
            return service.find(id);
        });
    }

    /** A work order that was opened only for the proposal closes with it. */
    WorkOrder reject(UUID id, UUID proposalId, String reviewer, @Nullable String note) {
        return transaction.execute(status -> {
            Proposal proposal = lock(id, proposalId);
            if (proposal.status() != Status.REJECTED) {
                WorkOrder order = requirePending(proposal);
                proposals.review(proposal, Status.REJECTED, reviewer, note);
                if (requestKind(order).isPresent()) {
                    announcer.close(order, new Resolution("REJECT", reviewer, note), "Rejected");
                }
            }
            return service.find(id);
        });
    }

    /** Rejects the pending proposals of these subjects, in the caller's transaction. */
    List<Credential> rejectAllOf(List<String> subjects, String reviewer) {
        var rejected = new ArrayList<Credential>();
        for (Proposal found : proposals.pendingOf(subjects)) {
            UUID id = found.workOrderId();
            if (lock(id, found.id()).status() == Status.PENDING
                    && service.find(id).isOpen()) {
                WorkOrder order = reject(id, found.id(), reviewer, found.proposer() + " was removed or demoted.");
                rejected.add(new Credential(
                        "proposal:" + id, AccessRevocation.Outcome.REVOKED, "Rejected. " + order.detail(), null));
            }
        }
        return rejected;
    }

    /** Whether the decision has a stake, or ends a proposal. */
    boolean concernsMoney(WorkOrder order, Decision decision) {
        return requestKind(order).isPresent()
                || stake(order, decision) != null
                || proposals.latest(List.of(order.id())).values().stream()
                        .anyMatch(proposal -> proposal.status() == Status.PENDING);
    }

    /** Null if the proposal is an {@link ApprovableRequest}, which the work order's detail describes. */
    @Nullable
    Decision decision(WorkOrder order, Proposal proposal) {
        return requestKind(order).isPresent() ? null : Proposals.request(proposal, Decision.class);
    }

    /** Why a pending proposal can only be rejected; null if it can be approved. */
    @Nullable
    String voidReason(WorkOrder order, Proposal proposal) {
        if (requestKind(order).orElse(null) instanceof ApprovableRequest<?> kind) {
            return voidReason(kind, proposal);
        }
        return proposal.stake().equals(stake(order, Proposals.request(proposal, Decision.class)))
                ? null
                : "The amount of the work order has changed since this proposal.";
    }

    private static <T> @Nullable String voidReason(ApprovableRequest<T> kind, Proposal proposal) {
        return kind.voidReason(Proposals.request(proposal, kind.type()));
    }

    private void execute(WorkOrder order, Proposal proposal, String reviewer) {
        Optional<ApprovableRequest<?>> kind = requestKind(order);
        if (kind.isPresent()) {
            if (!announcer.close(order, new Resolution("APPROVE", reviewer, null), "Approved")) {
                throw voided(proposal, "its work order is resolved");
            }
            execute(kind.get(), proposal);
            return;
        }
        Decision decision = Proposals.request(proposal, Decision.class);
        if (!proposal.stake().equals(stake(order, decision))) {
            throw voided(proposal, "the amount of its work order has changed");
        }
        service.resolve(order.id(), decision, proposal.proposer());
    }

    private static <T> void execute(ApprovableRequest<T> kind, Proposal proposal) {
        kind.execute(Proposals.request(proposal, kind.type()), proposal.proposer());
    }

    private Optional<ApprovableRequest<?>> requestKind(WorkOrder order) {
        for (ApprovableRequest<?> kind : requests) {
            if (kind.workOrderKind().equals(order.kind())) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    /** The work order's, or else the service's, or else the one that the decision names. */
    private @Nullable Stake stake(WorkOrder order, Decision decision) {
        if (order.currency() != null && order.amount() != null) {
            return new Stake(order.currency(), order.amount());
        }
        if (stakes.of(order, String.valueOf(decision.action())) instanceof Stake known) {
            return known;
        }
        return decision.currency() == null || decision.amount() == null
                ? null
                : new Stake(decision.currency(), decision.amount());
    }

    private Proposal lock(UUID id, UUID proposalId) {
        return proposals
                .lock(id, proposalId)
                .orElseThrow(() -> Problem.notFound("Proposal " + proposalId + " of work order " + id));
    }

    private WorkOrder requirePending(Proposal proposal) {
        if (proposal.status() != Status.PENDING) {
            throw voided(proposal, "it was " + proposal.status().name().toLowerCase(Locale.ROOT));
        }
        WorkOrder order = service.find(proposal.workOrderId());
        if (!order.isOpen()) {
            throw voided(proposal, "its work order is resolved");
        }
        return order;
    }

    private static Problem voided(Proposal proposal, String why) {
        return Problem.of(
                        HttpStatus.CONFLICT,
                        "proposal-void",
                        "Proposal " + proposal.id() + " is no longer pending: " + why + ".")
                .with("workOrderId", proposal.workOrderId());
    }
}
