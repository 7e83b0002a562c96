package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.shared.Scopes;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.ops.OpsProperties;
import dev.paysaga.saga.web.Caller;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The bank and provider accounts whose statements are imported. These POSTs can be repeated safely and take no Idempotency-Key. */
@RestController
@RequestMapping("/v1/statement-sources")
class SourceApi {

    private final SourceService sources;
    private final UnrelatedTextApprovals approvals;
    private final OpsProperties ops;

    SourceApi(SourceService sources, UnrelatedTextApprovals approvals, OpsProperties ops) {
        this.sources = sources;
        this.approvals = approvals;
        this.ops = ops;
    }

    record Sources(List<Source> sources) {}

    @PostMapping
    @PreAuthorize(Scopes.OPS)
    @ApiOperation(
            value =
                    "Creates a statement source and posts its opening balance; 202 if that or its unrelatedTexts need an approval",
            successStatus = {201, 202},
            idempotencyKey = false,
            optional = {
                "accountNumbers",
                "zone",
                "openingBalance",
                "mapping",
                "charset",
                "providerAccountId",
                "payoutText",
                "paysTo",
                "merchantId",
                "unrelatedTexts"
            },
            problems = "409 source-conflict")
    ResponseEntity<Source> create(@RequestBody NewSource requested, Caller caller) {
        ops.requireMoneyScope(caller);
        return approvals.create(requested.toSource(), caller.subject()).respond(HttpStatus.CREATED);
    }

    @GetMapping
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation("Lists statement sources")
    Sources list() {
        return new Sources(sources.list());
    }

    @GetMapping("/{name}")
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation("Reads a statement source")
    Source get(@PathVariable String name) {
        return sources.get(name);
    }

    @PostMapping("/{name}/changes")
    @PreAuthorize(Scopes.OPS)
    @ApiOperation(
            value =
                    "Changes or retires a statement source; 202 if its opening balance or new unrelatedTexts need an approval",
            successStatus = {200, 202},
            idempotencyKey = false,
            optional = {
                "accountNumbers",
                "openingBalance",
                "mapping",
                "charset",
                "payoutText",
                "paysTo",
                "unrelatedTexts",
                "retired"
            },
            problems = "409 source-conflict")
    ResponseEntity<Source> change(@PathVariable String name, @RequestBody SourceChange requested, Caller caller) {
        ops.requireMoneyScope(caller);
        return approvals.change(name, requested::applyTo, caller.subject()).respond(HttpStatus.OK);
    }
}
