package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.AssignmentStore.OtherMoney;
import dev.paysaga.account.settlement.CandidateStore.Candidate;
import dev.paysaga.account.settlement.CandidateStore.OpenDebt;
import dev.paysaga.account.settlement.LineStore.LineView;
import dev.paysaga.account.settlement.domain.Assignment;
import dev.paysaga.account.settlement.domain.Invoice;
import dev.paysaga.account.settlement.domain.StatementLine;
import dev.paysaga.account.shared.Scopes;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.ops.OpsProperties;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What an operator needs to decide about one statement line. These POSTs can be repeated safely and take no Idempotency-Key. */
@RestController
@RequestMapping("/v1/statement-lines/{lineId}")
class LineApi {

    private static final int MAX_CANDIDATES = 20;

    private final CandidateStore candidates;
    private final NamedInvoices invoices;
    private final AssignmentStore assignments;
    private final LineMatching matching;
    private final LineStore lines;
    private final OpsProperties ops;

    LineApi(
            CandidateStore candidates,
            NamedInvoices invoices,
            AssignmentStore assignments,
            LineMatching matching,
            LineStore lines,
            OpsProperties ops) {
        this.candidates = candidates;
        this.invoices = invoices;
        this.assignments = assignments;
        this.matching = matching;
        this.lines = lines;
        this.ops = ops;
    }

    /**
     * @param matched those that the line already confirms
     * @param otherMoney what operators have ruled out; the other lists omit it
     */
    record Candidates(
            List<Candidate> transfers,
            List<Candidate> matched,
            List<OpenDebt> debts,
            List<Invoice> invoices,
            List<OtherMoney> otherMoney) {}

    record NewOtherMoney(
            @Nullable List<@Nullable UUID> ids, @Nullable String note) {}

    @GetMapping("/candidates")
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation(
            "Lists up to 20 open transfers, debts and invoices that a line names or has the amount of; with account, that account's of any amount")
    Candidates candidates(@PathVariable UUID lineId, @RequestParam @Nullable String account) {
        Assignment line = find(lineId);
        List<OtherMoney> ruledOut = assignments.otherMoney(lineId);
        Set<UUID> others = ruledOut.stream().map(OtherMoney::id).collect(Collectors.toSet());
        Predicate<Candidate> named = transfer -> Stream.of(transfer.reference(), transfer.orderName())
                .filter(Objects::nonNull)
                .anyMatch(line.line()::names);
        Predicate<Candidate> equal = transfer -> transfer.amount() == line.amount();
        Predicate<String> chosen = key -> account == null || key.equals(Names.normalized(account));
        return new Candidates(
                candidates.open(line).stream()
                        .filter(transfer ->
                                line.isMatchable() && Long.signum(transfer.amount()) == Long.signum(line.amount()))
                        .filter(transfer -> !others.contains(transfer.transferId()) && chosen.test(transfer.account()))
                        .filter(transfer -> account != null || equal.or(named).test(transfer))
                        .sorted(Comparator.comparing(named.negate()::test).thenComparing(equal.negate()::test))
                        .limit(MAX_CANDIDATES)
                        .toList(),
                candidates.matched(line, MAX_CANDIDATES),
                candidates.debts(line).stream()
                        .filter(debt -> line.isMatchable() && (account != null || debt.amount() == line.amount()))
                        .filter(debt -> !others.contains(debt.workOrderId()) && chosen.test(debt.account()))
                        .limit(MAX_CANDIDATES)
                        .toList(),
                invoices.in(line.line(), line.amount(), chosen).stream()
                        .filter(invoice -> line.amount() > 0 && !others.contains(invoice.orderId()))
                        .sorted(Comparator.comparing(invoice -> invoice.amount() != line.amount()))
                        .limit(MAX_CANDIDATES)
                        .toList(),
                ruledOut);
    }

    @PostMapping("/other-money")
    @PreAuthorize(Scopes.OPS)
    @ApiOperation(
            value =
                    "Records that a line is not the money of these transfers, debts or orders, so that it can be assigned to their account",
            idempotencyKey = false)
    Candidates ruleOut(@PathVariable UUID lineId, @RequestBody NewOtherMoney requested, Caller caller) {
        ops.requireMoneyScope(caller);
        var fields = new SourceFields();
        List<UUID> ids = MatchApi.NewMatch.ids("ids", requested.ids(), fields);
        String note = fields.note(requested.note());
        fields.require(!ids.isEmpty(), "ids", "must have an id");
        fields.check();
        assignments.addOtherMoney(find(lineId).line().lineId(), ids, caller.subject(), note);
        return candidates(lineId, null);
    }

    @PostMapping("/suspension")
    @PreAuthorize(Scopes.OPS)
    @ApiOperation(
            value = "Ends an open line's grace period: it is matched or gets its work order at once",
            idempotencyKey = false,
            problems = {"409 awaits-matching", "409 awaits-provider"})
    LineView suspend(@PathVariable UUID lineId, Caller caller) {
        ops.requireMoneyScope(caller);
        if (view(lineId).status() == StatementLine.Status.NEW) {
            throw awaitsMatching();
        }
        try {
            matching.decideNow(lineId);
        } catch (OptimisticLockingFailureException operatorWasFirst) {
            throw awaitsMatching();
        }
        LineView line = view(lineId);
        if (line.status() == StatementLine.Status.OPEN) {
            throw Problem.of(
                    HttpStatus.CONFLICT,
                    "awaits-provider",
                    "The line may belong to a payment that is pending at the provider, or that Paysaga is still asking about. Try again in a minute.");
        }
        return line;
    }

    private static Problem awaitsMatching() {
        return Problem.of(
                HttpStatus.CONFLICT, "awaits-matching", "The line awaits automatic matching. Try again shortly.");
    }

    private LineView view(UUID lineId) {
        return lines.view(lineId).orElseThrow(() -> Problem.notFound("Statement line " + lineId));
    }

    private Assignment find(UUID lineId) {
        return assignments.of(lineId).orElseThrow(() -> Problem.notFound("Statement line " + lineId));
    }
}
