package dev.paysaga.chaos.bench.yardstick;

import dev.paysaga.saga.Sha256;
import dev.paysaga.saga.web.Caller;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/**
 * The process of a yardstick. It has order-service's web server, filters, token check and settings, and no messaging. The
 * Idempotency-Key and the response are part of the order's transaction, which is the cheapest correct way here.
 *
 * <p>Its class path is order-service and this module, so the classes that it uses cannot use those of the command line.
 */
@RestController
@EnableAutoConfiguration(
        excludeName = {
            "dev.paysaga.saga.SagaAutoConfiguration",
            "dev.paysaga.saga.SagaSwitchAutoConfiguration",
            "dev.paysaga.saga.ServiceNameAutoConfiguration",
            "dev.paysaga.saga.datasource.LaneDataSourceAutoConfiguration",
            "dev.paysaga.saga.idempotency.IdempotencyAutoConfiguration",
            "dev.paysaga.saga.inbox.HandlerMethodsAutoConfiguration",
            "dev.paysaga.saga.inbox.InboxAutoConfiguration",
            "dev.paysaga.saga.outbox.OutboxAutoConfiguration",
            "dev.paysaga.saga.recovery.RecoveryAutoConfiguration",
            "dev.paysaga.saga.relay.RelayAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration"
        })
class YardstickFront {

    private final BlockingQueue<Coordinator> idle = new ArrayBlockingQueue<>(Yardstick.CONCURRENT_ORDERS, true);
    private final JsonMapper json;

    YardstickFront(
            @Value("${yardstick.urls}") List<String> urls,
            @Value("${yardstick.user}") String user,
            @Value("${yardstick.password}") String password,
            JsonMapper json)
            throws SQLException {
        this.json = json;
        while (idle.remainingCapacity() > 0) {
            idle.add(new Coordinator(urls, user, password));
        }
    }

    /** Runs until its input is closed. */
    public static void main(String[] arguments) throws IOException {
        String port = SpringApplication.run(YardstickFront.class, arguments)
                .getEnvironment()
                .getProperty("local.server.port");
        System.err.println("listening on " + port);
        System.in.transferTo(OutputStream.nullOutputStream());
        System.exit(0);
    }

    @PostMapping("/v1/orders")
    @PreAuthorize("hasAuthority('SCOPE_orders:write')")
    ResponseEntity<String> place(@RequestBody byte[] body, @RequestHeader("Idempotency-Key") String key, Caller caller)
            throws SQLException, InterruptedException {
        var order = SampleOrder.of(caller.merchant(), json.readValue(body, SampleOrder.Request.class));
        String response = json.writeValueAsString(
                Map.of("orderId", order.id(), "status", "PAID", "amount", order.amount(), "lines", order.lines()));
        Coordinator coordinator = idle.take();
        try {
            return coordinator
                    .place(order, key, Sha256.of(body), response)
                    .map(ResponseEntity.accepted().contentType(MediaType.APPLICATION_JSON)::body)
                    .orElseGet(() -> ResponseEntity.unprocessableContent().build());
        } finally {
            idle.add(coordinator);
        }
    }
}
