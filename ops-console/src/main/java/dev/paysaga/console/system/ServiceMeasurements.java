package dev.paysaga.console.system;

import dev.paysaga.console.client.OpsToken;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.system.SystemReader.Backlog;
import dev.paysaga.events.Amounts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Asks all services for the numbers of the charts that no event tells. */
@Component
final class ServiceMeasurements {

    private static final String RELAY = "relay";
    private static final String SUSPENSE = "suspense.";

    private final ServiceClient services;
    private final SampleStore samples;
    private final OpsToken token;

    ServiceMeasurements(ServiceClient services, SampleStore samples, OpsToken token) {
        this.services = services;
        this.samples = samples;
        this.token = token;
    }

    /**
     * The present values by series: {@code relay}, the seconds by which the latest relay is behind, and {@code suspense.EUR} and so on,
     * the money for which work orders are open, in major units. A service that does not answer is left out.
     */
    public Map<String, Double> take() {
        List<Reply<Backlog>> replies = services.getAll(
                services.configured(), service -> SystemReader.STATEMENT + "workOrders", Backlog.class, token.get());
        var values = new TreeMap<String, Double>();
        // Without a value the line in the chart would end, and not show that all is decided.
        samples.latest(SUSPENSE).keySet().forEach(currency -> values.put(SUSPENSE + currency, 0.0));
        for (Reply<Backlog> reply : replies) {
            Backlog statement = reply.value();
            if (statement != null) {
                values.merge(RELAY, statement.relayLag(), Math::max);
                for (var order : statement.workOrders()) {
                    String currency = order.currency();
                    if (currency != null) {
                        values.merge(
                                SUSPENSE + currency,
                                Amounts.majorUnits(order.amount(), currency).doubleValue(),
                                Double::sum);
                    }
                }
            }
        }
        return values;
    }
}
