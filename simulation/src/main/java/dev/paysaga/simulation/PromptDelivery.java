package dev.paysaga.simulation;

import static java.util.Objects.requireNonNull;

import dev.paysaga.explorer.Choreography;
import dev.paysaga.explorer.Command;
import dev.paysaga.explorer.Invariant;
import dev.paysaga.explorer.Participant;
import dev.paysaga.explorer.Step;
import dev.paysaga.explorer.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Joins the services of one saga into one participant, whose events arrive in the step that publishes them. People, the worker and the
 * provider still interleave. Without the states of events in flight, a search can go several refunds deep.
 */
final class PromptDelivery implements Participant {

    private static final String NAME = "services";

    private final Choreography real;
    private final List<String> names;
    private final List<Set<String>> topics;

    private PromptDelivery(Choreography real) {
        this.real = real;
        this.names = real.participants().stream().map(Participant::name).toList();
        this.topics = real.participants().stream().map(Participant::topics).toList();
    }

    static Choreography of(Choreography real) {
        var all = new PromptDelivery(real);
        var joined =
                Choreography.of(List.of(all)).settled(view -> real.settled().test(all.new Apart(view)));
        real.invariants()
                .forEach(invariant -> joined.invariant(new Invariant(
                        invariant.name(),
                        invariant.when(),
                        view -> invariant.check().violated(all.new Apart(view)))));
        real.commands()
                .forEach(command -> joined.command(PaymentWorld.command(
                        command.name(),
                        NAME,
                        command.times(),
                        command.origin(),
                        (local, shared) -> all.run(command, local, shared))));
        return joined.build();
    }

    private @Nullable Step run(Command command, Object local, Object shared) {
        var locals = new ArrayList<Object>((List<?>) local);
        var shareds = new ArrayList<Object>((List<?>) shared);
        int actor = names.indexOf(command.participant());
        Step step = command.decision().apply(locals.get(actor), shareds.get(actor));
        if (step == null) {
            return null;
        }
        if (command.scope() == Command.Scope.ONE_SAGA) {
            locals.set(actor, step.local());
        }
        shareds.set(actor, step.shared());
        var events = new ArrayDeque<Object>(step.events());
        while (!events.isEmpty()) {
            Object event = events.remove();
            for (int i = 0; i < names.size(); i++) {
                Participant service = real.participants().get(i);
                if (topics.get(i).contains(real.topicOf().apply(event)) && !service.ignores(event)) {
                    Step reaction = service.react(event, locals.get(i), shareds.get(i));
                    locals.set(i, reaction.local());
                    shareds.set(i, reaction.shared());
                    events.addAll(reaction.events());
                }
            }
        }
        return Step.of(List.copyOf(locals), List.copyOf(shareds));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<String> topics() {
        return Set.of();
    }

    @Override
    public Object start(int saga) {
        return real.participants().stream().map(service -> service.start(saga)).toList();
    }

    @Override
    public Object shared() {
        return real.participants().stream().map(Participant::shared).toList();
    }

    @Override
    public Step react(Object event, Object local, Object shared) {
        throw new IllegalArgumentException("events never leave " + NAME + ", but " + event + " did");
    }

    @Override
    public String label(Object local) {
        return real.participants().getFirst().label(((List<?>) local).getFirst());
    }

    /** Shows the services one by one, as the invariants expect them. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // as declared by View
    private final class Apart implements View {

        private final View joined;

        Apart(View joined) {
            this.joined = joined;
        }

        @Override
        public int sagas() {
            return joined.sagas();
        }

        @Override
        public <T> T local(int saga, String participant) {
            return (T) requireNonNull(joined.<List<?>>local(saga, NAME).get(names.indexOf(participant)));
        }

        @Override
        public <T> T shared(String participant) {
            return (T) requireNonNull(joined.<List<?>>shared(NAME).get(names.indexOf(participant)));
        }

        @Override
        public boolean isParked(int saga) {
            return false;
        }

        @Override
        public boolean wasSkipped(int saga) {
            return false;
        }

        @Override
        public boolean inFlight(int saga) {
            return false;
        }
    }
}
