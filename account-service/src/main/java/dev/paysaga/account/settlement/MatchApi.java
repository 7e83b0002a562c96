package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.domain.ManualMatch;
import dev.paysaga.account.settlement.domain.ManualMatch.MatchResult;
import dev.paysaga.account.shared.Scopes;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.ops.OpsProperties;
import dev.paysaga.saga.web.Caller;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Manual matches of statement lines and transfers. */
@RestController
class MatchApi {

    private static final int MAX_ITEMS = 500;

    private final MatchApprovals matches;
    private final OpsProperties ops;

    MatchApi(MatchApprovals matches, OpsProperties ops) {
        this.matches = matches;
        this.ops = ops;
    }

    record NewMatch(
            @Nullable List<@Nullable UUID> lines,
            @Nullable List<@Nullable UUID> transfers,
            @Nullable String note,
            @Nullable Boolean acceptDifference) {

        ManualMatch toMatch() {
            var fields = new SourceFields();
            var match = new ManualMatch(
                    ids("lines", lines, fields),
                    ids("transfers", transfers, fields),
                    fields.note(note),
                    acceptDifference);
            fields.require(
                    !match.lines().isEmpty() || !match.transfers().isEmpty(), "lines", "or transfers must have an id");
            fields.check();
            return match;
        }

        static List<UUID> ids(String field, @Nullable List<@Nullable UUID> given, SourceFields fields) {
            if (given == null) {
                return List.of();
            }
            List<UUID> ids = given.stream()
                    .filter(Objects::nonNull)
                    .distinct()
                    .limit(MAX_ITEMS)
                    .toList();
            fields.require(ids.size() == given.size(), field, "must be at most " + MAX_ITEMS + " different ids");
            return ids;
        }
    }

    @PostMapping("/v1/matches")
    @PreAuthorize(Scopes.OPS)
    @ApiOperation(
            value = "Matches statement lines and transfers whose sums are equal; 202 if it needs an approval",
            successStatus = {201, 202},
            optional = {"lines", "transfers", "acceptDifference"},
            problems = {"409 already-matched", "422 not-matchable", "422 sums-differ"})
    ResponseEntity<MatchResult> match(@RequestBody NewMatch requested, Caller caller) {
        ops.requireMoneyScope(caller);
        return matches.match(requested.toMatch(), caller.subject()).respond(HttpStatus.CREATED);
    }
}
