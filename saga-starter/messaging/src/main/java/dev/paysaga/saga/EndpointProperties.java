package dev.paysaga.saga;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the actuator endpoints for operators.
 *
 * @param secured Whether the application's security rules admit only operators to the actuator endpoints compensations,
 *     parkedevents and stalledevents. If false, exposing them over HTTP needs a separate management.server.port.
 */
@ConfigurationProperties("saga.endpoints")
record EndpointProperties(@DefaultValue("false") boolean secured) {}
