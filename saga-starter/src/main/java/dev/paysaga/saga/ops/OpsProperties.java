package dev.paysaga.saga.ops;

import dev.paysaga.saga.approval.ApprovalLimits;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.Problem;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.http.HttpStatus;

/**
 * Properties of the operators' API.
 *
 * @param moneyScope Scope that a token needs in addition to ops for every action that can move money, such as ops:money.
 * @param approvalLimits By currency, how much one operator may decide alone within 24 hours, such as EUR=1000.00. It needs a decimal
 *     point if the currency has decimals. Once one is set, other currencies have the limit 0.
 * @param approveScope Scope that a token needs in addition to the money scope to approve a proposal, such as ops:approve. Default: the
 *     money scope.
 */
@ConfigurationProperties("saga.ops")
public record OpsProperties(String moneyScope, Map<String, Long> approvalLimits, String approveScope) {

    /** A token with this scope cannot approve, regardless of the settings. The console's role "operator" has it. */
    public static final String NO_APPROVAL = "ops:no-approval";

    public OpsProperties {
        approvalLimits = new ApprovalLimits(approvalLimits).byUnit();
    }

    /** Binds the limits as text, because a conversion to a number would lose the decimal point. */
    @ConstructorBinding
    OpsProperties(
            @DefaultValue("ops") String moneyScope,
            @DefaultValue SortedMap<String, String> approvalLimits,
            @Nullable String approveScope) {
        this(
                moneyScope,
                ConfiguredLimits.parse(approvalLimits),
                approveScope == null || approveScope.isBlank() ? moneyScope : approveScope.strip());
    }

    /** @throws Problem if the caller may not decide about money */
    public void requireMoneyScope(Caller caller) {
        if (!caller.may(moneyScope)) {
            throw Problem.of(
                    HttpStatus.FORBIDDEN,
                    "forbidden",
                    "Decisions about money need a token with the scope " + moneyScope + ".");
        }
    }

    /** @throws Problem if the caller may not approve another person's proposal */
    public void requireApproveScope(Caller caller) {
        requireMoneyScope(caller);
        if (caller.may(NO_APPROVAL)) {
            throw Problem.of(HttpStatus.FORBIDDEN, "forbidden", "This needs the role approver.");
        }
        if (!caller.may(approveScope)) {
            throw Problem.of(
                    HttpStatus.FORBIDDEN, "forbidden", "This needs a token with the scope " + approveScope + ".");
        }
    }
}
