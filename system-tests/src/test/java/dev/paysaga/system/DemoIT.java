package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("chaos")
class DemoIT {

    /** Runs the release; the other tests run the checkout. */
    @Test
    void the_demo_starts_the_system_and_plays_all_scenarios_without_a_difference() {
        var paysaga = new CommandLine("demo").fresh().installed();

        CommandLine.Result demo = paysaga.run("demo", "--once");

        assertThat(demo.output())
                .contains("✓ An order is paid")
                .contains("✓ Not enough stock")
                .contains("✓ Not enough money")
                .contains("✓ The same order five times at once: one order")
                .contains("✓ A refund")
                .contains("✓ The merchant is notified by a signed webhook")
                .contains("✓ account-service killed between StockReserved and PaymentAuthorized")
                .contains("✓ A card is charged once")
                .contains("✓ kafka killed in mid-flow")
                .contains("✓ order-db killed in mid-flow")
                .containsPattern("shop +ready")
                .contains("the books balance: no difference")
                .contains("✓ Proof of cash")
                .containsPattern("= Surplus +[1-9]")
                .contains("\nPROVEN: nothing is unproven")
                .containsSubsequence(" OrderPaid ", "Starting notification-service, the console and the shop")
                .containsPattern("\nAll is well.*\nThe stack is stopped.*paysaga up\n$");
        // The next command contains the path of the release.
        assertThat(demo.output().lines().filter(line -> !line.endsWith("paysaga up")))
                .allMatch(line -> line.length() <= 120);
        assertThat(demo.output().lines().filter(line -> line.contains(" OrderPlaced ")))
                .hasSize(1);
        assertThat(demo.code()).isZero();
        assertThat(paysaga.run("status").output())
                .contains("stopped")
                .doesNotContain("ready")
                .doesNotContain("dead");
    }
}
