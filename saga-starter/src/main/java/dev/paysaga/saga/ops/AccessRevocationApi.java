package dev.paysaga.saga.ops;

import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.ops.AccessRevocation.Report;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.InvalidRequest;
import java.util.ArrayList;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Ends the access of a removed or demoted operator in this service. */
@RestController
class AccessRevocationApi {

    private final ApprovalService approvals;
    private final AccessRevocation.Secrets secrets;
    private final TransactionOperations transaction;

    AccessRevocationApi(
            ApprovalService approvals, AccessRevocation.Secrets secrets, TransactionOperations transaction) {
        this.approvals = approvals;
        this.secrets = secrets;
        this.transaction = transaction;
    }

    @PostMapping(path = "/" + AccessRevocation.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
    @PreAuthorize("hasAuthority('SCOPE_ops:admin')")
    @ApiOperation(
            value = "Rejects a person's pending proposals, and revokes the secrets that the person has seen",
            optional = {"keep", "revoke"})
    Report revoke(@RequestBody AccessRevocation request, Caller caller) {
        if (request.subjects().isEmpty()) {
            throw new InvalidRequest("subjects", "is required");
        }
        return transaction.execute(status -> {
            var credentials = new ArrayList<>(approvals.rejectAllOf(request.subjects(), caller.subject()));
            Report seen = secrets.revoke(request, caller.subject());
            credentials.addAll(seen.credentials());
            return new Report(credentials, seen.subjects());
        });
    }
}
