package dev.paysaga.saga.inbox;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Which records a service admits to its handlers.
 *
 * @param senders Further values of ce_source that may write to the services' topics, such as that of a replaced service.
 * @param unknownTypes What happens to an Avro event that the service does not know: ignore, or park it with the later events
 *     of its key. Paysaga's own services park it.
 */
@ConfigurationProperties("saga.admission")
record AdmissionProperties(
        @DefaultValue List<String> senders,
        @DefaultValue("ignore") UnknownTypes unknownTypes) {

    enum UnknownTypes {
        IGNORE,
        PARK
    }
}
