package dev.paysaga.saga.tracing;

import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.SagaSwitch;
import dev.paysaga.saga.SagaSwitchAutoConfiguration;
import dev.paysaga.saga.outbox.CurrentTrace;
import dev.paysaga.saga.trace.Spans;
import dev.paysaga.saga.trace.Traces;
import io.micrometer.tracing.exporter.SpanExportingPredicate;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Duration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/** Connects the outbox and inbox to Spring Boot's OpenTelemetry SDK. Loaded only if {@link TracingSwitch} is on. */
@AutoConfiguration(after = SagaSwitchAutoConfiguration.class)
@Conditional(SagaSwitch.On.class)
public final class TracingAutoConfiguration {

    private static final Duration PURGE_INTERVAL = Duration.ofMinutes(10);

    @Bean
    @ConditionalOnMissingBean
    Spans sagaSpans(OpenTelemetry openTelemetry) {
        return OpenTelemetrySpan.createdBy(openTelemetry.getTracer("dev.paysaga.saga"));
    }

    @Bean
    @ConditionalOnMissingBean
    CurrentTrace sagaCurrentTrace() {
        return Traceparents::ofCurrentCause;
    }

    /** Paysaga's scheduled methods poll, and would export an empty trace each time. */
    @Bean
    SpanExportingPredicate sagaWithoutPollingSpans() {
        return span -> !(span.getName().startsWith("task ")
                && span.getTags().getOrDefault("code.namespace", "").startsWith("dev.paysaga."));
    }

    @Bean
    PeriodicTask traceContextRetention(Traces traces, SagaProperties properties) {
        return new PeriodicTask(
                "trace-context-retention",
                PURGE_INTERVAL,
                PeriodicTask.FirstRun.AFTER_START,
                () -> traces.purge(properties.inbox().retention()));
    }
}
