package dev.paysaga.saga.suspension.internal;

import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.suspension.internal.Suspensions.Suspension;
import dev.paysaga.saga.web.Caller;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The routes of {@code ./paysaga confirm}. No API key and no operator's role has the scope to confirm. */
@RestController
class SuspensionApi {

    private final Suspensions suspensions;

    SuspensionApi(Suspensions suspensions) {
        this.suspensions = suspensions;
    }

    record SuspensionList(List<Suspension> suspensions) {}

    @GetMapping("/v1/suspensions")
    @PreAuthorize("hasAnyAuthority('SCOPE_ops:admin', 'SCOPE_ops', 'SCOPE_ops:read')")
    @ApiOperation(
            "Lists what is suspended because the database went back in time; details is empty without the scope ops:admin")
    SuspensionList list(Caller caller) {
        return new SuspensionList(suspensions.list().stream()
                .map(each -> caller.may("ops:admin") ? each : new Suspension(each.kind(), each.id(), each.name(), ""))
                .toList());
    }

    @DeleteMapping("/v1/suspensions/{kind}/{id}")
    @PreAuthorize("hasAuthority('SCOPE_ops:admin')")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    @ApiOperation("Confirms something that is suspended, so that it works again")
    void confirm(@PathVariable String kind, @PathVariable String id, Caller caller) {
        suspensions.confirm(kind, id, caller.subject());
        suspensions.count();
    }
}
