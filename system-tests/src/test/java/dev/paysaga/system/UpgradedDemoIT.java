package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Services;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The current build on the databases, topics, schemas and secrets that an earlier release left. */
@Tag("upgrade")
final class UpgradedDemoIT {

    private static final Pattern ORDERS = Pattern.compile("(?m)^ +orders +(\\d+)$");

    /** {@link ReleasedDataIT} opens the rows of the releases between them. */
    static List<Release> firstAndLast() {
        return List.of(Release.all().getFirst(), Release.all().getLast());
    }

    @ParameterizedTest
    @MethodSource("firstAndLast")
    void the_demo_passes_on_the_data_of_an_earlier_release(Release release) throws IOException {
        // Orders must not time out while a killed process starts again.
        var paysaga = new CommandLine("upgraded-" + release.version()).with("ORDER_DEADLINES_UNCONFIRMED", "5m");
        paysaga.stack().clear();
        String before = paysaga.of(release).succeed("demo", "--once");

        String after;
        try {
            after = paysaga.succeed("demo");
            assertThat(publishAsOtherSender(paysaga).output()).contains("Only order-service publishes");
        } finally {
            paysaga.discard();
        }

        assertThat(after).contains("the books balance: no difference");
        assertThat(reconciledOrders(after))
                .as("the orders of both demos; the new one places at least as many as the old one")
                .isGreaterThanOrEqualTo(2 * reconciledOrders(before));
    }

    private static CommandLine.Result publishAsOtherSender(CommandLine paysaga) {
        String canceled = Services.json(Map.of(
                "type",
                "OrderCanceled",
                "orderId",
                UUID.randomUUID().toString(),
                "merchantId",
                "other-sender",
                "reason",
                "TIMED_OUT"));
        return paysaga.program("bash", "-c", "./paysaga publish order.compensations - <<< \"$0$0\"", canceled);
    }

    private static int reconciledOrders(String output) {
        var count = ORDERS.matcher(output);
        assertThat(count.find()).as(output).isTrue();
        return Integer.parseInt(count.group(1));
    }
}
