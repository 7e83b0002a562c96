package dev.paysaga.cli.events;

/** A JSON object that is no valid event. The message names the field and what was expected. */
final class WrongEvent extends RuntimeException {

    private static final long serialVersionUID = 1;

    WrongEvent(String message) {
        super(message);
    }
}
