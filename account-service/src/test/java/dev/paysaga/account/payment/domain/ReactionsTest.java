package dev.paysaga.account.payment.domain;

import static dev.paysaga.account.payment.domain.PaymentExamples.ATTEMPTS;
import static dev.paysaga.account.payment.domain.PaymentExamples.ORDER;
import static dev.paysaga.account.payment.domain.PaymentExamples.balance;
import static dev.paysaga.account.payment.domain.PaymentExamples.events;
import static dev.paysaga.account.payment.domain.PaymentExamples.merchantAccount;
import static dev.paysaga.account.payment.domain.PaymentExamples.orEmpty;
import static dev.paysaga.account.payment.domain.PaymentExamples.payment;
import static dev.paysaga.account.payment.domain.PaymentExamples.refundRequested;
import static dev.paysaga.account.payment.domain.PaymentExamples.stockReserved;
import static dev.paysaga.account.payment.domain.PaymentExamples.transfers;
import static dev.paysaga.account.payment.domain.PaymentExamples.wallet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Account.Kind;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The whole table: every status of a payment with every event. */
class ReactionsTest {

    @ParameterizedTest(name = "{0}, wallet {2}; event {1}: {3}, wallet {4}, transfers {5}, events {6}")
    @CsvSource(delimiter = '|', textBlock = """
            # status   | event           | wallet | becomes    | wallet | transfers             | events
            UNSEEN     | StockReserved   | 50/0   | AUTHORIZED | 50/30  | HOLD m/w m/t 30       | PaymentAuthorized
            UNSEEN     | StockReserved   | 50/21  | FAILED     | 50/21  |                       | PaymentDeclined INSUFFICIENT_FUNDS
            AUTHORIZED | StockReserved   | 50/30  | AUTHORIZED | 50/30  |                       | PaymentAuthorized
            CAPTURED   | StockReserved   | 20/0   | CAPTURED   | 20/0   |                       |
            REFUNDING  | StockReserved   | 20/0   | REFUNDING  | 20/0   |                       |
            REFUNDED   | StockReserved   | 50/0   | REFUNDED   | 50/0   |                       |
            REVERSED   | StockReserved   | 50/0   | REVERSED   | 50/0   |                       | PaymentDeclined ORDER_CANCELED
            FAILED     | StockReserved   | 50/0   | FAILED     | 50/0   |                       | PaymentDeclined INSUFFICIENT_FUNDS
            CANCELED   | StockReserved   | 50/0   | CANCELED   | 50/0   |                       | PaymentDeclined ORDER_CANCELED
            UNSEEN     | OrderConfirmed  | 50/0   | impossible |        |                       |
            AUTHORIZED | OrderConfirmed  | 50/30  | CAPTURED   | 20/0   | CAPTURE m/w m/t 30    | PaymentCaptured
            CAPTURED   | OrderConfirmed  | 20/0   | CAPTURED   | 20/0   |                       | PaymentCaptured
            REFUNDING  | OrderConfirmed  | 20/0   | REFUNDING  | 20/0   |                       | PaymentCaptured
            REFUNDED   | OrderConfirmed  | 50/0   | REFUNDED   | 50/0   |                       | PaymentCaptured
            REVERSED   | OrderConfirmed  | 50/0   | impossible |        |                       |
            FAILED     | OrderConfirmed  | 50/0   | impossible |        |                       |
            CANCELED   | OrderConfirmed  | 50/0   | impossible |        |                       |
            UNSEEN     | OrderCanceled   | 50/0   | CANCELED   | 50/0   |                       | PaymentVoided REFUSED_IN_ADVANCE
            AUTHORIZED | OrderCanceled   | 50/30  | REVERSED   | 50/0   | VOID m/w m/t 30       | PaymentVoided VOIDED
            CAPTURED   | OrderCanceled   | 20/0   | impossible |        |                       |
            REFUNDING  | OrderCanceled   | 20/0   | impossible |        |                       |
            REFUNDED   | OrderCanceled   | 50/0   | impossible |        |                       |
            REVERSED   | OrderCanceled   | 50/0   | REVERSED   | 50/0   |                       | PaymentVoided VOIDED
            FAILED     | OrderCanceled   | 50/0   | FAILED     | 50/0   |                       | PaymentVoided NOTHING_TO_UNDO
            CANCELED   | OrderCanceled   | 50/0   | CANCELED   | 50/0   |                       | PaymentVoided REFUSED_IN_ADVANCE
            UNSEEN     | RefundRequested | 50/0   | impossible |        |                       |
            AUTHORIZED | RefundRequested | 50/30  | impossible |        |                       |
            CAPTURED   | RefundRequested | 20/0   | CAPTURED   | 30/0   | REFUND m/t m/w 10 new | RefundCompleted
            REFUNDING  | RefundRequested | 20/0   | REFUNDING  | 30/0   | REFUND m/t m/w 10 new | RefundCompleted
            REFUNDED   | RefundRequested | 50/0   | REFUNDED   | 50/0   |                       | RefundFailed REFUND_EXCEEDS_CAPTURED
            REVERSED   | RefundRequested | 50/0   | impossible |        |                       |
            FAILED     | RefundRequested | 50/0   | impossible |        |                       |
            CANCELED   | RefundRequested | 50/0   | impossible |        |                       |
            """)
    void reacts(
            Payment.Status status,
            String event,
            String wallet,
            String becomes,
            String after,
            String transfers,
            String events) {
        Payment payment = payment(status);
        PaymentAccounts accounts = new PaymentAccounts(wallet(wallet, "OPEN"), merchantAccount("OPEN"));
        if (becomes.equals("impossible")) {
            assertThatExceptionOfType(ImpossibleTransition.class).isThrownBy(() -> react(event, payment, accounts));
            return;
        }
        Decision decision = react(event, payment, accounts);
        assertThat(decision.payment().status()).hasToString(becomes);
        assertThat(balance(decision)).isEqualTo(after);
        assertThat(transfers(decision)).isEqualTo(orEmpty(transfers));
        assertThat(events(decision)).isEqualTo(orEmpty(events));
        assertThat(decision.payment().version())
                .as("a new version exactly if the payment changes")
                .isEqualTo(decision.payment().equals(payment) ? payment.version() : payment.version() + 1);
    }

    @ParameterizedTest(name = "{0}, payer {2}, merchant {3}; event {1}: {4}, events {5}")
    @CsvSource(delimiter = '|', textBlock = """
            # status   | event           | payer   | merchant | becomes    | events
            UNSEEN     | StockReserved   | OPEN    | OPEN     | AUTHORIZED | PaymentAuthorized
            UNSEEN     | StockReserved   | BLOCKED | OPEN     | FAILED     | PaymentDeclined ACCOUNT_BLOCKED
            AUTHORIZED | StockReserved   | OPEN    | OPEN     | AUTHORIZED | PaymentAuthorized
            AUTHORIZED | OrderConfirmed  | OPEN    | OPEN     | CAPTURED   | PaymentCaptured
            AUTHORIZED | OrderConfirmed  | CLOSED  | CLOSED   | CAPTURED   | PaymentCaptured
            CAPTURED   | OrderConfirmed  | OPEN    | OPEN     | CAPTURED   | PaymentCaptured
            AUTHORIZED | OrderCanceled   | OPEN    | OPEN     | REVERSED   | PaymentVoided VOIDED
            CAPTURED   | RefundRequested | OPEN    | OPEN     | CAPTURED   | RefundFailed REFUND_EXCEEDS_CAPTURED
            """)
    void a_free_order_has_the_same_states_and_moves_nothing(
            Payment.Status status, String event, String payer, String merchant, String becomes, String events) {
        Payment payment = status == Payment.Status.UNSEEN
                ? Payment.unseen(ORDER)
                : new Payment(ORDER, "m", status, new Terms("m/w", "m/t", "EUR", 0, null, null), null, List.of(), 1);
        var accounts = new PaymentAccounts(wallet("0/0", payer), merchantAccount(merchant));

        Decision decision = event.equals("StockReserved")
                ? Reactions.on(stockReserved(0), payment, accounts)
                : react(event, payment, accounts);

        assertThat(decision.payment().status()).hasToString(becomes);
        assertThat(events(decision)).isEqualTo(events);
        assertThat(decision.transfers()).isEmpty();
        assertThat(decision.workOrders()).isEmpty();
        assertThat(decision.accounts()).isEqualTo(accounts);
    }

    @ParameterizedTest(name = "payer {0} in {1}, {2} of 30; merchant {3}: {4}")
    @CsvSource(delimiter = '|', textBlock = """
            # payer | currency | wallet | merchant | reason
            none    | EUR      | 50/0   | OPEN    | UNKNOWN_ACCOUNT
            foreign | EUR      | 50/0   | OPEN    | UNKNOWN_ACCOUNT
            merchant | EUR      | 50/0   | OPEN    | UNKNOWN_ACCOUNT
            none    | EUR      | 50/0   | none    | UNKNOWN_ACCOUNT
            BLOCKED | EUR      | 50/0   | OPEN    | ACCOUNT_BLOCKED
            BLOCKED | USD      | 20/0   | none    | ACCOUNT_BLOCKED
            CLOSED  | EUR      | 50/0   | OPEN    | ACCOUNT_CLOSED
            OPEN    | USD      | 50/0   | OPEN    | CURRENCY_MISMATCH
            OPEN    | USD      | 50/0   | none    | CURRENCY_MISMATCH
            OPEN    | EUR      | 50/0   | none    | UNKNOWN_MERCHANT_ACCOUNT
            OPEN    | EUR      | 20/0   | none    | UNKNOWN_MERCHANT_ACCOUNT
            OPEN    | EUR      | 50/0   | BLOCKED | ACCOUNT_BLOCKED
            OPEN    | EUR      | 50/0   | CLOSED  | ACCOUNT_CLOSED
            OPEN    | EUR      | 29/0   | OPEN    | INSUFFICIENT_FUNDS
            OPEN    | EUR      | 59/30  | OPEN    | INSUFFICIENT_FUNDS
            """)
    void declines_for_the_first_reason_and_repeats_it(
            String payer, String currency, String wallet, String merchant, String reason) {
        Account account = switch (payer) {
            case "none" -> null;
            case "foreign" -> new Account("n", "w", Kind.WALLET, "EUR", Account.Status.OPEN, 50, 0);
            case "merchant" -> Account.open("m", "w", Kind.MERCHANT, "EUR");
            default -> wallet(currency, wallet, payer);
        };
        var accounts = new PaymentAccounts(account, merchant.equals("none") ? null : merchantAccount(merchant));

        Decision decision = Reactions.on(stockReserved(30), Payment.unseen(ORDER), accounts);

        assertThat(decision.payment().status()).isEqualTo(Payment.Status.FAILED);
        assertThat(events(decision)).isEqualTo("PaymentDeclined " + reason);
        assertThat(decision.transfers()).isEmpty();
        assertThat(decision.accounts()).isEqualTo(accounts);
        assertThat(Reactions.on(stockReserved(30), decision.payment(), accounts).events())
                .isEqualTo(decision.events());
    }

    @ParameterizedTest(name = "payer {0}, merchant {1}: the capture credits {2}, {3}")
    @CsvSource(delimiter = '|', textBlock = """
            # payer | merchant | transfers                     | events
            OPEN    | OPEN     | CAPTURE m/w m/t 30            | PaymentCaptured
            BLOCKED | OPEN     | CAPTURE m/w m/t 30            | PaymentCaptured
            CLOSED  | OPEN     | CAPTURE m/w m/t 30            | PaymentCaptured
            OPEN    | BLOCKED  | CAPTURE m/w ~/SUSPENSE-EUR 30 | PaymentCaptured, WorkOrderOpened CAPTURE_SUSPENDED
            BLOCKED | CLOSED   | CAPTURE m/w ~/SUSPENSE-EUR 30 | PaymentCaptured, WorkOrderOpened CAPTURE_SUSPENDED
            """)
    void captures_in_every_status_of_the_payer(String payer, String merchant, String transfers, String events) {
        var accounts = new PaymentAccounts(wallet("50/30", payer), merchantAccount(merchant));
        Decision decision = react("OrderConfirmed", payment(Payment.Status.AUTHORIZED), accounts);
        assertThat(balance(decision)).isEqualTo("20/0");
        assertThat(transfers(decision)).isEqualTo(transfers);
        assertThat(events(decision)).isEqualTo(events);
        assertThat(decision.workOrders()).hasSize(merchant.equals("OPEN") ? 0 : 1);
        assertThat(decision.workOrders()).allMatch(workOrder -> workOrder.suspended() == 30 && workOrder.isOpen());
    }

    @Test
    void an_overdue_hold_gets_a_work_order_while_it_is_authorized() {
        for (Payment.Status status : Payment.Status.values()) {
            Decision decision = Reactions.holdOverdue(payment(status), PaymentAccounts.NONE);
            assertThat(events(decision))
                    .isEqualTo(status == Payment.Status.AUTHORIZED ? "WorkOrderOpened HOLD_UNDECIDED" : "");
            assertThat(decision.payment()).isEqualTo(payment(status));
        }
    }

    @Test
    void negative_totals_and_empty_refunds_are_impossible() {
        var accounts = new PaymentAccounts(wallet("50/0", "OPEN"), merchantAccount("OPEN"));
        assertThatExceptionOfType(ImpossibleTransition.class)
                .isThrownBy(() -> Reactions.on(stockReserved(-1), Payment.unseen(ORDER), accounts));
        for (long amount : List.of(0L, -1L)) {
            assertThatExceptionOfType(ImpossibleTransition.class)
                    .isThrownBy(() -> RefundReactions.on(
                            refundRequested("r", amount), payment(Payment.Status.CAPTURED), accounts, ATTEMPTS));
        }
    }

    @Test
    void the_largest_amount_is_held_captured_and_refunded_exactly() {
        var accounts = new PaymentAccounts(wallet(Long.MAX_VALUE + "/0", "OPEN"), merchantAccount("OPEN"));
        Decision held = Reactions.on(stockReserved(Long.MAX_VALUE), Payment.unseen(ORDER), accounts);
        assertThat(balance(held)).isEqualTo(Long.MAX_VALUE + "/" + Long.MAX_VALUE);
        Decision captured = react("OrderConfirmed", held.payment(), held.accounts());
        assertThat(balance(captured)).isEqualTo("0/0");
        Decision refunded = RefundReactions.on(
                refundRequested("r", Long.MAX_VALUE), captured.payment(), captured.accounts(), ATTEMPTS);
        assertThat(balance(refunded)).isEqualTo(Long.MAX_VALUE + "/0");
    }

    private static Decision react(String event, Payment payment, PaymentAccounts accounts) {
        return switch (event) {
            case "StockReserved" -> Reactions.on(stockReserved(30), payment, accounts);
            case "OrderConfirmed" -> Reactions.on(new OrderConfirmed(ORDER, "m"), payment, accounts);
            case "OrderCanceled" -> Reactions.on(new OrderCanceled(ORDER, "m", "TIMED_OUT"), payment, accounts);
            case "RefundRequested" -> RefundReactions.on(refundRequested("new", 10), payment, accounts, ATTEMPTS);
            default -> throw new IllegalArgumentException(event);
        };
    }
}
