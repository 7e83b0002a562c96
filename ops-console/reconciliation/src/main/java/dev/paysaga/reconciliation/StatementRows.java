package dev.paysaga.reconciliation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.events.Amounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of all statements about one window. */
final class StatementRows {

    record Line(String sku, long quantity) {}

    /**
     * @param payer key of the account that pays
     * @param amount what is to be paid: the total, or the part of it that was captured from a card
     * @param lines the stocked units that were sold
     * @param card null for a wallet order
     * @param planned whether it has a deadline, at which order-service continues it
     */
    record Order(
            UUID id,
            String merchant,
            String payer,
            long amount,
            String currency,
            int state,
            long refunded,
            List<Line> lines,
            boolean planned,
            @Nullable CardOrder card) {}

    /** @param captures number and whether it failed, in the order of their requests */
    record CardOrder(boolean checkout, boolean manual, boolean authorized, SequencedMap<String, Boolean> captures) {}

    /**
     * @param restock the units that its outcome puts back into stock
     * @param reversed whether it failed after it had completed
     * @param decided whether order-service has decided these units; otherwise they go back only once it is completed
     */
    record Refund(
            UUID order, String number, long amount, int state, List<Line> restock, boolean reversed, boolean decided) {

        static final int REQUESTED = 1, COMPLETED = 2, FAILED = 3, SUSPENDED = 4;

        boolean wasCompleted() {
            return state == COMPLETED || reversed;
        }

        boolean hasRestocked() {
            return wasCompleted() || (decided && !restock.isEmpty());
        }

        String key() {
            return order + "/" + number;
        }
    }

    record Reservation(UUID order, String merchant, int state, List<Line> lines) {}

    record Restock(UUID order, String refund, String merchant, List<Line> lines) {
        String key() {
            return order + "/" + refund;
        }
    }

    record Transfer(
            UUID id,
            String debit,
            String credit,
            long amount,
            String currency,
            TransferKind kind,
            @Nullable UUID order,
            @Nullable String refund,
            @Nullable UUID pendingOf,
            @Nullable UUID workOrder,
            @Nullable String providerRef) {

        /** The amount if this is of the kind, its negation if it is the reversal, otherwise 0. */
        long net(TransferKind forward, TransferKind reversal) {
            return kind == forward ? amount : kind == reversal ? -amount : 0;
        }
    }

    record Payment(UUID order, String merchant, int state) {}

    /** @param reference the refund, capture or dispute that it is about; empty for none */
    record Notification(UUID order, String merchant, String kind, String reference) {
        String key() {
            return order + "/" + kind + "/" + reference;
        }
    }

    /** An outbox row. */
    record OutboxRow(UUID id, String service, String topic, String type, String key, Instant at, boolean relayed) {}

    /** An inbox row. */
    record InboxRow(UUID id, String topic, Instant at, boolean skipped) {}

    final Map<UUID, Order> orders = new HashMap<>();
    final List<Refund> refunds = new ArrayList<>();
    final Map<UUID, Reservation> reservations = new HashMap<>();
    final List<Restock> restocks = new ArrayList<>();

    /** Only those of an order. */
    final List<Transfer> transfers = new ArrayList<>();

    final Map<UUID, Payment> payments = new HashMap<>();
    final Map<UUID, CardPayment> cardPayments = new HashMap<>();
    final List<Notification> notifications = new ArrayList<>();
    final Map<UUID, OutboxRow> outboxes = new HashMap<>();
    final Map<String, Map<UUID, InboxRow>> inboxes = new HashMap<>();

    /** Orders with an open work order or a parked event. */
    final Set<UUID> waitingForDecision = new HashSet<>();

    /** Orders with an event that a service has not handled: it is parked, or was skipped. */
    final Set<UUID> withUnhandledEvents = new HashSet<>();

    /** Parked events, by service. */
    final Map<String, Set<UUID>> parked = new HashMap<>();

    /** Orders with a refund that account-service will retry, or with an open call to the provider. */
    final Set<UUID> planned = new HashSet<>();

    private static final Map<String, List<String>> SECTIONS = Map.of(
            "order", List.of("orders", "refunds"),
            "inventory", List.of("reservations", "restocks"),
            "account", List.of("transfers", "payments", "refunds", "cardPayments", "providerCalls"),
            "notification", List.of("notifications", "cardNotifications"));

    private static final List<String> COMMON = List.of("outbox", "inbox", "parkedEventsInWindow", "workOrdersInWindow");

    /** Replicas of 0.8.0 list all open parked events and work orders for each window. */
    private static final List<String> COMMON_OF_0_8 = List.of("outbox", "inbox", "parkedEvents", "workOrders");

    /** The state of a refund in account-service that its next inquiry can complete. */
    private static final int PENDING = 7;

    private final Set<UUID> withPendingRefund = new HashSet<>();
    private final Findings findings;

    private StatementRows(Findings findings) {
        this.findings = findings;
    }

    /** @param findings receives the rows that no rule covers */
    static StatementRows of(Statements statements, Window window, Findings findings) {
        var rows = new StatementRows(findings);
        for (String service : Statements.SERVICES) {
            BiConsumer<String, JsonNode> add = (section, row) -> rows.add(service, section, row);
            if (!statements.readIfKnown(service, window, sections(service, COMMON), add)) {
                statements.read(service, window, sections(service, COMMON_OF_0_8), add);
            }
        }
        // An outside refund can be posted one inquiry before the order learns of it.
        rows.withPendingRefund.stream()
                .filter(order ->
                        rows.cardPayments.getOrDefault(order, CardPayment.NONE).scheduled())
                .forEach(rows.planned::add);
        return rows;
    }

    private static List<String> sections(String service, List<String> common) {
        return Stream.concat(SECTIONS.getOrDefault(service, List.of()).stream(), common.stream())
                .toList();
    }

    /** The events in any outbox or inbox. */
    Set<UUID> eventIds() {
        var ids = new HashSet<>(outboxes.keySet());
        inboxes.values().forEach(inbox -> ids.addAll(inbox.keySet()));
        return ids;
    }

    private void add(String service, String section, JsonNode row) {
        switch (section) {
            case "orders" -> orders.put(id(row, "orderId"), order(row));
            case "refunds" -> {
                if (service.equals("order")) {
                    refunds.add(new Refund(
                            id(row, "orderId"),
                            text(row, "refundNo"),
                            row.path("amount").asLong(),
                            row.path("state").asInt(),
                            lines(row.path(row.hasNonNull("restocked") ? "restocked" : "restock")),
                            row.path("reversed").asBoolean(),
                            row.hasNonNull("restocked")));
                } else if (!row.path("nextAttemptAt").isNull()) {
                    planned.add(id(row, "orderId"));
                } else if (row.path("state").asInt() == PENDING) {
                    withPendingRefund.add(id(row, "orderId"));
                }
            }
            case "reservations" ->
                reservations.put(
                        id(row, "orderId"),
                        new Reservation(
                                id(row, "orderId"),
                                text(row, "merchantId"),
                                row.path("state").asInt(),
                                lines(row.path("lines"))));
            case "restocks" ->
                restocks.add(new Restock(
                        id(row, "orderId"), text(row, "refundNo"), text(row, "merchantId"), lines(row.path("lines"))));
            case "transfers" -> transfer(row);
            case "payments" ->
                payments.put(
                        id(row, "orderId"),
                        new Payment(
                                id(row, "orderId"),
                                text(row, "merchantId"),
                                row.path("state").asInt()));
            case "cardPayments" -> cardPayments.put(id(row, "orderId"), CardPayment.of(row));
            case "providerCalls" -> {
                if (row.path("open").asBoolean()) {
                    planned.add(id(row, "orderId"));
                }
            }
            case "notifications", "cardNotifications" ->
                notifications.add(new Notification(
                        id(row, "orderId"),
                        text(row, "merchantId"),
                        text(row, "kind"),
                        row.path(row.has("reference") ? "reference" : "refundNo")
                                .asText("")));
            case "outbox" -> outboxes.put(id(row, "id"), announced(service, row));
            case "inbox" -> {
                if (isBetweenServices(row)) {
                    inboxes.computeIfAbsent(text(row, "consumer"), consumer -> new HashMap<>())
                            .put(
                                    id(row, "eventId"),
                                    new InboxRow(
                                            id(row, "eventId"),
                                            text(row, "topic"),
                                            Instant.parse(text(row, "receivedAt")),
                                            row.path("skipped").asBoolean(false)));
                }
            }
            case "parkedEventsInWindow", "parkedEvents" -> parked(row);
            case "workOrdersInWindow", "workOrders" ->
                waits(
                        id(row, "aggregateId"),
                        "EVENT_PARKED".equals(row.path("kind").textValue()));
            default ->
                throw new StatementUnavailable(
                        "the statement of " + service + " has a section that was not requested: " + section);
        }
    }

    /** An order with a parked event waits for a decision, too. */
    private void parked(JsonNode row) {
        UUID event = uuid(row.path("eventId").textValue());
        if (event != null && isBetweenServices(row)) {
            parked.computeIfAbsent(text(row, "consumer"), consumer -> new HashSet<>())
                    .add(event);
        }
        waits(uuid(row.path("key").textValue()), true);
    }

    /** The orders are the first section of the first statement, so all are known by now. */
    private void waits(@Nullable UUID order, boolean unhandled) {
        if (order != null && orders.containsKey(order)) {
            waitingForDecision.add(order);
            if (unhandled) {
                withUnhandledEvents.add(order);
            }
        }
    }

    /** No rule covers other events, and all whose id has no time are in the first window. */
    private static boolean isBetweenServices(JsonNode event) {
        return !PublishedEvent.PUBLIC_TOPICS.contains(event.path("topic").asText());
    }

    static Order order(JsonNode row) {
        return new Order(
                id(row, "orderId"),
                text(row, "merchantId"),
                text(row, "merchantId") + "/" + text(row, "payerAccountId"),
                row.path(row.hasNonNull("capturedAmount") ? "capturedAmount" : "amount")
                        .asLong(),
                text(row, "currency"),
                row.path("state").asInt(),
                row.path("refundedAmount").asLong(),
                lines(row.path(row.hasNonNull("confirmedLines") ? "confirmedLines" : "lines")),
                !row.path("deadlineAt").isNull(),
                row.hasNonNull("payment") ? card(row) : null);
    }

    private static CardOrder card(JsonNode order) {
        var captures = new LinkedHashMap<String, Boolean>();
        order.path("captures")
                .forEach(one ->
                        captures.put(text(one, "captureNo"), text(one, "status").equals("FAILED")));
        return new CardOrder(
                order.path("payment").path("method").asText().equals("CHECKOUT"),
                order.path("payment").path("capture").asText().equals("MANUAL"),
                order.hasNonNull("captureBefore") || !captures.isEmpty(),
                captures);
    }

    private void transfer(JsonNode row) {
        TransferKind kind = TransferKind.of(text(row, "kind"));
        if (kind == null) {
            findings.add(
                    "transfer-of-unknown-kind",
                    windowId(row),
                    text(row, "transferId"),
                    null,
                    text(row, "kind") + " from " + text(row, "debitAccount") + " to " + text(row, "creditAccount"),
                    text(row, "currency"),
                    row.path("amount").asLong());
            return;
        }
        findings.count("transfers", 1);
        var transfer = new Transfer(
                id(row, "transferId"),
                text(row, "debitAccount"),
                text(row, "creditAccount"),
                row.path("amount").asLong(),
                text(row, "currency"),
                kind,
                uuid(row.path("orderId").textValue()),
                row.path("refundNo").textValue(),
                uuid(row.path("pendingOf").textValue()),
                uuid(row.path("workOrderId").textValue()),
                row.path("providerRef").textValue());
        if (transfer.order() != null) {
            transfers.add(transfer);
        } else if (needsOrder(transfer)) {
            findings.add(
                    "transfer-without-order",
                    transfer.id(),
                    transfer.id().toString(),
                    null,
                    transfer.kind() + " of " + Amounts.format(transfer.amount(), transfer.currency()),
                    transfer.currency(),
                    transfer.amount());
        }
    }

    private static boolean needsOrder(Transfer transfer) {
        return switch (transfer.kind()) {
            case DEPOSIT, WITHDRAWAL, FEE, SETTLEMENT -> false;
            case ADJUSTMENT, RETURN, PAY_OUT -> transfer.workOrder() == null;
            default -> true;
        };
    }

    /** An id in the window that lists this transfer. A difference closes when the window of its id no longer has it. */
    private static UUID windowId(JsonNode transfer) {
        return transfer.hasNonNull("orderId")
                ? id(transfer, "orderId")
                : new UUID(
                        Instant.parse(text(transfer, "createdAt")).toEpochMilli() << 16,
                        id(transfer, "transferId").getLeastSignificantBits());
    }

    private static OutboxRow announced(String service, JsonNode row) {
        return new OutboxRow(
                id(row, "id"),
                service,
                text(row, "topic"),
                text(row, "type"),
                text(row, "key"),
                Instant.parse(text(row, "createdAt")),
                row.path("relayed").asBoolean());
    }

    private static List<Line> lines(JsonNode json) {
        var lines = new ArrayList<Line>();
        for (JsonNode line : json) {
            if (line.path("kind").asText("STOCKED").equals("STOCKED")) {
                lines.add(new Line(text(line, "sku"), line.path("quantity").asLong()));
            }
        }
        return List.copyOf(lines);
    }

    static UUID id(JsonNode row, String member) {
        return UUID.fromString(text(row, member));
    }

    static @Nullable UUID uuid(@Nullable String text) {
        try {
            return text == null ? null : UUID.fromString(text);
        } catch (IllegalArgumentException noUuid) {
            return null;
        }
    }

    private static String text(JsonNode row, String member) {
        String text = row.path(member).textValue();
        if (text == null) {
            throw new StatementUnavailable("a statement has a row without " + member + ": " + row);
        }
        return text;
    }
}
