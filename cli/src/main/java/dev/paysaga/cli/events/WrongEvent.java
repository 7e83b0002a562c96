package dev.paysaga.cli.events;

/** A JSON object that is no valid event. The message names the field and what was expected. */
final class WrongEvent extends RuntimeException {

    WrongEvent(String message) {
        super(message);
    }
}
