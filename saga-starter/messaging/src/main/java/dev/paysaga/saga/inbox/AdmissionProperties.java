package dev.paysaga.saga.inbox;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Which records a service admits to its handlers.
 *
 * @param otherSenders What happens to a record whose ce_source is not that of its topic's service: apply, park, or
 *     park-unless-upgraded, which applies it in a database from release 0.6.0 or earlier. Paysaga's own services use the last.
 * @param senders Further values of ce_source that may write to the services' topics, such as that of a replaced service.
 * @param unknownTypes What happens to an Avro event that the service does not know: ignore, or park it with the later events
 *     of its key. Paysaga's own services park it.
 */
@ConfigurationProperties("saga.admission")
record AdmissionProperties(
        @DefaultValue("apply") OtherSenders otherSenders,
        @DefaultValue List<String> senders,
        @DefaultValue("ignore") UnknownTypes unknownTypes) {

    enum OtherSenders {
        APPLY,
        PARK,
        PARK_UNLESS_UPGRADED
    }

    enum UnknownTypes {
        IGNORE,
        PARK
    }
}
