package dev.paysaga.reconciliation;

import static dev.paysaga.reconciliation.OrderState.CANCELED;
import static dev.paysaga.reconciliation.OrderState.CONFIRMED_OR_LATER;
import static dev.paysaga.reconciliation.OrderState.TERMINAL;

import dev.paysaga.events.Amounts;
import dev.paysaga.reconciliation.StatementRows.Notification;
import dev.paysaga.reconciliation.StatementRows.Order;
import dev.paysaga.reconciliation.StatementRows.Payment;
import dev.paysaga.reconciliation.StatementRows.Refund;
import dev.paysaga.reconciliation.StatementRows.Reservation;
import dev.paysaga.reconciliation.StatementRows.Restock;
import dev.paysaga.reconciliation.StatementRows.Transfer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares orders with transfers, reservations, refunds and notifications, for the orders of one window that are not in flight. */
final class OrderCheck {

    private static final int RESERVED = 1, COMMITTED = 2;
    private static final int CAPTURED = 5;
    private static final String SUSPENSE = "~/SUSPENSE-";

    private final StatementRows rows;
    private final Set<UUID> inFlight;
    private final Findings findings;

    private final Map<UUID, List<Transfer>> transfers;
    private final Map<UUID, List<Refund>> refunds;
    private final Map<UUID, List<Notification>> notifications;

    private final Map<UUID, List<Restock>> restocksOfOrder;

    /** @param inFlightKeys keys of events in flight; their orders are not compared */
    OrderCheck(StatementRows rows, Set<String> inFlightKeys, Findings findings) {
        this.rows = rows;
        this.findings = findings;
        this.inFlight = new HashSet<>(rows.planned);
        inFlightKeys.forEach(key -> {
            UUID order = StatementRows.uuid(key);
            if (order != null) {
                inFlight.add(order);
            }
        });
        // A card order can wait for days. It is not read again until its next event.
        rows.orders.values().stream()
                .filter(order -> order.planned() && order.card() == null)
                .map(Order::id)
                .forEach(inFlight::add);
        this.transfers = rows.transfers.stream().collect(Collectors.groupingBy(transfer -> order(transfer)));
        this.refunds = rows.refunds.stream().collect(Collectors.groupingBy(Refund::order));
        this.notifications = rows.notifications.stream().collect(Collectors.groupingBy(Notification::order));
        this.restocksOfOrder = rows.restocks.stream().collect(Collectors.groupingBy(Restock::order));
    }

    void run() {
        inFlight.forEach(findings::inProgress);
        for (Order order : rows.orders.values()) {
            findings.countOrder(order.state());
            if (order.planned() || inFlight.contains(order.id())) {
                findings.count(Report.NOT_COMPARED, 1);
            } else {
                compare(order);
            }
        }
        orphans();
        findings.count("reservations", rows.reservations.size());
        findings.count("notifications", rows.notifications.size());
    }

    private void compare(Order order) {
        UUID id = order.id();
        parties(order);
        money(order);
        stock(order);
        List<Refund> ofOrder = refunds.getOrDefault(id, List.of());
        List<Restock> restocks = restocksOfOrder.getOrDefault(id, List.of());
        new RefundCheck(order, ofOrder, transfers.getOrDefault(id, List.of()), restocks, rows, findings).run();
        new NotificationCheck(order, card(order), ofOrder, findings)
                .run(notifications.getOrDefault(id, List.of()), rows.waitingForDecision.contains(id));
    }

    // ---- accounts and merchants ----

    private void parties(Order order) {
        for (Transfer transfer : transfers.getOrDefault(order.id(), List.of())) {
            if (!isBetweenPayerAndMerchant(order, transfer)) {
                findings.add(
                        "moved-between-other-accounts",
                        order.id(),
                        order.id() + "/" + transfer.id(),
                        order.merchant(),
                        transfer.kind() + " from " + transfer.debit() + " to " + transfer.credit(),
                        order.currency(),
                        transfer.amount());
            }
        }
        Payment payment = rows.payments.get(order.id());
        Reservation reservation = rows.reservations.get(order.id());
        if (payment != null) {
            owned(order, "payment", payment.merchant());
        }
        if (reservation != null) {
            owned(order, "reservation", reservation.merchant());
        }
        notifications
                .getOrDefault(order.id(), List.of())
                .forEach(notification -> owned(order, "notification", notification.merchant()));
    }

    /** An operator decides where money goes from suspense. */
    private boolean isBetweenPayerAndMerchant(Order order, Transfer transfer) {
        boolean card = order.card() != null;
        String payer = card ? card(order).clearingAccount(order.currency()) : order.payer();
        boolean fromPayer = NameComparison.isSame(transfer.debit(), payer);
        boolean toMerchant = isOf(order, transfer.credit());
        boolean toSuspense = transfer.credit().startsWith(SUSPENSE);
        boolean back = isOf(order, transfer.debit()) && NameComparison.isSame(transfer.credit(), payer);
        return switch (transfer.kind()) {
            case HOLD, VOID -> !card && fromPayer && toMerchant;
            case CAPTURE -> !card && fromPayer && (toMerchant || toSuspense);
            case CHARGE -> card && fromPayer && (toMerchant || toSuspense);
            case REFUND -> back;
            case CHARGEBACK -> card && back;
            case REFUND_REVERSAL, CHARGEBACK_REVERSAL -> card && fromPayer && toMerchant;
            case SUSPEND -> isOf(order, transfer.debit()) && toSuspense;
            case PAY_OUT, RETURN -> transfer.debit().startsWith(SUSPENSE);
            case DEPOSIT, WITHDRAWAL, ADJUSTMENT, FEE, SETTLEMENT -> false;
        };
    }

    private CardPayment card(Order order) {
        return rows.cardPayments.getOrDefault(order.id(), CardPayment.NONE);
    }

    private static boolean isOf(Order order, String account) {
        return account.startsWith(order.merchant() + "/");
    }

    private void owned(Order order, String what, String merchant) {
        if (!merchant.equals(order.merchant())) {
            findings.add(
                    "belongs-to-another-merchant",
                    order.id(),
                    order.id() + "/" + what,
                    order.merchant(),
                    "the " + what + " is " + merchant + "'s",
                    null,
                    null);
        }
    }

    // ---- money ----

    private void money(Order order) {
        List<Transfer> captures = of(order, order.card() == null ? TransferKind.CAPTURE : TransferKind.CHARGE);
        long captured = sum(captures);
        boolean undecided = rows.waitingForDecision.contains(order.id());
        if (CONFIRMED_OR_LATER.contains(order.state()) && !undecided) {
            if (order.amount() == 0 ? !isCapturedForFree(order, captures) : !isCaptured(order, captures)) {
                findings.add(
                        "order-without-its-capture",
                        order,
                        "ordered " + Amounts.format(order.amount(), order.currency()) + ", captured "
                                + amounts(captures),
                        captured - order.amount());
            }
        }
        if (order.card() == null) {
            holds(order, captures);
        } else {
            new ProviderCheck(order, card(order), transfers.getOrDefault(order.id(), List.of()), findings)
                    .run(undecided);
        }
        if (!TERMINAL.contains(order.state()) && !undecided) {
            findings.add(
                    "order-not-settled",
                    order.id(),
                    order.merchant(),
                    OrderState.name(order.state()) + ", and nothing is on its way");
        }
    }

    private void holds(Order order, List<Transfer> captures) {
        List<Transfer> holds = of(order, TransferKind.HOLD);
        List<Transfer> voids = of(order, TransferKind.VOID);
        if (order.state() == CANCELED && !captures.isEmpty()) {
            findings.add("canceled-but-captured", order, "captured " + amounts(captures), sum(captures));
        }
        Map<UUID, Transfer> byId = holds.stream().collect(Collectors.toMap(Transfer::id, Function.identity()));
        var settled = new HashSet<UUID>();
        for (Transfer end : Stream.concat(captures.stream(), voids.stream()).toList()) {
            Transfer hold = end.pendingOf() == null ? null : byId.get(end.pendingOf());
            if (hold == null) {
                findings.add(
                        "settled-without-hold",
                        order,
                        end.kind() + " " + end.id() + " of " + Amounts.format(end.amount(), end.currency()),
                        end.amount());
            } else {
                if (hold.amount() != end.amount() || !hold.debit().equals(end.debit())) {
                    findings.add(
                            "settled-differs-from-hold",
                            order,
                            end.kind() + " " + end.id() + " of " + Amounts.format(end.amount(), end.currency())
                                    + ", held " + Amounts.format(hold.amount(), hold.currency()),
                            end.amount() - hold.amount());
                }
                if (!settled.add(hold.id())) {
                    findings.add("hold-settled-twice", order, "hold " + hold.id(), hold.amount());
                }
            }
        }
        List<Transfer> open =
                holds.stream().filter(hold -> !settled.contains(hold.id())).toList();
        if (TERMINAL.contains(order.state()) && !open.isEmpty()) {
            findings.add("hold-left-on-settled-order", order, "still held " + amounts(open), sum(open));
        }
    }

    private static boolean isCaptured(Order order, List<Transfer> captures) {
        return captures.size() == 1
                && captures.getFirst().amount() == order.amount()
                && captures.getFirst().currency().equals(order.currency());
    }

    /** The ledger has no transfer of 0, so the state of the payment counts. */
    private boolean isCapturedForFree(Order order, List<Transfer> captures) {
        Payment payment = rows.payments.get(order.id());
        return captures.isEmpty() && payment != null && payment.state() == CAPTURED;
    }

    // ---- stock ----

    private void stock(Order order) {
        Reservation reservation = rows.reservations.get(order.id());
        int state = reservation == null ? 0 : reservation.state();
        String found = reservation == null ? "there is no reservation" : "the reservation is in state " + state;
        if (CONFIRMED_OR_LATER.contains(order.state())
                && state != COMMITTED
                && !rows.waitingForDecision.contains(order.id())) {
            findings.add("order-without-its-stock", order.id(), order.merchant(), found);
        }
        if (order.state() == CANCELED && (state == RESERVED || state == COMMITTED)) {
            findings.add("canceled-but-stock-held", order.id(), order.merchant(), found);
        }
        if (reservation != null && state == COMMITTED && !NameComparison.isSame(reservation.lines(), order.lines())) {
            findings.add(
                    "committed-other-lines",
                    order.id(),
                    order.merchant(),
                    reservation.lines() + ", ordered " + order.lines());
        }
    }

    // ---- rows without an order ----

    private void orphans() {
        orphans("payment-without-order", rows.payments, Payment::merchant);
        orphans("reservation-without-order", rows.reservations, Reservation::merchant);
        orphans(
                "restock-without-order",
                restocksOfOrder,
                ofOrder -> ofOrder.getFirst().merchant());
        orphans("transfer-without-order", transfers, ofOrder -> null);
        orphans(
                "notification-without-order",
                notifications,
                ofOrder -> ofOrder.getFirst().merchant());
    }

    private <T> void orphans(String rule, Map<UUID, T> byOrder, Function<T, @Nullable String> merchant) {
        byOrder.forEach((order, row) -> {
            if (!rows.orders.containsKey(order) && !inFlight.contains(order)) {
                findings.add(rule, order, merchant.apply(row), "there is no such order");
            }
        });
    }

    // ---- small helpers ----

    private List<Transfer> of(Order order, TransferKind kind) {
        return transfers.getOrDefault(order.id(), List.of()).stream()
                .filter(transfer -> transfer.kind().equals(kind))
                .toList();
    }

    private static UUID order(Transfer transfer) {
        return Objects.requireNonNull(transfer.order());
    }

    private static long sum(List<Transfer> transfers) {
        return transfers.stream().mapToLong(Transfer::amount).sum();
    }

    private static String amounts(List<Transfer> transfers) {
        return transfers.isEmpty()
                ? "nothing"
                : transfers.stream()
                        .map(transfer -> Amounts.format(transfer.amount(), transfer.currency()))
                        .collect(Collectors.joining(" and "));
    }
}
