package dev.paysaga.account.payment;

import dev.paysaga.account.shared.Owner;
import dev.paysaga.account.shared.Scopes;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.InvalidRequest;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Finds and erases a payer by e-mail address. These are POSTs without an Idempotency-Key, so that the address is in no URL or table. */
@RestController
class PayerApi {

    private static final int PAYER_ORDERS = 100;

    private final PaymentPayers payers;

    PayerApi(PaymentPayers payers) {
        this.payers = payers;
    }

    record PayerSearch(@Nullable String email) {

        String address() {
            String address = email == null ? "" : StorableText.of(Names.normalized(email));
            if (address.isEmpty()) {
                throw new InvalidRequest("email", "is required");
            }
            return address;
        }

        /** Without the address: Spring MVC logs requests at the level DEBUG. */
        @Override
        public String toString() {
            return "PayerSearch";
        }
    }

    /** @param total also counts the orders beyond the first 100 */
    record PayerOrders(List<UUID> orderIds, long total) {}

    record ErasedPayer(int payments) {}

    @PostMapping("/v1/payer-searches")
    @ApiOperation(value = "Finds the newest 100 orders of a payer by e-mail address", idempotencyKey = false)
    @PreAuthorize(Scopes.OPS_READ)
    PayerOrders searchPayer(@RequestBody PayerSearch search) {
        return new PayerOrders(payers.ordersOf(search.address(), PAYER_ORDERS), payers.count(search.address()));
    }

    @PostMapping("/v1/payer-erasures")
    @ApiOperation(value = "Erases the payer's details of all payments with this e-mail address", idempotencyKey = false)
    @PreAuthorize("hasAnyAuthority('SCOPE_accounts:write', 'SCOPE_ops')")
    ErasedPayer erasePayer(@RequestBody PayerSearch payer, Caller caller) {
        return new ErasedPayer(payers.eraseAll(payer.address(), Owner.visibleTo(caller, null), caller.subject()));
    }
}
