package dev.paysaga.cli.processes.embedded;

import static java.util.Map.entry;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.Secrets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The sample shop of {@code examples/shop}. It seeds the merchant {@code acme} before it opens its port. */
final class ShopProcess implements StackProcess {
    private static final int HEAP_MEGABYTES = 48;

    private final Layout layout;
    private final Ports ports;
    private final Secrets secrets;

    ShopProcess(Layout layout, Ports ports, Secrets secrets) {
        this.layout = layout;
        this.ports = ports;
        this.secrets = secrets;
    }

    @Override
    public String name() {
        return Stack.SHOP;
    }

    @Override
    public List<Ports.Port> ports() {
        return List.of(ports.of(name()));
    }

    @Override
    public List<String> needs() {
        return Stream.concat(Databases.SERVICES.stream(), Stream.of("sandbox")).toList();
    }

    @Override
    public Command prepare() {
        Map<String, String> environment = Map.ofEntries(
                entry("PAYSAGA_URL", url("order")),
                entry("SHOP_ADDRESS", "127.0.0.1"),
                entry("SHOP_PORT", Integer.toString(ports.of(name()).number())),
                entry("SHOP_URL", url(name())),
                entry("SHOP_DATA", layout.data(name()).toString()),
                entry("DEMO_SIGNING_KEY", secrets.signingKey().toString()),
                entry("DEMO_API_URL", url("order")),
                entry("DEMO_CONSOLE_URL", url(Databases.CONSOLE)),
                entry("DEMO_SANDBOX_URL", url("sandbox")),
                entry("DEMO_CALLBACK_URL", url("account")),
                entry("DEMO_WEBHOOK_URL", url(name()) + "/webhooks"));
        return new JavaCommand(layout, name(), HEAP_MEGABYTES)
                .add("-cp", layout.commandLine().toString(), "dev.example.shop.demo.DemoShop")
                .in(layout.state(), environment);
    }

    @Override
    public boolean ready() {
        return Probe.healthy(ports.of(name()).number(), "/");
    }

    private String url(String process) {
        return ports.url(process).toString();
    }
}
