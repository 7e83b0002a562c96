package dev.paysaga.chaos.steps;

import dev.paysaga.chaos.clients.ClientLoad;
import dev.paysaga.chaos.clients.Flow;
import dev.paysaga.chaos.clients.Flow.Action;
import dev.paysaga.chaos.clients.FlowClient;
import dev.paysaga.cli.processes.Await;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** An undisturbed order. It shows which steps its flow has, and what the other orders must end with. */
final class Scout implements FlowClient.Director {

    private static final int SECONDS = 120;

    final Flow flow;
    private final Sessions sessions;
    private final Map<Action, Integer> actions = new EnumMap<>(Action.class);
    private final List<String> order = new ArrayList<>();

    Scout(Flow flow, Sessions sessions) {
        this.flow = flow;
        this.sessions = sessions;
    }

    void run(ClientLoad clients) {
        clients.follow(flow, flow.ordinal() % clients.merchants().size(), "scout-" + flow.ordinal(), this);
        Await.until(
                "an undisturbed " + flow.text() + " has ended as " + flow.outcome() + " with its notification",
                SECONDS,
                () -> !order.isEmpty()
                        && Effects.status(sessions, order.getFirst()).equals(flow.outcome())
                        && Trail.read(sessions, order).isHandled()
                        && effects().notifications().size() == (flow.start() == Action.REFUND ? 2 : 1));
        Trail.awaitRest(sessions, order);
    }

    @Override
    public void before(Action action) {
        actions.put(action, Trail.awaitRest(sessions, order).events().size());
    }

    @Override
    public void placed(String orderId) {
        order.add(orderId);
    }

    List<Step> steps() {
        return Step.of(flow, Trail.read(sessions, order), actions);
    }

    Effects effects() {
        return Effects.read(sessions, order.getFirst());
    }
}
