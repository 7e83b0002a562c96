package dev.paysaga.saga.inbox;

/** Decides whether an {@link EventHandler} is called, in its transaction. Deadlines implement it; it is not for applications. */
@FunctionalInterface
public interface HandlerGuard {
    /** If false, the event counts as handled. */
    boolean admits(ReceivedEvent event);
}
