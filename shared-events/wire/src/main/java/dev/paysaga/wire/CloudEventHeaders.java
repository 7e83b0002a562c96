package dev.paysaga.wire;

/**
 * Names of the Kafka headers: CloudEvents 1.0, Kafka binding, binary mode, plus trace context and cause. None is called {@code id},
 * which Spring Messaging reserves.
 */
public final class CloudEventHeaders {

    /** The id of the event. It is the same on every delivery, so that consumers can drop duplicates. */
    public static final String ID = "ce_id";

    /** The type of the event: the simple name of its record, such as OrderPaid. */
    public static final String TYPE = "ce_type";

    /** The service that published the event. */
    public static final String SOURCE = "ce_source";

    /** The time of the event, RFC 3339 in UTC. */
    public static final String TIME = "ce_time";

    /** The id of the event's aggregate; equals the record's key. */
    public static final String SUBJECT = "ce_subject";

    /** Always {@link #SPEC_VERSION_1_0}. */
    public static final String SPEC_VERSION = "ce_specversion";

    public static final String SPEC_VERSION_1_0 = "1.0";

    /** W3C trace context. */
    public static final String TRACEPARENT = "traceparent";

    /** The id of the event or aggregate that led to this event. */
    public static final String CAUSATION_ID = "paysaga_causation_id";

    /** The id under which the publisher's inbox knows the cause. Only Avro events have it, and only if it is not their causation id. */
    public static final String INBOX_CAUSE = "paysaga_inbox_cause";

    private CloudEventHeaders() {}
}
