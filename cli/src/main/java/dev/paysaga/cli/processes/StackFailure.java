package dev.paysaga.cli.processes;

/** A failure whose message is shown to the user, without a stack trace. The message tells what to do. */
public final class StackFailure extends RuntimeException {

    /** @param message what happened, to which process, and what to do next */
    public StackFailure(String message) {
        super(message);
    }

    /**
     * @param message what happened, to which process, and what to do next
     * @param cause shown only with {@code PAYSAGA_DEBUG} set
     */
    public StackFailure(String message, Throwable cause) {
        super(message, cause);
    }

    /** Also restores the thread's interrupt flag. */
    public static StackFailure interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new StackFailure("Interrupted.", cause);
    }
}
