package dev.paysaga.console.differences;

import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.web.Addresses;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.Problem;
import java.util.List;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Requests reconciliations and shows their results. */
@RestController
@RequestMapping("/v1/reconciliations")
class ReconciliationApi {

    private static final String OPS = "hasAuthority('SCOPE_ops')";
    private static final String READ = "hasAnyAuthority('SCOPE_ops', 'SCOPE_ops:read')";

    private final ReconciliationStore reconciliations;
    private final DifferenceStore differences;
    private final ReconciliationJobs jobs;

    ReconciliationApi(ReconciliationStore reconciliations, DifferenceStore differences, ReconciliationJobs jobs) {
        this.jobs = jobs;
        this.reconciliations = reconciliations;
        this.differences = differences;
    }

    @PostMapping
    @PreAuthorize(OPS)
    @ApiOperation(value = "Asks for a reconciliation of everything", successStatus = 202)
    ResponseEntity<Reconciliation> request(Caller caller) {
        Reconciliation requested = jobs.request(caller.subject());
        return ResponseEntity.accepted()
                .location(Addresses.of("/v1/reconciliations/" + requested.reconciliationId()))
                .body(requested);
    }

    @GetMapping("/{id}")
    @PreAuthorize(READ)
    @ApiOperation("Shows a reconciliation")
    Reconciliation get(@PathVariable UUID id) {
        return reconciliations.find(id).orElseThrow(() -> Problem.notFound("Reconciliation " + id));
    }

    @GetMapping("/latest")
    @PreAuthorize(READ)
    @ApiOperation("Shows the last reconciliation, and every difference that is there")
    Latest latest() {
        return new Latest(
                reconciliations.latest().orElseThrow(() -> Problem.notFound("A reconciliation that has ended")),
                differences.open());
    }

    /** @param differences all open ones; those with {@code reportedAt} have a work order with the same id */
    record Latest(Reconciliation reconciliation, List<RecordedDifference> differences) {}
}
