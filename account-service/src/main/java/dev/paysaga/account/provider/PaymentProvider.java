package dev.paysaga.account.provider;

import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.statements.Line;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One merchant's account at a provider. Thread-safe. Never call it in a database transaction. */
public interface PaymentProvider {
    /**
     * Checks that the API key may send every request of this adapter. Changes nothing at the provider.
     *
     * @throws ProviderFailure KEY_REJECTED names each missing permission
     */
    Identity identify() throws ProviderFailure;

    /** As {@link #identify}, but a failure stops the account's payments. So it may leave out what only settlement needs. */
    default Identity checkStoredKey() throws ProviderFailure {
        return identify();
    }

    /** Sends the call at most once: a hidden retry would make a refusal uncertain. Every failure is an outcome. */
    Outcome send(ProviderCall call);

    /**
     * Reads the current state, with all refunds and disputes. A payment that cannot be found is a failure, never CLOSED.
     *
     * @param pageRef the reference with which {@link ProviderCall.Start} was accepted
     */
    Snapshot inquire(String pageRef) throws ProviderFailure;

    /**
     * As {@link #inquire(String)}, and as current. An earlier snapshot lets the adapter choose a cheaper request.
     *
     * @param earlier any snapshot of this page, or null
     */
    default Snapshot inquire(String pageRef, @Nullable Snapshot earlier) throws ProviderFailure {
        return inquire(pageRef);
    }

    /**
     * Checks a callback's signature and age. Sends no request.
     *
     * @param header looks up a request header by name
     * @param body as received
     * @return empty if the callback concerns no payment
     */
    List<Hint> verify(Function<String, @Nullable String> header, byte[] body) throws InvalidCallback;

    /**
     * Lists what changed at or after {@code since}, in any order, for at least 30 days back. Replaces lost callbacks.
     *
     * @param page null, or {@link HintPage#next()} of the previous page
     */
    HintPage changes(Instant since, @Nullable String page) throws ProviderFailure;

    /**
     * Lists every page that a {@link ProviderCall.Start} created between the two times, in any order, state and age. After a restore,
     * it finds the payments that the database lacks.
     *
     * @param next null, or {@link OrderPages#next()} of the previous result
     */
    default OrderPages pages(Instant from, Instant until, @Nullable String next) throws ProviderFailure {
        throw new ProviderFailure(
                ProviderFailure.Kind.NOT_UNDERSTOOD,
                "the adapter cannot list payment pages; compare the provider's dashboard with the orders");
    }

    /** Whether {@link #pages} works. After a restore, new payments then wait for their pages until it has listed the lost ones. */
    default boolean listsPages() {
        return false;
    }

    /** What the provider owes in this currency, in minor units, including funds that are not yet available. */
    long balance(String currency) throws ProviderFailure;

    /**
     * Lists every change of that balance at or after {@code since}, newest first. Each line has an id, and a date in the zone of
     * {@code since}.
     *
     * @param page null, or {@link LinePage#next()} of the previous page
     */
    LinePage transactions(String currency, ZonedDateTime since, @Nullable String page) throws ProviderFailure;

    /**
     * Finds the payment of a refund's or dispute's line, at any age. Without it, a change that {@link #changes} no longer lists goes to suspense.
     *
     * @param reference the id of the refund or dispute; null if the statement lacks it
     * @return ids of the payment, as in {@link Hint#references}; empty if the provider has no such transaction
     */
    default Set<String> paymentOf(Line.Kind kind, String transactionId, @Nullable String reference)
            throws ProviderFailure {
        return Set.of();
    }

    /** @throws ProviderFailure if the adapter cannot manage them */
    default CallbackEndpoints callbackEndpoints() throws ProviderFailure {
        throw new ProviderFailure(ProviderFailure.Kind.NOT_UNDERSTOOD, "This provider's adapter cannot create it.");
    }

    /** @param next null on the last page */
    record LinePage(List<Line> lines, @Nullable String next) {}

    /**
     * @param live false for test money
     * @param canCharge whether the provider lets the account take live payments; true if it does not tell
     */
    record Identity(String accountId, boolean live, boolean canCharge) {}

    /**
     * @param reference with which {@link ProviderCall.Start} was accepted
     * @param tag of that call; null if the page has none. An adapter that returns tags must list the newest pages first
     * @param orderReference of that call; null if the page has none
     */
    record OrderPage(
            String reference,
            UUID orderId,
            String orderNo,
            @Nullable UUID tag,
            @Nullable String orderReference) {}

    /** @param next null in the last result */
    record OrderPages(List<OrderPage> pages, @Nullable String next) {}

    /** @param next null on the last page */
    record HintPage(List<Hint> hints, @Nullable String next) {}
}
