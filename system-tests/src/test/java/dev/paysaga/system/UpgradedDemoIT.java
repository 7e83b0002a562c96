package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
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

        String after = paysaga.succeed("demo", "--once");

        assertThat(after).contains("the books balance: no difference");
        assertThat(reconciledOrders(after))
                .as("the orders of both demos; the new one places at least as many as the old one")
                .isGreaterThanOrEqualTo(2 * reconciledOrders(before));
    }

    private static int reconciledOrders(String output) {
        var count = ORDERS.matcher(output);
        assertThat(count.find()).as(output).isTrue();
        return Integer.parseInt(count.group(1));
    }
}
