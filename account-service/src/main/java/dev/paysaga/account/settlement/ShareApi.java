package dev.paysaga.account.settlement;

import dev.paysaga.account.invoices.ShareStore;
import dev.paysaga.account.invoices.domain.Shares;
import dev.paysaga.account.ledger.AccountStore;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.settlement.LineStore.LineView;
import dev.paysaga.account.settlement.domain.Assignment;
import dev.paysaga.account.settlement.domain.Invoice;
import dev.paysaga.account.settlement.domain.StatementLine;
import dev.paysaga.account.settlement.domain.SuggestedShares;
import dev.paysaga.account.shared.Scopes;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.ops.OpsProperties;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** What a statement line pays of each invoice. */
@RestController
@RequestMapping("/v1/statement-lines/{lineId}/shares")
class ShareApi {

    private final ShareService service;
    private final ShareStore store;
    private final AssignmentStore assignments;
    private final NamedInvoices invoices;
    private final LineStore lines;
    private final AccountStore accounts;
    private final OpsProperties ops;

    ShareApi(
            ShareService service,
            ShareStore store,
            AssignmentStore assignments,
            NamedInvoices invoices,
            LineStore lines,
            AccountStore accounts,
            OpsProperties ops) {
        this.service = service;
        this.store = store;
        this.assignments = assignments;
        this.invoices = invoices;
        this.lines = lines;
        this.accounts = accounts;
        this.ops = ops;
    }

    record NewShare(@Nullable String reference, @Nullable Long amount) {}

    record NewShares(@Nullable String account, @Nullable List<@Nullable NewShare> shares) {}

    record ShareView(String reference, long amount) {}

    /** @param basis null for a suggestion */
    record SharesView(@Nullable String account, Shares.@Nullable Basis basis, List<ShareView> shares) {

        static SharesView of(@Nullable String account, Shares.@Nullable Basis basis, Map<String, Long> amounts) {
            return new SharesView(
                    account,
                    basis,
                    amounts.entrySet().stream()
                            .map(share -> new ShareView(share.getKey(), share.getValue()))
                            .toList());
        }
    }

    @GetMapping
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation("Shows what a line pays of each reference; without a basis, they are suggested from its text")
    SharesView get(@PathVariable UUID lineId) {
        LineView line = find(lineId);
        return Optional.ofNullable(line.workOrderId())
                .flatMap(id -> store.find(lineId, id))
                .filter(stored -> stored.line().assignedAt() != null || line.status() == StatementLine.Status.SUSPENDED)
                .map(stored -> SharesView.of(
                        stored.line().account(),
                        stored.shares().basis(),
                        stored.shares().amounts()))
                .or(() -> assignments
                        .of(lineId)
                        .filter(open -> open.amount() != 0)
                        .flatMap(this::suggestion))
                .orElse(new SharesView(null, null, List.of()));
    }

    private Optional<SharesView> suggestion(Assignment open) {
        List<Invoice> named = invoices.in(open.line(), open.amount(), any -> true);
        return named.stream().map(Invoice::account).distinct().count() == 1
                ? Optional.of(SharesView.of(
                        named.getFirst().account(), null, new SuggestedShares(named, open.amount()).forForm()))
                : Optional.empty();
    }

    @PostMapping
    @PreAuthorize(Scopes.OPS)
    @ApiOperation(
            value =
                    "States or corrects what a line pays of each reference. It moves no money, and no invoice then refuses the line's assignment",
            idempotencyKey = false,
            problems = "409 line-not-assignable")
    SharesView state(@PathVariable UUID lineId, @RequestBody NewShares requested, Caller caller) {
        ops.requireMoneyScope(caller);
        LineView line = find(lineId);
        var fields = new SourceFields();
        Optional<Account> account = accounts.find(
                        StorableText.of(Names.normalized(Objects.requireNonNullElse(requested.account(), ""))))
                .filter(found -> found.kind() == Account.Kind.MERCHANT
                        && found.currency().equals(line.currency()));
        fields.require(
                account.isPresent(),
                "account",
                "must be a merchant's own account in " + line.currency()
                        + ", as merchant/account, for a line that pays invoices");
        Shares shares = shares(requested.shares(), fields);
        fields.check();
        service.state(
                Optional.ofNullable(line.workOrderId()).orElseThrow(ShareService::notAssignable),
                account.orElseThrow(),
                shares,
                caller.subject());
        return get(lineId);
    }

    private static Shares shares(@Nullable List<@Nullable NewShare> typed, SourceFields fields) {
        if (typed == null || typed.size() > Shares.MOST) {
            throw new InvalidRequest("shares", "must be a list of at most " + Shares.MOST + " shares");
        }
        var amounts = new HashMap<String, Long>();
        for (NewShare share : typed) {
            if (share != null
                    && fields.text("shares.reference", share.reference()) instanceof String reference
                    && share.amount() instanceof Long amount) {
                fields.require(amounts.put(reference, amount) == null, "shares", "must name each reference once");
            } else {
                fields.require(false, "shares", "must each have a reference and an amount");
            }
        }
        return new Shares(Shares.Basis.STATED, amounts);
    }

    private LineView find(UUID lineId) {
        return lines.view(lineId).orElseThrow(() -> Problem.notFound("Statement line " + lineId));
    }
}
