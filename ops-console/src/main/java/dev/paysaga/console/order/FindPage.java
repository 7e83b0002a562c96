package dev.paysaga.console.order;

import dev.paysaga.console.client.Operator;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.page.ErrorPages;
import dev.paysaga.console.page.MergedList;
import dev.paysaga.console.page.Pages;
import dev.paysaga.console.page.Query;
import dev.paysaga.console.recording.OrderIndex;
import dev.paysaga.console.recording.SeenOrder;
import dev.paysaga.console.recording.domain.SearchText;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.web.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.View;
import org.springframework.web.servlet.view.RedirectView;

/**
 * One field for what pages show: the number of an order or a refund, a shop's reference, a payer's account or e-mail address, an order's
 * id, or one of the {@link OtherItems}. A single exact match opens at once.
 *
 * <p>An e-mail address can be erased, so it must reach no URL, log or table.
 */
@Controller
public class FindPage {

    private final Pages pages;
    private final OrderIndex index;
    private final OrderReader reader;
    private final OtherItems others;
    private final ServiceClient services;

    FindPage(Pages pages, OrderIndex index, OrderReader reader, OtherItems others, ServiceClient services) {
        this.pages = pages;
        this.index = index;
        this.reader = reader;
        this.others = others;
        this.services = services;
    }

    /**
     * @param orders newest first; if more than {@link MergedList#SIZE}, there may be further ones
     * @param exact whether they match exactly, or are only similar
     * @param lost the work orders about payments with this number that a restore has lost
     * @param payments how many have this text as their payer's address
     * @param stock see {@link OtherItems#stock}
     */
    public record Content(
            String text,
            List<SeenOrder> orders,
            boolean exact,
            List<WorkOrderItem> lost,
            List<Reply<?>> missing,
            long payments,
            Map<String, String> stock) {}

    private record Payer(List<UUID> orderIds, long total) {}

    @RequestMapping(
            path = "/find",
            method = {RequestMethod.GET, RequestMethod.POST})
    View find(@RequestParam(defaultValue = "") String q) {
        if (Names.normalized(q).isEmpty()) {
            return new RedirectView("/orders", true);
        }
        if (ErrorPages.API_KEY.matcher(q).find()) {
            throw Problem.of(
                    HttpStatus.BAD_REQUEST, "invalid-request", "This is a secret API key. It was not searched for.");
        }
        var text = new SearchText(q);
        var missing = new TreeMap<String, Reply<?>>();
        Payer payer = ofPayer(text, missing);
        List<UUID> ids = Stream.concat(text.id().stream(), payer.orderIds().stream())
                .limit(MergedList.SIZE + 1)
                .toList();
        var exact = new TreeMap<UUID, SeenOrder>(Comparator.reverseOrder());
        var similar = new TreeMap<>(exact);
        index.named(text, MergedList.SIZE + 1).forEach(order -> exact.put(order.orderId(), order));
        // Also if the index has a match: another merchant may have an older order with the same number.
        value(reader.search(text.numbers(), ids), missing)
                .ifPresentOrElse(
                        page -> page.orders()
                                .forEach(order -> (ids.contains(order.orderId()) || order.isNamed(text.names())
                                                ? exact
                                                : similar)
                                        .put(order.orderId(), order.listed())),
                        () -> ids.forEach(id -> index.find(id).ifPresent(order -> exact.put(id, order))));
        List<WorkOrderItem> lost = text.fitsInUrl() ? lostPayments(text) : List.of();
        if (lost.size() == 1 && exact.isEmpty()) {
            return new RedirectView("/work-orders/account/" + lost.getFirst().id(), true);
        }
        if (exact.size() == 1
                && lost.isEmpty()
                && (missing.isEmpty() || text.email().isEmpty())) {
            return new RedirectView("/orders/" + exact.firstKey(), true);
        }
        Map<String, String> stock = Map.of();
        if (exact.isEmpty()) {
            index.endingWith(text, MergedList.SIZE).forEach(order -> similar.putIfAbsent(order.orderId(), order));
            // The end of an order's id would also match its work orders.
            Optional<String> address =
                    text.idEnding().isPresent() && !similar.isEmpty() ? Optional.empty() : others.find(text, missing);
            if (address.isPresent()) {
                return new RedirectView(address.get(), true);
            }
            stock = others.stock(text, missing);
            if (stock.size() == 1 && similar.isEmpty() && lost.isEmpty()) {
                return new RedirectView(stock.values().iterator().next(), true);
            }
        }
        List<SeenOrder> shown = List.copyOf((exact.isEmpty() && lost.isEmpty() ? similar : exact).values());
        return pages.show(
                "found",
                new Content(
                        Names.normalized(q),
                        shown,
                        !exact.isEmpty() || !lost.isEmpty(),
                        lost,
                        List.copyOf(missing.values()),
                        payer.total(),
                        stock));
    }

    private List<WorkOrderItem> lostPayments(SearchText text) {
        var found = new ArrayList<WorkOrderItem>();
        for (String number : text.names()) {
            Query query =
                    new Query().with("kind", WorkOrderKind.PAYMENT_LOST.name()).with("outTradeNo", number);
            WorkOrderItem.Page page = services.get(
                            "account",
                            "v1/work-orders" + query,
                            WorkOrderItem.Page.class,
                            Operator.current().token())
                    .value();
            if (page != null) {
                found.addAll(page.workOrders());
            }
        }
        return found;
    }

    private Payer ofPayer(SearchText text, Map<String, Reply<?>> missing) {
        return text.email()
                .flatMap(email -> value(
                        services.search("account", "v1/payer-searches", Map.of("email", email), Payer.class), missing))
                .orElse(new Payer(List.of(), 0));
    }

    /** Adds a reply without a value to {@code missing}. */
    static <T> Optional<T> value(Reply<T> reply, Map<String, Reply<?>> missing) {
        if (reply.value() == null) {
            missing.putIfAbsent(reply.service(), reply);
        }
        return Optional.ofNullable(reply.value());
    }
}
