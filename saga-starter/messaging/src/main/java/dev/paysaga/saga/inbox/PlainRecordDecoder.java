package dev.paysaga.saga.inbox;

import java.util.Set;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Decodes records that other systems publish without Avro, such as plain JSON. A service can declare one such bean. */
public interface PlainRecordDecoder {

    /** The topics that accept such records besides Avro. */
    Set<String> topics();

    /**
     * The event to pass to the {@link Participant}. It may be of a type that the topic does not have.
     *
     * @param value does not start with the zero byte of Confluent's wire format
     * @throws IllegalArgumentException to park the record with this message; later records of its key do not wait for it
     */
    SpecificRecord decode(String topic, byte[] value);

    /**
     * The same for a topic with several types of events. The inbox calls this method.
     *
     * @param type the simple name of the catalog's event that the header {@code ce_type} names; null if it names none
     */
    default SpecificRecord decode(String topic, @Nullable String type, byte[] value) {
        return decode(topic, value);
    }
}
