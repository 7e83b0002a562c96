package dev.paysaga.saga.parking;

/** This replica has no handler for an event that the service has had one for. The event is held until a replica has it. */
public final class MissingHandler extends RuntimeException {

    private final String handler;
    private final String type;

    public MissingHandler(String topic, String type) {
        super(
                "no handler takes " + type
                        + ". It is handled as soon as a replica has one. If you have removed the handler"
                        + " for good, set saga.handlers.removed=" + name(topic, type),
                null,
                false,
                false);
        this.handler = name(topic, type);
        this.type = type;
    }

    /** The name of a handler, in the database and in {@code saga.handlers.removed}. A topic's name has no slash. */
    public static String name(String topic, String type) {
        return topic + "/" + type;
    }

    String handler() {
        return handler;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    /** The {@link ParkedEvent#cause()}, so that all overdue events of the handler share a work order. */
    String sharedCause() {
        return "no handler takes " + type;
    }
}
