package dev.paysaga.chaos.steps;

import dev.paysaga.chaos.clients.Flow.Action;
import dev.paysaga.chaos.clients.FlowClient;
import dev.paysaga.chaos.verdict.StepTable.Point;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

/** An order that is led to one step, and waits there for its cue. */
final class Trial implements FlowClient.Director {

    final int id;
    final Step step;
    final Point target;
    final String number = "step-" + UUID.randomUUID();

    private final Holds holds;
    private final CountDownLatch cue = new CountDownLatch(1);
    private volatile boolean clientWaits;
    private volatile boolean started;
    private volatile String orderId = "";

    /** The id of the event that it waits for, once that is written. */
    volatile String input = "";

    Sighting sighting = Sighting.NONE;

    Trial(int id, Step step, Point target, Holds holds) {
        this.id = id;
        this.step = step;
        this.target = target;
        this.holds = holds;
    }

    @Override
    public void before(Action action) throws InterruptedException {
        if (action == step.flow().start()) {
            started = true;
        }
        if (step.cue().equals(new Step.ByClient(action))) {
            clientWaits = true;
            cue.await();
        } else if (action == Action.PLACE && step.cue() instanceof Step.ByEvent) {
            // The other services must know the order's id before it reaches them.
            holds.delay("order", this, "OrderPlaced");
        }
    }

    @Override
    public synchronized void placed(String placed) {
        orderId = placed;
        if (cue.getCount() > 0
                && step.cue() instanceof Step.ByEvent event
                && !event.type().equals("OrderPlaced")) {
            holds.runUntil(event, this);
        }
    }

    @Override
    public void published(String eventId) {
        input = eventId;
    }

    /** Empty until the client has a response. */
    String orderId() {
        return orderId;
    }

    /** False if the client has given up before its path, such as that of a refund, began. */
    boolean hasStarted() {
        return started;
    }

    boolean hasArrived() {
        if (input.isEmpty() && step.cue() instanceof Step.ByEvent event) {
            input = holds.input(event, this);
        }
        return clientWaits || (!input.isEmpty() && !orderId.isEmpty());
    }

    synchronized void releaseClient() {
        cue.countDown();
    }
}
