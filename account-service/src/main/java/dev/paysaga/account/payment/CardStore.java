package dev.paysaga.account.payment;

import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.CardCall;
import dev.paysaga.account.payment.domain.CardCalls;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.saga.AfterCommit;
import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.jdbc.Rows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The provider's part of payments: {@code card_payments}, {@code provider_calls} and {@code provider_references}. */
@Component
public final class CardStore {

    public static final String DUE_NOW = "update card_payments set routine = false, due_at = least(due_at, now())";

    private static final JsonMapper JSON = JsonMapper.shared();

    /** The rows of releases up to 0.7.0 lack {@code accepted}. */
    private static final ObjectReader PURPOSES =
            JSON.readerFor(Card.Purposes.class).without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);

    private static final BatchStatement<Payment> SAVE_CARDS = new BatchStatement<Payment>("""
            insert into card_payments ({columns}) select * from unnest({arrays})
            on conflict (order_id) do update
            set card = excluded.card, inquire_first = excluded.inquire_first, capture_before = excluded.capture_before,
                disputed = excluded.disputed, shown = excluded.shown, purposes = excluded.purposes
            """)
            .uuid("order_id", Payment::orderId)
            .uuid("provider_account_id", row -> row.requireCard().providerAccountId())
            .jsonb("card", row -> json(row.requireCard()))
            .jsonb("purposes", row -> json(row.requireCard().purposes()))
            .text(
                    "inquire_first",
                    row -> CardCalls.needsSnapshot(row) ? row.requireCard().pageReference() : null)
            .timestamptz("capture_before", row -> row.requireCard().captureBefore())
            .bool("disputed", row -> row.requireCard().hasOpenDispute())
            .integer(
                    "shown",
                    row -> row.requireCard().snapshot() instanceof Snapshot last
                            ? last.status().progress()
                            : 0);

    /** What a call asks for never changes once it is sent. */
    private static final BatchStatement<Call> SAVE_CALLS = new BatchStatement<Call>("""
            insert into provider_calls ({columns}) select * from unnest({arrays})
            on conflict (order_id, call_id) do update
            set amount = excluded.amount, planned_at = excluded.planned_at,
                state = excluded.state, open = excluded.open, sends = excluded.sends, first_sent_at = excluded.first_sent_at,
                key_spent = excluded.key_spent, refusal = excluded.refusal, reported = excluded.reported,
                last_status = excluded.last_status, request_id = excluded.request_id, detail = excluded.detail
            """)
            .uuid("order_id", Call::orderId)
            .integer("position", Call::position)
            .uuid("call_id", row -> row.call().id())
            .text("kind", row -> row.call().kind().name())
            .text("number", row -> row.call().number())
            .integer("generation", row -> row.call().generation())
            .bigint("amount", row -> row.call().amount())
            .timestamptz("planned_at", row -> row.call().plannedAt())
            .text("state", row -> row.call().state().name())
            .bool("open", row -> row.call().open())
            .integer("sends", row -> row.call().sends())
            .timestamptz("first_sent_at", row -> row.call().firstSentAt())
            .bool("key_spent", row -> row.call().keySpent())
            .text("refusal", row -> row.call().refusal())
            .bool("reported", row -> row.call().reported())
            .integer("last_status", row -> row.call().trace().status())
            .text("request_id", row -> row.call().trace().requestId())
            .text("detail", row -> row.call().trace().detail());

    private static final BatchStatement<Reference> ADD_REFERENCES =
            new BatchStatement<Reference>("""
            insert into provider_references select * from unnest({arrays}) on conflict do nothing
            """).text("reference", Reference::id).uuid("order_id", Reference::orderId);

    private final JdbcOperations jdbc;
    private final ApplicationEventPublisher listeners;

    CardStore(JdbcOperations jdbc, ApplicationEventPublisher listeners) {
        this.jdbc = jdbc;
        this.listeners = listeners;
    }

    /** Leaves out the parts that most payments never use. */
    private static String json(Card card) {
        ObjectNode json = JSON.valueToTree(card.withCalls(List.of()));
        return json.remove(card.unusedParts()).toString();
    }

    private static @Nullable String json(Card.Purposes purposes) {
        return purposes.equals(Card.Purposes.NONE) ? null : JSON.writeValueAsString(purposes);
    }

    private static Card card(String json, @Nullable String purposes) {
        Card card = JSON.readValue(json, Card.class);
        return purposes == null ? card : card.with(PURPOSES.readValue(purposes), List.of());
    }

    /** The orders to which one of the provider's ids belongs. */
    List<UUID> ordersOf(String reference) {
        return jdbc.query(
                "select order_id from provider_references where reference = ?",
                (row, number) -> row.getObject(1, UUID.class),
                reference);
    }

    /** Makes those of these payments due that have a provider. */
    void makeDue(Collection<Payment> payments, RoundTrip trip) {
        List<Payment> due = payments.stream()
                .filter(payment -> payment.card() instanceof Card card && card.providerAccountId() != null)
                .toList();
        if (!due.isEmpty()) {
            trip.update(
                    DUE_NOW + ", hints = hints + 1, retries = 0 where order_id = any(?)",
                    column(due, UUID[]::new, Payment::orderId));
            due.stream()
                    .map(payment -> Objects.requireNonNull(payment.requireCard().providerAccountId()))
                    .distinct()
                    .forEach(this::wake);
        }
    }

    /** Notifies the workers of this provider account after the commit. */
    public void wake(UUID providerAccountId) {
        AfterCommit.run(() -> listeners.publishEvent(new CardsDue(providerAccountId)));
    }

    /** @return the cards by order id, to be read after the round trip */
    Supplier<Map<UUID, Card>> find(List<UUID> orderIds, RoundTrip trip) {
        var cards = new HashMap<UUID, Card>();
        var calls = new HashMap<UUID, List<CardCall>>();
        if (!orderIds.isEmpty()) {
            trip.query(
                    row -> {
                        UUID id = row.getObject(1, UUID.class);
                        if (!cards.containsKey(id)) {
                            cards.put(id, card(row.getString("card"), row.getString("purposes")));
                        }
                        if (row.getObject("call_id") != null) {
                            calls.computeIfAbsent(id, any -> new ArrayList<>()).add(call(row));
                        }
                    },
                    """
                    select order_id, p.card, p.purposes, c.* from card_payments p left join provider_calls c using (order_id)
                    where order_id = any(?) order by c.position
                    """,
                    (Object) orderIds.toArray(UUID[]::new));
        }
        return () -> {
            cards.replaceAll((id, card) -> card.withCalls(calls.getOrDefault(id, List.of())));
            return cards;
        };
    }

    private static CardCall call(ResultSet row) throws SQLException {
        return new CardCall(
                row.getObject("call_id", UUID.class),
                CardCall.Kind.valueOf(row.getString("kind")),
                row.getString("number"),
                row.getInt("generation"),
                row.getLong("amount"),
                row.getTimestamp("planned_at").toInstant(),
                CardCall.State.valueOf(row.getString("state")),
                row.getBoolean("open"),
                row.getInt("sends"),
                Rows.instant(row.getTimestamp("first_sent_at")),
                row.getBoolean("key_spent"),
                row.getString("refusal"),
                row.getBoolean("reported"),
                new Outcome.Trace(row.getInt("last_status"), row.getString("request_id"), row.getString("detail")));
    }

    private record Call(UUID orderId, int position, CardCall call) {}

    private record Reference(UUID orderId, String id) {}

    void save(LockedPayments locked, RoundTrip trip) {
        List<Payment> changed = locked.changedCards();
        if (changed.isEmpty()) {
            return;
        }
        var calls = new ArrayList<Call>();
        var references = new ArrayList<Reference>();
        for (Payment payment : changed) {
            Card before = locked.loaded(payment.orderId()).card();
            List<CardCall> all = payment.requireCard().calls();
            for (int i = 0; i < all.size(); i++) {
                if (before == null || !before.calls().contains(all.get(i))) {
                    calls.add(new Call(payment.orderId(), i, all.get(i)));
                }
            }
            Set<String> known = before == null ? Set.of() : before.references();
            payment.requireCard().references().stream()
                    .filter(id -> !known.contains(id))
                    .forEach(id -> references.add(new Reference(payment.orderId(), id)));
        }
        SAVE_CARDS.update(changed, trip);
        SAVE_CALLS.update(calls, trip);
        ADD_REFERENCES.update(references, trip);
    }
}
