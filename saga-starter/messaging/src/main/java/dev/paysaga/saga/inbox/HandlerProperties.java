package dev.paysaga.saga.inbox;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * How {@link EventHandler} methods run, how their failures are retried, and which handlers are gone.
 *
 * @param concurrency How many events of different keys are handled at once. By default two thirds of the connection pool.
 * @param timeout How long an EventHandler method may run. It is then interrupted, and the attempt counts.
 * @param attempts How often an EventHandler method is called before its event is parked. Temporary failures do not count.
 * @param backOff Pause before the second of these attempts. It doubles with each further one, up to 30s.
 * @param temporaryExceptions Exceptions of an EventHandler method that are retried without limit, with the pauses of
 *     saga.consumer.first-back-off. Subclasses and causes match, too.
 * @param finalExceptions Exceptions of an EventHandler method that park the event without a retry. Subclasses and causes match, too.
 * @param removed Handlers that the service no longer has, as topic/type; an Avro type has its full name. Their events are ignored,
 *     instead of waiting for a replica with the handler. Applies to participants, too.
 */
@ConfigurationProperties("saga.handlers")
record HandlerProperties(
        @Nullable Integer concurrency,
        @DefaultValue("30s") Duration timeout,
        @DefaultValue("3") int attempts,
        @DefaultValue("1s") Duration backOff,
        @DefaultValue List<Class<?>> temporaryExceptions,
        @DefaultValue List<Class<?>> finalExceptions,
        @DefaultValue List<String> removed) {
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    HandlerProperties {
        removed.forEach(name -> Assert.isTrue(
                name.matches("[^/]+/.+"), "saga.handlers.removed lists " + name + ", which is not topic/type"));
        Assert.isTrue(concurrency == null || concurrency > 0, "saga.handlers.concurrency must be at least 1");
        Assert.isTrue(timeout.toSeconds() > 0, "saga.handlers.timeout must be at least 1s");
        Assert.isTrue(attempts > 0, "saga.handlers.attempts must be at least 1");
        Assert.isTrue(
                !backOff.isNegative() && backOff.compareTo(LONGEST_PAUSE) <= 0,
                "saga.handlers.back-off must be between 0s and 30s");
        Stream.concat(temporaryExceptions.stream(), finalExceptions.stream())
                .forEach(type -> Assert.isTrue(
                        Exception.class.isAssignableFrom(type),
                        "saga.handlers lists " + type.getName() + ", which is no subclass of Exception"));
        Assert.isTrue(
                Collections.disjoint(temporaryExceptions, finalExceptions),
                "saga.handlers lists an exception as both temporary and final");
    }

    /** Each event needs a connection. The rest of the pool is left for requests, jobs and nested transactions. */
    int concurrencyFor(int connections) {
        return concurrency != null
                ? concurrency
                : Math.max(1, Math.min(connections - 1, Math.ceilDiv(2 * connections, 3)));
    }

    /** @param failures 1 or more */
    Duration pauseAfter(int failures) {
        Duration doubled = backOff.multipliedBy(1L << Math.min(failures - 1, 30));
        return doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
    }
}
