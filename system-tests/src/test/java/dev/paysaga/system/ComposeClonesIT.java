package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.compose.ComposeSystem;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The volumes of {@code docker compose up} outlive the clone that made them. */
@ExtendWith(DockerEngine.class)
@Tag("containers")
final class ComposeClonesIT {

    private final CommandLine paysaga =
            new CommandLine("compose-clones").with("COMPOSE_PROJECT_NAME", "paysaga-clones");

    private final Path state = Path.of(paysaga.variable("PAYSAGA_STATE"));

    @BeforeEach
    @AfterEach
    void deleteData() {
        paysaga.compose("down", "--volumes");
        Layout.delete(state);
    }

    @Test
    void a_new_clone_continues_with_the_volumes_of_the_last_release_also_after_its_secrets_are_deleted()
            throws IOException {
        String released = Release.last().sources().toString();
        succeeds(paysaga.program("docker", "compose", "--project-directory", released, "up", "--wait"));
        Await.until(
                "the release has placed its first orders",
                300,
                () -> paysaga.compose("logs", "saga").output().contains("Paysaga is running"));
        var orders = new ArrayList<>(List.of(payByCard()));

        for (int start = 0; start < 2; start++) {
            succeeds(paysaga.compose("down"));
            Layout.delete(state);

            List<String> lines = new ComposeTerminal(paysaga, Path.of("target/compose-clones.log")).awaitStart();

            assertThat(lines).noneMatch(line -> line.matches(".*\\b(WARN|ERROR|FATAL).*"));
            assertThat(lines).noneMatch(line -> line.contains(" OrderPlaced "));
            orders.add(payByCard());
            var visitor = new ShopVisitor(paysaga.containers());
            orders.forEach(order -> visitor.awaitText(order, "data-status=\"PAID\""));
        }
        succeeds(paysaga.compose("run", "--rm", "paysaga", "reconcile", "--wait", "120"));
    }

    /** Needs both stored secrets: the provider's API key, and the one that signs the webhook. */
    private String payByCard() {
        ComposeSystem system = paysaga.containers();
        var visitor = new ShopVisitor(system);
        String order = visitor.checkOut(visitor.newBasket(), "provider");
        SandboxAccount.open(system.ports().sandboxUrl(), "acme").pay(visitor.awaitPaymentPage(order), TestCard.PAYS);
        visitor.awaitText(order, "<code>order.paid</code> <span>Signature verified");
        return order;
    }

    private static void succeeds(CommandLine.Result result) {
        assertThat(result.code()).as(result.output()).isZero();
    }
}
