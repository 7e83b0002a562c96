package dev.paysaga.cli.control;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.SandboxConnection;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.client.UnexpectedAnswer;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "sandbox", description = "Connects a merchant to the payment sandbox, so that it can take card orders.")
public final class SandboxCommand extends PaysagaCommand {
    private static final long SAMPLE_PRICE = 2_500;

    @Option(names = "--merchant", required = true, paramLabel = "M", description = "The merchant to connect.")
    private String merchantId = "";

    @Option(
            names = "--currency",
            defaultValue = "EUR",
            paramLabel = "EUR",
            description = "Opens the merchant's account in this currency if it has none.")
    private String currency = "";

    @Option(names = "--order", description = "Also place a sample order, and print its pay page.")
    private boolean order;

    @Option(
            names = "--method",
            paramLabel = "CARD",
            description =
                    "The sample order's payment method: CARD, or CHECKOUT, which in EUR also offers iDEAL and a debit.")
    private @Nullable Method method;

    enum Method {
        CARD,
        CHECKOUT
    }

    @Override
    public Integer call() {
        if (method != null && !order) {
            throw usageError("--method needs --order");
        }
        PaymentSystem system = system();
        for (String process : List.of("sandbox", "account", "order")) {
            if (!system.isReady(process)) {
                throw new StackFailure(process + " is not running. Start the system with: " + Layout.command("up"));
            }
        }
        Merchant merchant = new Services(system).merchant(merchantId);
        String code = currency.strip().toUpperCase(Locale.ROOT);
        try {
            openAccount(merchant, code);
            String id = SandboxConnection.connect(system, merchantId).providerAccountId();
            Terminal.OUT.printf(
                    "%s takes card payments in %s through the sandbox (provider account %s).%n", merchantId, code, id);
            if (order) {
                placeSample(merchant, code, system.ports().sandboxUrl());
            }
        } catch (UnexpectedAnswer e) {
            // The token is new, so only the merchant in it can be invalid.
            String cause = e.answer().status() == 401
                    ? "this is not a valid merchant id."
                    : e.answer().text("detail");
            throw new StackFailure("Cannot connect " + merchantId + ": " + cause, e);
        } catch (UncheckedIOException | IllegalStateException e) {
            throw new StackFailure(String.valueOf(e.getMessage()), e);
        }
        return 0;
    }

    private static void openAccount(Merchant merchant, String currency) {
        try {
            merchant.openMerchantAccount(currency.equals("EUR") ? "shop" : "shop-" + currency, currency);
        } catch (UnexpectedAnswer e) {
            if (!e.answer().problem().equals("merchant-account-exists")) {
                throw e;
            }
        }
    }

    private void placeSample(Merchant merchant, String currency, URI returnUrl) {
        var line = Map.of("sku", "e-book", "kind", "DIGITAL", "quantity", 1, "unitPrice", SAMPLE_PRICE);
        Answer placed = merchant.place(Merchant.providerOrder(
                Objects.requireNonNullElse(method, Method.CARD).name(),
                "sample-" + System.currentTimeMillis(),
                currency,
                List.of(line),
                "AUTOMATIC",
                returnUrl));
        if (!placed.ok()) {
            throw new StackFailure("The sample order was refused: " + placed.text("detail"));
        }
        String orderId = placed.text("orderId");
        Terminal.OUT.printf("Pay order %s at:%n%s%n", orderId, merchant.awaitPayPage(orderId, Duration.ofMinutes(1)));
    }
}
