package dev.paysaga.saga.inbox;

import org.jspecify.annotations.Nullable;

/** The events that other releases of the service handle. */
@FunctionalInterface
interface OtherReleases {

    /**
     * @param name the full or simple name of an Avro event
     * @return its full name; null unless another release has a handler for it in this topic, and this replica has none
     */
    @Nullable
    String typeNamed(String topic, String name);
}
