package dev.paysaga.console.order;

import dev.paysaga.console.order.Receipts.Received;
import dev.paysaga.console.page.CsvFile;
import dev.paysaga.console.page.CsvFile.Part;
import dev.paysaga.console.page.MergedList;
import dev.paysaga.console.page.Pages;
import dev.paysaga.console.recording.OrderIndex;
import dev.paysaga.console.recording.OrderIndex.Filter;
import dev.paysaga.console.recording.SeenOrder;
import dev.paysaga.console.recording.domain.AmountRange;
import dev.paysaga.console.recording.domain.DateRange;
import dev.paysaga.console.recording.domain.ListedState;
import dev.paysaga.console.recording.domain.OrderFigures;
import dev.paysaga.saga.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.View;

/** The list of orders with its filters. It reads the console's own index, so it works while order-service is unavailable. */
@Controller
public class OrderListPage {

    /** Of a CSV file. */
    private static final int ROWS_AT_ONCE = 1000;

    private final Pages pages;
    private final OrderIndex index;
    private final OrderUpdates updates;
    private final Receipts receipts;

    OrderListPage(Pages pages, OrderIndex index, OrderUpdates updates, Receipts receipts) {
        this.pages = pages;
        this.index = index;
        this.updates = updates;
        this.receipts = receipts;
    }

    /** The filter as it was entered. */
    public record Form(
            String q,
            String merchantId,
            @Nullable ListedState state,
            boolean unsettled,
            boolean atRisk,
            String method,
            String quiet,
            String from,
            String to,
            String zone,
            String min,
            String max,
            String currency) {

        /** @throws IllegalArgumentException with a message for the user */
        private Filter filter(List<String> currencies) {

            return new Filter(
                    Names.normalized(q).isEmpty() ? "" : q,
                    merchantId.strip(),
                    state,
                    unsettled,
                    atRisk,
                    method,
                    quiet.isBlank() ? null : minutes(quiet.strip()),
                    DateRange.parse(from, to, zone),
                    AmountRange.parse(min, max, currency, currencies));
        }

        private static Duration minutes(String text) {
            if (!text.matches("[0-9]{1,7}")) {
                throw new IllegalArgumentException("Enter the minutes as a whole number, such as 5.");
            }
            return Duration.ofMinutes(Integer.parseInt(text));
        }
    }

    /**
     * @param next the cursor of the next page; null on the last one
     * @param problem why the filter was refused; null if it is valid
     * @param complete whether the index has all orders of the period
     */
    public record Content(
            Form form,
            List<String> currencies,
            List<SeenOrder> orders,
            @Nullable String next,
            @Nullable String problem,
            boolean complete) {}

    @GetMapping("/orders")
    View list(
            @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "") String merchantId,
            @RequestParam(required = false) @Nullable ListedState state,
            @RequestParam(defaultValue = "false") boolean unsettled,
            @RequestParam(defaultValue = "false") boolean atRisk,
            @RequestParam(defaultValue = "") String method,
            @RequestParam(defaultValue = "") String quiet,
            @RequestParam(defaultValue = "") String from,
            @RequestParam(defaultValue = "") String to,
            @RequestParam(defaultValue = "") String zone,
            @RequestParam(defaultValue = "") String min,
            @RequestParam(defaultValue = "") String max,
            @RequestParam(defaultValue = "") String currency,
            @RequestParam(required = false) @Nullable UUID after,
            @RequestParam(defaultValue = "false") boolean csv) {
        var form = new Form(q, merchantId, state, unsettled, atRisk, method, quiet, from, to, zone, min, max, currency);
        List<String> currencies = index.currencies();
        Filter filter;
        try {
            filter = form.filter(currencies);
        } catch (IllegalArgumentException e) {
            return pages.show(
                    HttpStatus.BAD_REQUEST,
                    "orders",
                    new Content(form, currencies, List.of(), null, e.getMessage(), true));
        }
        boolean complete = index.backfill().covers(filter.placed().from());
        if (csv) {
            return complete
                    ? file(filter)
                    : file(filter)
                            .incomplete(
                                    "older orders are still being read from order-service. Export the list again later.");
        }
        List<SeenOrder> found = index.list(filter, after, MergedList.SIZE + 1);
        List<SeenOrder> shown =
                updates.current(found.stream().limit(MergedList.SIZE).toList()).orders();
        String next = found.size() > shown.size() ? shown.getLast().orderId().toString() : null;
        return pages.show("orders", new Content(form, currencies, shown, next, null, complete));
    }

    private CsvFile file(Filter filter) {
        var received = new HashMap<UUID, Received>();
        return CsvFile.of("orders", after -> {
                    UUID last = after == null ? null : UUID.fromString(after);
                    OrderUpdates.Current page = updates.current(index.list(filter, last, ROWS_AT_ONCE));
                    var missing = new ArrayList<>(page.missing());
                    received.clear();
                    received.putAll(receipts.byOrder(page.orders(), missing::add));
                    return new Part<>(
                            page.orders(),
                            Part.of(page.orders(), ROWS_AT_ONCE, SeenOrder::orderId)
                                    .next(),
                            missing);
                })
                .column("id", SeenOrder::orderId)
                .column("number", SeenOrder::outTradeNo)
                .column("placed", SeenOrder::placedAt)
                .column("merchant", SeenOrder::merchantId)
                .column("payer", SeenOrder::payerAccountId)
                .column("amount in minor units", SeenOrder::amount)
                .column("currency", SeenOrder::currency)
                .column("latest event", SeenOrder::lastEvent)
                .column("at", SeenOrder::lastAt)
                .column("risk", order -> order.figures().risk())
                .column("reference", SeenOrder::reference)
                .column("state", order -> order.figures().state().label())
                .column(
                        "bank transfers",
                        order -> received.getOrDefault(order.orderId(), Received.NONE)
                                .text())
                .column("ordered", order -> CsvFile.majorUnits(order.amount(), order.currency()))
                .column("captured", amount(OrderFigures::captured))
                .column("returned", amount(OrderFigures::returned))
                .column("charged back", amount(OrderFigures::chargedBack))
                .column("still owed", amount(OrderFigures::owed))
                .column("refund pending", amount(OrderFigures::pending))
                .column("manual refunds", amount(OrderFigures::manualRefunds))
                .column(
                        "received by transfer",
                        order -> received.getOrDefault(order.orderId(), Received.NONE)
                                .amount())
                .read();
    }

    /** An amount that is not known stays empty. */
    private static Function<SeenOrder, @Nullable Object> amount(ToLongFunction<OrderFigures> which) {
        return order ->
                order.hasAmounts() ? CsvFile.majorUnits(which.applyAsLong(order.figures()), order.currency()) : null;
    }
}
