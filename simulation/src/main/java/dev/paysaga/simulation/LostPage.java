package dev.paysaga.simulation;

import static dev.paysaga.explorer.Command.Origin.OUTSIDE;
import static dev.paysaga.explorer.Command.Origin.SYSTEM;

import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.policy.LostNumber;
import dev.paysaga.explorer.Command;
import dev.paysaga.explorer.Step;
import dev.paysaga.simulation.AccountRole.Money;
import dev.paysaga.simulation.ProviderBooks.Stage;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A payment page from before a restore of all services. The services have nothing about it, so the shop places its order again.
 *
 * @param known what account-service has stored about it; null until its search has found it
 */
record LostPage(ProviderBooks books, @Nullable LostNumber known) {

    static final String CLOSES = "worker closes the lost page";

    static List<Command> commands() {
        return List.of(
                PaymentWorld.command(
                        "a restore loses a page with the order's number",
                        AccountRole.NAME,
                        1,
                        OUTSIDE,
                        (local, shared) -> {
                            var money = (Money) local;
                            return money.payment().status() == Payment.Status.UNSEEN
                                    ? step(money, new LostPage(ProviderBooks.NEW, null), shared)
                                    : null;
                        }),
                atProvider("payer pays the lost page", books -> books.move(Stage.OPEN, Stage.HELD)),
                atProvider("payer submits a debit on the lost page", books -> books.move(Stage.OPEN, Stage.PROCESSING)),
                atProvider("the lost debit fails", books -> books.move(Stage.PROCESSING, Stage.FAILED)),
                atProvider("the lost hold is captured", books -> books.capture(SampleData.PRICE, null)),
                atProvider("the lost hold is released", books -> books.move(Stage.HELD, Stage.RELEASED)),
                change(
                        "the search finds the lost page",
                        SYSTEM,
                        page -> page.known == null ? new LostPage(page.books, LostNumber.UNDECIDED) : page),
                change(
                        "worker inquires about the lost page",
                        SYSTEM,
                        page -> page.known == null
                                ? page
                                : new LostPage(page.books, LostNumber.of(page.books.snapshot(SampleData.PRICE)))),
                change(
                        CLOSES,
                        SYSTEM,
                        page -> page.known == LostNumber.UNDECIDED
                                ? page.with(page.books.move(Stage.OPEN, Stage.PAGE_CLOSED))
                                : page));
    }

    private LostPage with(@Nullable ProviderBooks next) {
        return next == null ? this : new LostPage(next, known);
    }

    private static Command atProvider(String name, Function<ProviderBooks, @Nullable ProviderBooks> change) {
        return change(name, OUTSIDE, page -> page.with(change.apply(page.books)));
    }

    private static Command change(String name, Command.Origin origin, UnaryOperator<LostPage> change) {
        return PaymentWorld.command(name, AccountRole.NAME, Command.UNLIMITED, origin, (local, shared) -> {
            var money = (Money) local;
            LostPage page = money.provider().lost();
            return page == null || change.apply(page).equals(page) ? null : step(money, change.apply(page), shared);
        });
    }

    private static Step step(Money money, LostPage next, Object shared) {
        return Step.of(money.with(money.payment(), money.provider().with(next)), shared);
    }
}
