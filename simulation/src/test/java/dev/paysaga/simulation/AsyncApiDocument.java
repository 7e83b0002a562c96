package dev.paysaga.simulation;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.Topics;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.SchemaFormatter;

/**
 * Writes {@code docs/asyncapi.yaml}: topics and events as AsyncAPI 3.0.0, for code generators and catalogues. The consumers are taken from
 * the lists of handlers, as in {@code docs/reference/choreography.md}.
 */
final class AsyncApiDocument {

    private static final List<ServiceRole> SERVICES = ServiceRole.all();

    private final StringBuilder text = new StringBuilder();

    private AsyncApiDocument() {}

    /** The document for a version of Paysaga. */
    static String text(String version) {
        var document = new AsyncApiDocument();
        document.write(version);
        return document.text.toString();
    }

    private void write(String version) {
        text.append("""
            # Generated from the decisions of the services; a stale copy fails the build.
            asyncapi: 3.0.0
            info:
              title: Paysaga
              version: %s
              description: >-
                The events of the payment saga. Every record's key is the order id (the parked event's, or
                merchantId/outTradeNo, where there is no order); its value is Avro in Confluent's wire format; its headers
                are CloudEvents 1.0 in binary mode. docs/reference/choreography.md shows what each service does with each event.
                order.requests also accepts plain JSON without key or headers: see docs/integrate/events.md.
            defaultContentType: application/avro
            servers:
              local:
                host: 127.0.0.1:9092
                protocol: kafka
                description: The embedded stack, and docker compose.
            channels:
            """.formatted(version));
        topics().forEach(this::channel);
        text.append("operations:\n");
        for (ServiceRole service : SERVICES) {
            topics().forEach(topic -> operation(service.name(), "send", topic, sent(service.name(), topic)));
            topics().forEach(topic -> operation(service.name(), "receive", topic, service.received(topic)));
        }
        text.append("components:\n  messages:\n");
        topics().forEach(topic -> schemasOf(topic).forEach(this::message));
        text.append("""
              schemas:
                Headers:
                  type: object
                  required: [ce_id, ce_type, ce_source, ce_time, ce_specversion]
                  properties:
                    ce_id:
                      type: string
                      format: uuid
                      description: The same on every delivery, so that consumers can drop duplicates. In topics to which other systems publish, compare it together with ce_source. Paysaga derives it from the cause; other systems can use any text that is unique for their ce_source.
                    ce_type:
                      type: string
                      description: The name of the event.
                    ce_source:
                      type: string
                      description: The service that published the event.
                    ce_time:
                      type: string
                      format: date-time
                    ce_subject:
                      type: string
                      description: Equals the record's key.
                    ce_specversion:
                      type: string
                      const: '1.0'
                    traceparent:
                      type: string
                      description: W3C trace context.
                    paysaga_causation_id:
                      type: string
                      format: uuid
                      description: The id of the event or command that led to this one. For events of other systems, it is derived from ce_id, ce_source and topic.
                    paysaga_merchant_id:
                      type: string
            """);
    }

    private static Collection<String> topics() {
        return new TreeSet<>(PaymentSaga.topics());
    }

    private static Collection<Schema> schemasOf(String topic) {
        return new PaymentSaga().schemasOf(topic);
    }

    private void channel(String topic) {
        text.append("""
              %s:
                address: %s
                messages:
            """.formatted(id(topic), topic));
        for (Schema event : schemasOf(topic)) {
            text.append("      ").append(event.getName()).append(":\n        $ref: '#/components/messages/");
            text.append(event.getName()).append("'\n");
        }
    }

    private void operation(String service, String action, String topic, Collection<String> events) {
        if (events.isEmpty()) {
            return;
        }
        text.append("""
              %s%s%s:
                action: %s
                channel:
                  $ref: '#/channels/%s'
                tags:
                  - name: %s
                messages:
            """.formatted(
                        service,
                        action.equals("send") ? "Sends" : "Receives",
                        capital(id(topic)),
                        action,
                        id(topic),
                        service + "-service"));
        events.forEach(event -> text.append("      - $ref: '#/channels/")
                .append(id(topic))
                .append("/messages/")
                .append(event)
                .append("'\n"));
    }

    /** The events that a service can publish: all of its own topics, and those for operators. */
    private static Collection<String> sent(String service, String topic) {
        boolean own = topic.startsWith(service + ".") && !topic.equals(Topics.ORDER_REQUESTS);
        boolean toOperators = topic.equals(Topics.OPS_EVENTS);
        return schemasOf(topic).stream()
                .map(Schema::getName)
                .filter(event -> own || toOperators && (!event.equals("SagaStuck") || service.equals(OrderRole.NAME)))
                .toList();
    }

    private void message(Schema event) {
        text.append("""
                %1$s:
                  name: %1$s
                  summary: %2$s
                  contentType: application/avro
                  headers:
                    $ref: '#/components/schemas/Headers'
                  payload:
                    schemaFormat: application/vnd.apache.avro;version=1.9.0
                    schema:
            """.formatted(event.getName(), quoted(event.getDoc())));
        // The .avsc files refer to each other by name, which AsyncAPI tools cannot resolve. JSON is valid YAML.
        text.append(SchemaFormatter.format("json/pretty", event).indent(10));
    }

    private static String quoted(String doc) {
        return "'" + doc.replace("'", "''") + "'";
    }

    /** The name of a topic as an identifier: {@code orderEvents} for {@code order.events}. */
    private static String id(String topic) {
        String[] words = topic.split("\\.");
        return words[0]
                + Arrays.stream(words).skip(1).map(AsyncApiDocument::capital).collect(Collectors.joining());
    }

    private static String capital(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
