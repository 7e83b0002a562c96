package dev.paysaga.reconciliation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.events.Amounts;
import dev.paysaga.reconciliation.StatementRows.Line;
import dev.paysaga.reconciliation.StatementRows.Order;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Finds data that a service lacks after its database was restored from a backup. Deposits, receipts, accounts and products arrive
 * over HTTP and are in no topic, so only the systems that sent them have the exact list. Orders show the minimum that is missing:
 * what was sold must have been there.
 */
public final class RestoreCheck {

    /** Services that can be checked. */
    public static final Set<String> SERVICES = Set.copyOf(Statements.SERVICES);

    private final Statements statements;

    public RestoreCheck(Statements statements) {
        this.statements = statements;
    }

    /**
     * Data that must be sent again.
     *
     * @param subject the account, product or order, with its merchant
     * @param detail what is missing
     * @param request the call that repairs it; empty if there is none
     */
    public record Missing(String subject, String detail, String request) {}

    /**
     * Finds missing data, sorted by subject.
     *
     * @param service whose database was restored
     * @throws StatementUnavailable if a statement cannot be read
     */
    public List<Missing> of(String service) {
        return switch (service) {
            case "order" -> orders();
            case "account" ->
                Stream.concat(money().stream(), cards().stream())
                        .sorted(Comparator.comparing(Missing::subject))
                        .toList();
            case "inventory" -> goods();
            case "notification" -> List.of();
            default -> throw new IllegalArgumentException("no service is called " + service);
        };
    }

    /** Payments without an order. The events of the order have been deleted from their topics. */
    private List<Missing> orders() {
        var known = new HashSet<String>();
        statements.read("order", Window.ALL, List.of("orders"), (section, order) -> known.add(text(order, "orderId")));
        var missing = new TreeMap<String, Missing>();
        statements.read("account", Window.ALL, List.of("payments"), (section, payment) -> {
            String order = text(payment, "orderId");
            if (!known.contains(order)) {
                missing.put(
                        order,
                        new Missing(
                                text(payment, "merchantId") + "/" + order,
                                "account has a payment of "
                                        + Amounts.format(payment.path("amount").asLong(), text(payment, "currency"))
                                        + " for this order, which order-service does not know",
                                ""));
            }
        });
        return List.copyOf(missing.values());
    }

    /** Wallets with less money than their orders need. */
    private List<Missing> money() {
        var settled = new HashSet<String>();
        statements.read("account", Window.ALL, List.of("payments"), (section, payment) -> {
            if (payment.path("state").asInt() != DECLINED) {
                settled.add(text(payment, "orderId"));
            }
        });
        var needed = new TreeMap<String, Need>();
        statements.read("order", Window.ALL, List.of("orders"), (section, order) -> {
            if (OrderState.CONFIRMED_OR_LATER.contains(order.path("state").asInt())
                    && !order.hasNonNull("payment")
                    && !settled.contains(text(order, "orderId"))) {
                needed.computeIfAbsent(
                                text(order, "merchantId") + "/" + text(order, "payerAccountId"),
                                account -> new Need(text(order, "currency")))
                        .add(order.path("amount").asLong()
                                - order.path("refundedAmount").asLong());
            }
        });
        Map<String, Long> free = new HashMap<>();
        statements.read("account", Window.ALL, List.of("accounts"), (section, account) -> {
            // An account without a kind does not exist; only transfers name it.
            if (account.path("kind").isTextual()) {
                free.put(
                        text(account, "accountKey"),
                        account.path("posted").asLong() - account.path("held").asLong());
                // A recovery overdraws wallets whose deposits were lost.
                if (text(account, "kind").equals("WALLET") && free.getOrDefault(text(account, "accountKey"), 0L) < 0) {
                    needed.putIfAbsent(text(account, "accountKey"), new Need(text(account, "currency")));
                }
            }
        });
        var missing = new ArrayList<Missing>();
        needed.forEach((account, need) -> {
            String name = account.substring(account.indexOf('/') + 1);
            Long there = free.get(account);
            if (there == null) {
                missing.add(new Missing(
                        account,
                        "this wallet has paid for " + need.orders + " orders and does not exist",
                        "POST /v1/accounts {\"accountId\": \"" + name + "\", \"kind\": \"WALLET\", \"currency\": \""
                                + need.currency + "\"}"));
            }
            long least = need.total - (there == null ? 0 : there);
            if (least > 0) {
                missing.add(new Missing(
                        account,
                        "orders have taken " + Amounts.format(least, need.currency) + " that its deposits do not cover",
                        "POST /v1/accounts/" + name
                                + "/deposits {\"depositNo\": \"<as it was>\", \"amount\": <as it was; at least " + least
                                + " minor units (" + Amounts.format(least, need.currency) + ") in all>}"));
            }
        });
        return missing;
    }

    /** Provider accounts that payments name and that do not exist, and captures that have not been read from the provider again. */
    private List<Missing> cards() {
        var providerAccounts = new HashSet<String>();
        statements.read(
                "account", "providerAccounts", account -> providerAccounts.add(text(account, "providerAccountId")));
        var payments = new HashMap<UUID, CardPayment>();
        statements.read(
                "account", "cardPayments", row -> payments.put(StatementRows.id(row, "orderId"), CardPayment.of(row)));
        var missing = new HashSet<Missing>();
        statements.read("order", Window.ALL, List.of("orders"), (section, row) -> {
            Order order = StatementRows.order(row);
            CardPayment payment = payments.getOrDefault(order.id(), CardPayment.NONE);
            boolean started = !payment.providerAccount().isEmpty();
            if (started && !providerAccounts.contains(payment.providerAccount())) {
                missing.add(
                        new Missing(
                                order.merchant() + "/" + payment.providerAccount(),
                                "this provider account has payments and does not exist",
                                "POST /v1/provider-accounts {\"provider\": \"<as it was>\", \"apiKey\": \"<of the same account>\"}"));
            } else if (order.card() != null
                    && OrderState.CONFIRMED_OR_LATER.contains(order.state())
                    && payment.captured() < order.amount()) {
                missing.add(new Missing(
                        order.merchant() + "/" + order.id(),
                        "account-service does not know the card capture of "
                                + Amounts.format(order.amount(), order.currency()),
                        started ? "POST /v1/payments/" + order.id() + "/inquiries" : ""));
            }
        });
        return List.copyOf(missing);
    }

    /** Products with fewer units than were sold. */
    private List<Missing> goods() {
        var settled = new HashSet<String>();
        statements.read("inventory", Window.ALL, List.of("reservations"), (section, reservation) -> {
            if (reservation.path("state").asInt() <= COMMITTED) {
                settled.add(text(reservation, "orderId"));
            }
        });
        var needed = new TreeMap<String, Need>();
        statements.read("order", Window.ALL, List.of("orders"), (section, order) -> {
            if (OrderState.CONFIRMED_OR_LATER.contains(order.path("state").asInt())
                    && !settled.contains(text(order, "orderId"))) {
                for (Line line : StatementRows.order(order).lines()) {
                    needed.computeIfAbsent(text(order, "merchantId") + "/" + line.sku(), sku -> new Need("units"))
                            .add(line.quantity());
                }
            }
        });
        Map<String, Long> free = new HashMap<>();
        statements.read(
                "inventory",
                Window.ALL,
                List.of("shelves"),
                (section, shelf) -> free.put(
                        text(shelf, "merchantId") + "/" + text(shelf, "sku"),
                        shelf.path("onHand").asLong() - shelf.path("reserved").asLong()));
        free.forEach((product, units) -> {
            if (units < 0) {
                needed.putIfAbsent(product, new Need("units"));
            }
        });
        var missing = new ArrayList<Missing>();
        needed.forEach((product, need) -> {
            long least = need.total - free.getOrDefault(product, 0L);
            if (least > 0) {
                missing.add(new Missing(
                        product,
                        "orders have taken " + least + " units that its receipts do not cover",
                        "POST /v1/stock/" + product.substring(product.indexOf('/') + 1)
                                + "/receipts {\"receiptNo\": \"<as it was>\", \"quantity\": <as it was; at least "
                                + least
                                + " in all>}"));
            }
        });
        return missing;
    }

    /** The code of a declined payment, as the statement has it. */
    private static final int DECLINED = 9;

    /** The code of committed units; a reservation that is still open has a lower one. */
    private static final int COMMITTED = 2;

    private static String text(JsonNode row, String member) {
        return row.path(member).asText();
    }

    /** What orders need and the restored service has not recorded. */
    private static final class Need {

        private final String currency;
        private long total;
        private int orders;

        Need(String currency) {
            this.currency = currency;
        }

        void add(long amount) {
            total += amount;
            orders++;
        }
    }
}
