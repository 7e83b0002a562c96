package dev.paysaga.saga.inbox;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Which records a service admits to its handlers.
 *
 * @param senders Further values of ce_source that may write to the services' topics, such as that of a replaced service.
 * @param unknownTypes What happens to an Avro event that no release of the service has known: ignore, or park it with the later
 *     events of its key. Paysaga's own services park it, so that nothing is lost if its producer is upgraded first.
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
