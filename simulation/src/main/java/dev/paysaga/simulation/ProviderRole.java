package dev.paysaga.simulation;

import static dev.paysaga.account.provider.domain.Snapshot.RefundStatus.FAILED;
import static dev.paysaga.account.provider.domain.Snapshot.RefundStatus.PENDING;
import static dev.paysaga.account.provider.domain.Snapshot.RefundStatus.SUCCEEDED;
import static dev.paysaga.explorer.Command.Origin.OUTSIDE;
import static dev.paysaga.explorer.Command.Origin.SYSTEM;

import dev.paysaga.account.provider.domain.Snapshot.RefundStatus;
import dev.paysaga.account.provider.domain.Snapshot.ReviewStatus;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.explorer.Command;
import dev.paysaga.simulation.AccountRole.Bank;
import dev.paysaga.simulation.AccountRole.Money;
import dev.paysaga.simulation.PaymentWorld.Option;
import dev.paysaga.simulation.ProviderBooks.Method;
import dev.paysaga.simulation.ProviderBooks.Stage;
import dev.paysaga.simulation.ProviderMove.Delivery;
import dev.paysaga.wire.Operations.Decision.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The card provider in the simulation, with its payer and dashboard, and the worker that calls it. Calls are synchronous and not
 * events, so these are commands on the state of {@link AccountRole}. Its decisions never see the {@link Provider} in that state.
 */
final class ProviderRole {

    private final PaymentWorld world;
    private final CardWorker worker;
    private final List<Command> commands = new ArrayList<>();

    private ProviderRole(PaymentWorld world, CardWorker worker) {
        this.world = world;
        this.worker = worker;
    }

    static List<Command> commands(PaymentWorld world, CardWorker worker) {
        var role = new ProviderRole(world, worker);
        role.calls();
        role.changes();
        role.otherMethods();
        role.operator();
        if (world.faults().provider() > 0) {
            role.faults();
        }
        return role.commands;
    }

    private void calls() {
        boolean hints = !world.has(Option.NO_HINTS);
        boolean lost = world.has(Option.LOST_REFUND);
        add("worker takes a turn", SYSTEM, 0, move -> !(lost && move.awaitsLostRefund()) && move.takeTurn(0, hints));
        if (lost) {
            add("a restore loses a refund", SYSTEM, 0, ProviderMove::loseRefund);
        }
        if (world.refunds() > 1 && (Returns.of(world) == null || world.faults().provider() > 0)) {
            add("worker takes a turn with its second call", SYSTEM, 0, move -> move.takeTurn(1, hints));
        }
        add("provider responds", SYSTEM, 0, move -> move.send(Delivery.NORMAL));
    }

    /** Takes any action that a work order's kind offers, at any time. */
    private void operator() {
        for (Kind kind : Kind.values()) {
            if (!kind.isDifference() && kind != Kind.REFUND_UNCLEAR) {
                for (Action action : WorkOrderKind.valueOf(kind.name()).actions()) {
                    add(
                            "operator resolves " + kind + " with " + action,
                            OUTSIDE,
                            0,
                            move -> move.decide(kind, action.name(), null));
                }
            }
        }
        add("staff answer REFUND_UNCLEAR", OUTSIDE, 0, ProviderMove::answer);
        if (Returns.of(world) instanceof Returns returns) {
            for (Action action : WorkOrderKind.REFUND_OWED.actions()) {
                for (Meant item : List.of(returns.first(), returns.second())) {
                    add(
                            "operator resolves the debt for " + item.item() + " with " + action,
                            OUTSIDE,
                            0,
                            move -> move.decideAbout(item.item(), action.name()));
                }
            }
        }
    }

    private void faults() {
        fault("the request is lost", Delivery.REQUEST_LOST);
        fault("the response is lost", Delivery.RESPONSE_LOST);
        fault("worker crashes with its request in flight", Delivery.DELAYED);
        fault("provider stores a 500", Delivery.ERROR);
        fault("provider stores a 500 and continues", Delivery.ERROR_WITH_EFFECT);
        fault("provider refuses this send", Delivery.REFUSAL);
        fault("provider stores a refusal", Delivery.STORED_REFUSAL);
        add("worker is down for a day", OUTSIDE, 1, ProviderMove::passADay);
        add("a day passes", SYSTEM, 0, move -> move.waitsForTomorrow() && move.passADay());
        for (int i = 0; i < world.faults().provider(); i++) {
            int index = i;
            add("delayed request " + (i + 1) + " arrives", SYSTEM, 0, move -> move.deliverDelayed(index));
            add("failed request " + (i + 1) + " takes effect", SYSTEM, 0, move -> move.finishFailed(index));
        }
        if (world.has(Option.WRONG_SNAPSHOT)) {
            add("provider shows a wrong snapshot", OUTSIDE, 1, ProviderMove::showWrongSnapshot);
        }
        if (world.has(Option.PAUSED_WORKER)) {
            add("worker pauses after an inquiry", OUTSIDE, 1, ProviderMove::pauseAfterInquiry);
            add("the paused worker continues", SYSTEM, 0, ProviderMove::resume);
        }
        if (world.has(Option.RESTORE)) {
            add("a restore loses the record of sends", OUTSIDE, 0, move -> move.changeCalls(CardWorker::restored));
        }
    }

    private void changes() {
        boolean inTime = world.has(Option.IN_TIME);
        add(
                "payer pays",
                inTime ? SYSTEM : OUTSIDE,
                0,
                move -> move.changeBooks(books -> books.move(Stage.OPEN, Stage.HELD)));
        if (!inTime) {
            change("the page expires", books -> books.move(Stage.OPEN, Stage.PAGE_CLOSED));
            change("the hold expires or is released in the dashboard", books -> books.move(Stage.HELD, Stage.RELEASED));
        }
        if (world.has(Option.LATE_PAYER)) {
            change("payer completes the closed page", books -> books.move(Stage.PAGE_CLOSED, Stage.HELD));
        }
        if (world.has(Option.DASHBOARD_CAPTURE)) {
            change("dashboard captures 1", books -> books.capture(1, null));
            change("dashboard captures all", books -> books.capture(SampleData.PRICE, null));
        }
        if (world.has(Option.DASHBOARD_REFUND)) {
            dashboard("dashboard refunds", SUCCEEDED);
        }
        if (world.has(Option.PENDING_IN_DASHBOARD)) {
            dashboard("dashboard begins a refund of", PENDING);
        }
        if (world.has(Option.LATE_FAILURES)) {
            change("the oldest refund fails late", books -> books.changeRefund(SUCCEEDED, FAILED));
            change("the newest refund fails late", ProviderBooks::failNewestRefund);
        }
        if (world.has(Option.FAILING_REFUNDS)) {
            add("provider leaves the refund pending", OUTSIDE, 0, move -> move.send(Delivery.REFUND_PENDING));
            add(
                    "the pending refund succeeds",
                    SYSTEM,
                    0,
                    move -> move.changeBooks(books -> books.changeRefund(PENDING, SUCCEEDED)));
            change("the pending refund fails", books -> books.changeRefund(PENDING, FAILED));
            change("a succeeded refund fails", books -> books.changeRefund(SUCCEEDED, FAILED));
        }
        if (world.has(Option.REVIEW)) {
            change("a fraud review opens", books -> books.changeReview(null, ReviewStatus.OPEN));
            change("the review is approved", books -> books.changeReview(ReviewStatus.OPEN, ReviewStatus.APPROVED));
        }
        if (world.has(Option.DISPUTE)) {
            change("payer disputes the charge", ProviderBooks::dispute);
            change("the dispute is won", ProviderBooks::winDispute);
        }
    }

    private void dashboard(String name, RefundStatus status) {
        if (Returns.of(world) instanceof Returns returns) {
            boolean again = world.has(Option.DASHBOARD_AGAIN);
            for (Meant item : world.has(Option.DASHBOARD_RETURNS)
                    ? List.of(returns.first(), returns.second())
                    : List.<Meant>of()) {
                add(
                        name + " the return " + item.item(),
                        OUTSIDE,
                        0,
                        move -> move.returnInDashboard(item, status, world.refunds()));
            }
            for (List<Meant> parts : returns.wishes(world)) {
                add(
                        Meant.number(name, parts),
                        OUTSIDE,
                        0,
                        move -> move.retryInDashboard(parts, status, world.refunds(), again));
            }
        } else if (world.has(Option.CLAIM)) {
            add(name + " 1", OUTSIDE, 0, move -> move.refundClaimInDashboard(status, world.attempts()));
        } else {
            add(name + " 1", OUTSIDE, 0, move -> move.refundInDashboard(status));
        }
    }

    /** The provider need not decide, so a processing payment is at rest, and the invariants of that apply. */
    private void otherMethods() {
        method(Option.IMMEDIATE, Method.IMMEDIATE, "pays at once");
        method(Option.NO_REFUNDS, Method.NO_REFUNDS, "pays by a method without refunds");
        method(Option.DEBIT, Method.DEBIT, "submits a debit");
        method(Option.SLOW_HOLD, Method.SLOW_HOLD, "starts a verification");
        if (world.has(Option.DEBIT) || world.has(Option.SLOW_HOLD)) {
            add("the refund's delay passes", SYSTEM, 0, move -> move.changeCalls(CardWorker::due));
            change("the processing payment succeeds", ProviderBooks::succeed);
            change("the processing payment fails", books -> books.move(Stage.PROCESSING, Stage.FAILED));
        }
        if (world.has(Option.OVERDUE)) {
            add("worker inquires, and a month passes", OUTSIDE, 0, ProviderMove::processForAMonth);
        }
    }

    private void method(Option option, Method method, String action) {
        if (world.has(option)) {
            change("payer " + action, books -> books.pay(Stage.OPEN, method));
        }
        if (world.has(option) && world.has(Option.LATE_PAYER)) {
            change("payer " + action + " on the closed page", books -> books.pay(Stage.PAGE_CLOSED, method));
        }
    }

    private void fault(String name, Delivery delivery) {
        add(name, OUTSIDE, 1, move -> move.send(delivery));
    }

    private void change(String name, Function<ProviderBooks, @Nullable ProviderBooks> change) {
        add(name, OUTSIDE, 0, move -> move.changeBooks(change));
    }

    private void add(String name, Command.Origin origin, int faults, Predicate<ProviderMove> action) {
        commands.add(PaymentWorld.command(name, AccountRole.NAME, Command.UNLIMITED, origin, (local, shared) -> {
            var money = (Money) local;
            int used = money.provider().faults() + faults;
            if (money.payment().card() == null || used > world.faults().provider()) {
                return null;
            }
            var move = new ProviderMove(worker, money, (Bank) shared);
            return action.test(move) ? move.step(used) : null;
        }));
    }
}
