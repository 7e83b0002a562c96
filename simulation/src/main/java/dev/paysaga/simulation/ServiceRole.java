package dev.paysaga.simulation;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.Topics;
import dev.paysaga.explorer.Participant;
import dev.paysaga.saga.Handlers;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A service in the simulation. It receives the events of its list of handlers. */
abstract class ServiceRole implements Participant {

    static final PaymentSaga CATALOG = new PaymentSaga();

    private final String name;
    private final Handlers<?, ?> handlers;

    ServiceRole(String name, Handlers<?, ?> handlers) {
        this.name = name;
        this.handlers = handlers;
    }

    static List<ServiceRole> all() {
        return List.of(new OrderRole(), new InventoryRole(1), new AccountRole(1), new NotificationRole());
    }

    /** The names of the events and commands that the service reads from a topic. */
    final List<String> received(String topic) {
        return handlers.received().stream()
                .filter(type -> CATALOG.topicOf(type).equals(topic))
                .map(Class::getSimpleName)
                .sorted()
                .toList();
    }

    @Override
    public final String name() {
        return name;
    }

    /** Decisions of operators are commands of the explorer, not events. */
    @Override
    public final Set<String> topics() {
        return handlers.received().stream()
                .map(CATALOG::topicOf)
                .filter(topic -> !topic.equals(Topics.OPS_COMMANDS))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean ignores(Object event) {
        return !handlers.received().contains(event.getClass());
    }

    @Override
    public Object shared() {
        return "";
    }
}
