package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.sandbox.Sandbox;
import java.util.List;
import java.util.Map;

/** The stand-in for Stripe. */
final class SandboxProcess implements StackProcess {
    /** It keeps all payments in memory. The heap starts small and grows with them. */
    private static final int HEAP_MEGABYTES = 768;

    private final Layout layout;
    private final Ports ports;

    SandboxProcess(Layout layout, Ports ports) {
        this.layout = layout;
        this.ports = ports;
    }

    @Override
    public String name() {
        return "sandbox";
    }

    @Override
    public List<Ports.Port> ports() {
        return List.of(ports.of(name()));
    }

    @Override
    public Command prepare() {
        return new JavaCommand(layout, name(), HEAP_MEGABYTES)
                .add("-cp", layout.commandLine().toString(), Sandbox.class.getName())
                .add(
                        "127.0.0.1",
                        Integer.toString(ports.of(name()).number()),
                        ports.sandboxUrl().toString())
                .add(layout.data(name()).resolve("journal").toString())
                .in(layout.state(), Map.of());
    }

    @Override
    public boolean ready() {
        return Probe.healthy(ports.of(name()).number(), "/_sandbox/health");
    }
}
