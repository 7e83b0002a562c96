package dev.paysaga.account.invoices;

import dev.paysaga.account.invoices.domain.InvoiceDifference;
import dev.paysaga.account.invoices.domain.InvoiceSums;
import dev.paysaga.account.shared.Scopes;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.web.InvalidRequest;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** What bank transfers have paid of references, for operators. */
@RestController
class InvoiceApi {

    private static final int MOST_REFERENCES = 100;

    private final InvoiceStore invoices;

    InvoiceApi(InvoiceStore invoices) {
        this.invoices = invoices;
    }

    record InvoiceSearch(@Nullable List<@Nullable String> references) {}

    record InvoicePage(List<InvoiceView> invoices) {}

    /** @param orderId null, as the price, until the reference has an order */
    record InvoiceView(
            String merchantId,
            String reference,
            String currency,
            @Nullable UUID orderId,
            @Nullable Long price,
            long received,
            InvoiceDifference.@Nullable Cause difference,
            List<InvoiceSums.Receipt> shares) {}

    @PostMapping("/v1/invoice-searches")
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation(
            value = "Adds up the bank transfers of up to 100 references; those without one are left out",
            idempotencyKey = false)
    InvoicePage search(@RequestBody InvoiceSearch search) {
        List<@Nullable String> typed = search.references();
        if (typed == null
                || typed.size() > MOST_REFERENCES
                || typed.stream().anyMatch(name -> Names.refusal(name) != null)) {
            throw new InvalidRequest("references", "must be at most " + MOST_REFERENCES + " valid references");
        }
        List<String> references =
                typed.stream().filter(Objects::nonNull).map(Names::normalized).toList();
        return new InvoicePage(invoices.withShares(references).stream()
                .filter(sums -> !sums.receipts().isEmpty())
                .map(InvoiceApi::view)
                .toList());
    }

    private static InvoiceView view(InvoiceSums sums) {
        return new InvoiceView(
                sums.merchantId(),
                sums.reference(),
                sums.currency(),
                sums.orderToOpen().orElse(null),
                sums.price().orElse(null),
                sums.received(),
                sums.difference().map(InvoiceDifference::cause).orElse(null),
                sums.receipts());
    }
}
