package dev.paysaga.console.order;

import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.recording.SeenOrder;
import dev.paysaga.events.Amounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads what bank transfers have paid of references. */
@Component
public final class Receipts {

    /** The limit of account-service. */
    private static final int AT_ONCE = 100;

    private final ServiceClient services;

    Receipts(ServiceClient services) {
        this.services = services;
    }

    public record Receipt(UUID workOrderId, long amount, Instant assignedAt) {}

    /** @param orderId null, as the price, until the reference has an order */
    public record Invoice(
            String merchantId,
            String reference,
            String currency,
            @Nullable UUID orderId,
            @Nullable Long price,
            long received,
            @Nullable String difference,
            List<Receipt> shares) {

        /** Such as "20.00 of 60.00 EUR received". */
        public String progress() {
            return Receipts.progress(received, price, currency);
        }

        public boolean needsMark() {
            return "STILL_PAYABLE".equals(difference);
        }
    }

    record Page(List<Invoice> invoices) {}

    public static String progress(long received, @Nullable Long price, String currency) {
        String sum = Amounts.format(received, currency);
        return (price == null ? sum : sum.replace(currency, "of ") + Amounts.format(price, currency)) + " received";
    }

    /** Null if account-service does not respond. */
    public @Nullable List<Invoice> of(String merchantId, List<String> references) {
        List<Invoice> found = ofAllMerchants(references);
        return found == null
                ? null
                : found.stream()
                        .filter(invoice -> invoice.merchantId().equals(merchantId))
                        .toList();
    }

    /** The {@link Invoice#progress} of each order's reference, for an export. */
    Map<UUID, String> byOrder(List<SeenOrder> orders) {
        List<Invoice> found = ofAllMerchants(orders.stream()
                .map(SeenOrder::reference)
                .filter(Objects::nonNull)
                .distinct()
                .toList());
        var texts = new HashMap<UUID, String>();
        if (found == null) {
            orders.stream()
                    .filter(order -> order.reference() != null)
                    .forEach(order -> texts.put(order.orderId(), "unknown"));
        } else {
            Map<List<String>, String> byKey = found.stream()
                    .collect(Collectors.toMap(
                            invoice -> List.of(invoice.merchantId(), invoice.reference(), invoice.currency()),
                            Invoice::progress));
            orders.forEach(order -> texts.put(
                    order.orderId(),
                    byKey.getOrDefault(Arrays.asList(order.merchantId(), order.reference(), order.currency()), "")));
        }
        return texts;
    }

    private @Nullable List<Invoice> ofAllMerchants(List<String> references) {
        var found = new ArrayList<Invoice>();
        for (int from = 0; from < references.size(); from += AT_ONCE) {
            List<String> some = references.subList(from, Math.min(references.size(), from + AT_ONCE));
            Page page = services.search("account", "v1/invoice-searches", Map.of("references", some), Page.class)
                    .value();
            if (page == null) {
                return null;
            }
            found.addAll(page.invoices());
        }
        return found;
    }
}
