package dev.paysaga.saga;

/**
 * An event that cannot follow the present state. This is a bug in a service, not a business outcome.
 *
 * <p>A decision throws it before it changes anything, so that the other events of the batch can be handled. The event is not
 * retried but parked, with the later events of its key.
 */
public final class ImpossibleTransition extends IllegalStateException {

    /**
     * @param state the present state, as text for the person on call
     * @param event the event that cannot follow it
     */
    public ImpossibleTransition(Object state, Object event) {
        super(event + " cannot follow " + state);
    }
}
