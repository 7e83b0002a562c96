package dev.paysaga.events;

import static dev.paysaga.wire.Operations.Decision.Action.PAY_OUT;
import static dev.paysaga.wire.Operations.Decision.Action.POST_TO_SUSPENSE;
import static dev.paysaga.wire.Operations.Decision.Action.RESEND;
import static dev.paysaga.wire.Operations.Decision.Action.RETRY;
import static dev.paysaga.wire.Operations.Decision.Action.RETURN;
import static dev.paysaga.wire.Operations.Decision.Action.WRITE_OFF;

import dev.paysaga.wire.Operations.Decision.Action;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of {@link WorkOrderOpened#getKind}. A name is the stored code and part of derived ids, so it never changes. Later
 * releases add kinds.
 */
@SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
public enum WorkOrderKind {
    REFUND_SUSPENDED("account", "A refund did not reach the payer and is in suspense", RETRY, PAY_OUT, RETURN),
    CAPTURE_SUSPENDED("account", "The merchant's account refused a capture, which is in suspense", RETRY, PAY_OUT),
    HOLD_UNDECIDED("account", "A hold was neither captured nor voided in time", RESEND),
    REFUND_UNKNOWN("account", "The provider neither shows nor refused a refund", RETURN),
    PROVIDER_MISMATCH("account", "The provider's state of a payment cannot be applied", WRITE_OFF, RETURN),
    REPAID_TWICE("account", "A payer got money back twice, as through a refund and a dispute", WRITE_OFF),
    REFUND_OWED("account", "A card refund failed, and the payer is still owed its amount", PAY_OUT, WRITE_OFF),
    REFUND_UNCLEAR("account", "A card refund may repeat another one, or be a new return", RETRY, RETURN),
    CHARGED_BACK("account", "A dispute or returned debit took back money that the payer owes", WRITE_OFF),
    PAYMENT_LOST("account", "The provider has a card payment that was lost in a restore", WRITE_OFF),
    DIFFERENCE_SUSPENDED("account", "A posted difference is in suspense", RETURN, PAY_OUT),
    DIFFERENCE_NOT_POSTED("account", "A posting was refused or needed approval", POST_TO_SUSPENSE, WRITE_OFF),
    LINE_SUSPENDED("account", "An unmatched bank or provider statement line, or its excess, is in suspense", PAY_OUT),
    SETTLED_ELSEWHERE("account", "The provider reports payments whose money never reaches its balance", WRITE_OFF),
    DEPOSIT_PROPOSED("account", "A deposit awaits approval", WRITE_OFF),
    MATCH_PROPOSED("account", "A manual match awaits approval", WRITE_OFF),
    OPENING_BALANCE_PROPOSED("account", "An opening balance awaits approval", WRITE_OFF),
    REVERSAL_PROPOSED("account", "The reversal of an import awaits approval", WRITE_OFF),
    PROVIDER_ACCOUNT_PROPOSED(
            "account", "The provider account that would receive card payments awaits approval", WRITE_OFF),
    UNRELATED_TEXTS_PROPOSED("account", "Texts for unrelated business await approval", WRITE_OFF),
    SAGA_STUCK("order", "An order does not progress", RESEND, WRITE_OFF),
    DUPLICATE_ORDER("order", "A retry took the number of an order that was then restored", WRITE_OFF),
    ORDER_CHANGE_PROPOSED("order", "A cancellation, capture or refund awaits approval", WRITE_OFF),
    RESERVATION_UNDECIDED("inventory", "A reservation was neither committed nor released in time", WRITE_OFF),
    WEBHOOK_FAILING("notification", "Deliveries to a webhook endpoint keep failing", RETRY, WRITE_OFF),
    WEBHOOK_PROPOSED("notification", "A webhook address for a merchant that has orders awaits approval", WRITE_OFF),
    RECONCILIATION_DIFFERENCE("console", "Reconciliation found a lasting difference", POST_TO_SUSPENSE, WRITE_OFF),
    BACKUP_FAILING("console", "The last backup failed, or backups are overdue", WRITE_OFF),
    DISK_LOW("console", "The server's disk is running out of space", WRITE_OFF),
    EVENT_PARKED(null, "An event could not be processed", RETRY, WRITE_OFF),
    REQUESTS_LOST(null, "The database was replaced, so recent requests may be lost", WRITE_OFF),
    NOT_RECOVERED(null, "A recovery could not restore a published decision", WRITE_OFF),
    MISSING_AFTER_RECOVERY(null, "A restored order had used a deposit or receipt that was lost", WRITE_OFF),
    EVENTS_LOST(null, "Kafka lost events that could not be published again", WRITE_OFF),
    PROVIDER_KEY_REJECTED(
            "console",
            "The provider rejects a merchant's key, so its card payments fail or its refunds wait",
            WRITE_OFF),
    API_KEY_EXPIRING("console", "A shop's API key expires within two weeks", WRITE_OFF),
    PAID_TWICE("order", "A reference may have been paid twice", WRITE_OFF),
    OTHER_SENDER("console", "Paysaga applied events that another program wrote to a service's topic", WRITE_OFF),
    INVOICE_DIFFERENCE("account", "The bank transfers for a reference do not fit its price or its state", WRITE_OFF),
    WEBHOOK_SECRET_REPLACED(
            "notification",
            "A removed or demoted operator knew a webhook secret, so its receiver needs the new one",
            WRITE_OFF);

    private final @Nullable String service;
    private final String meaning;
    private final List<Action> actions;

    WorkOrderKind(@Nullable String service, String meaning, Action... actions) {
        this.service = service;
        this.meaning = meaning;
        this.actions = List.of(actions);
    }

    /** The kind with this code; null if this release does not know it. */
    public static @Nullable WorkOrderKind of(String code) {
        return Arrays.stream(values())
                .filter(kind -> kind.name().equals(code))
                .findFirst()
                .orElse(null);
    }

    /** The service that opens it; null if the starter opens it, in any service. */
    public @Nullable String service() {
        return service;
    }

    /** What has happened, in one line. */
    public String meaning() {
        return meaning;
    }

    /** The actions that can resolve it. The state of a particular work order may rule some out. */
    public List<Action> actions() {
        return actions;
    }

    /** Whether the action of this name is one of its {@link #actions}. */
    public boolean takes(String action) {
        return actions.stream().anyMatch(declared -> declared.name().equals(action));
    }
}
