package dev.paysaga.system;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Secrets;
import dev.paysaga.cli.processes.StopResult;
import java.io.PrintStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The pods, for chaos's clients and verdict on the node. Kubernetes controls the processes, so chaos has none to stop or restart. */
record KubernetesSystem(Secrets secrets, Ports ports) implements PaymentSystem {

    /** Uses host names and ports as on a server. The Services of the test's component {@code load} provide them. */
    KubernetesSystem(Layout layout) {
        this(new Secrets(layout), Ports.from(Map.of("PAYSAGA_DOMAIN", "cluster.local")));
    }

    @Override
    public String bootstrapServers() {
        return "kafka-0.kafka:9092";
    }

    @Override
    public String webhookHost() {
        return "10.244.0.1";
    }

    @Override
    public URI internalAddress(String service) {
        return URI.create("http://" + service + "-service");
    }

    @Override
    public Set<String> alive() {
        return Set.copyOf(Databases.ALL);
    }

    @Override
    public List<State> states() {
        return List.of();
    }

    @Override
    public boolean launch(String name) {
        return false;
    }

    @Override
    public void start(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean kill(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean pause(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean resume(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<StopResult> stop(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isReady(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void printLog(String name, boolean follow, PrintStream out) {
        throw new UnsupportedOperationException();
    }
}
