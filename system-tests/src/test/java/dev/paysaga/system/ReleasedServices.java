package dev.paysaga.system;

import dev.paysaga.account.AccountApplication;
import dev.paysaga.console.ConsoleApplication;
import dev.paysaga.inventory.InventoryApplication;
import dev.paysaga.notification.NotificationApplication;
import dev.paysaga.order.OrderApplication;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.catalina.connector.Connector;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.core.JdbcTemplate;

/** The current services in this JVM, on the databases of a release. By default, they consume no events. */
final class ReleasedServices implements AutoCloseable {

    static final Path DATA = Path.of("src/test/resources/data");

    private static final Map<String, Class<?>> APPLICATIONS = Map.of(
            "order", OrderApplication.class,
            "inventory", InventoryApplication.class,
            "account", AccountApplication.class,
            "notification", NotificationApplication.class,
            "console", ConsoleApplication.class);

    private final Map<String, ConfigurableApplicationContext> running = new HashMap<>();
    private final Map<String, ReleasedDatabase> released = new HashMap<>();

    /** On a shared one, the services would find events of earlier tests that their databases lack, and stay closed. */
    private final KafkaBroker broker = KafkaBroker.start();

    private final String version;
    private final Path folder;
    private final String receiver;
    private final Path keyFile;

    /** @param receiver the URL that replaces those of all webhook endpoints */
    ReleasedServices(String version, Path folder, String receiver) throws IOException {
        // Spring Boot cannot configure the logging of the command line, which is on the same class path.
        System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
        this.version = version;
        this.folder = folder;
        this.receiver = receiver;
        this.keyFile = Files.writeString(
                folder.resolve("keys"), "1 " + Base64.getEncoder().encodeToString(new byte[32]));
    }

    /** All services share one class path, so each gets the paths of its own settings and migrations. */
    void start(String name, Map<String, Object> settings) throws Exception {
        PostgresDatabase database = restore(name);
        var jdbc = new JdbcTemplate(database.dataSource());
        if (name.equals("order")) {
            // As if the update had taken a moment, so that open orders do not time out.
            jdbc.update("update orders set deadline_at = now() + interval '1 day' where deadline_at is not null");
        }
        if (released(name).has("provider_calls")) {
            // Likewise, so that their idempotency keys have not expired. They still predate the server's start, which
            // counts as a restore.
            jdbc.update(
                    "update provider_calls set planned_at = pg_postmaster_start_time() - interval '1 minute' where state = 'PLANNED' and planned_at < now()");
        }
        if (released(name).has("webhook_endpoints")) {
            redirectWebhooks(jdbc);
        }
        Map<String, Object> properties = TestServers.properties(database, broker);
        properties.put("spring.config.location", "file:" + resources(name).resolve("application.yml"));
        properties.put("spring.flyway.locations", "filesystem:" + migrations(name));
        properties.put("saga.consumer.enabled", false);
        properties.put("saga.idempotency.retention", "36500d");
        properties.put("saga.parking.retention", "36500d");
        properties.put("account.line-detail-retention", "36500d");
        properties.put("paysaga.webhooks.key-file", keyFile.toString());
        properties.put("paysaga.webhooks.allow", "127.0.0.0/8");
        properties.putAll(settings);
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
        var application = new SpringApplication(APPLICATIONS.get(name));
        application.setEnvironment(environment);
        running.put(name, application.run());
    }

    /** Points all endpoints at the receiver, and makes their retries due on any date. */
    private void redirectWebhooks(JdbcTemplate jdbc) {
        jdbc.update(
                "update webhook_endpoints set url = ?, paused_until = null, failing_since = null, lease = null, leased_until = null",
                receiver);
        jdbc.update("update webhook_deliveries set due_at = now() where due_at is not null");
        jdbc.update(
                "update webhook_deliveries set created_at = now(), finished_at = now() + (finished_at - created_at)");
    }

    /** A new database with the tables and rows that the release left. */
    PostgresDatabase restore(String name) throws Exception {
        ReleasedDatabase rows = ReleasedDatabase.read(DATA.resolve(version).resolve(name + ".txt"));
        released.put(name, rows);
        PostgresDatabase database = PostgresServer.shared().createDatabase(name);
        rows.restore(
                database,
                Files.createTempDirectory(folder, name),
                migrations(name),
                Repository.ROOT.resolve("saga-starter/core/src/main/resources/db/saga"),
                Repository.ROOT.resolve("saga-starter/messaging/src/main/resources/db/saga"),
                Repository.ROOT.resolve("saga-starter/idempotency/src/main/resources/db/saga"),
                Repository.ROOT.resolve("saga-starter/src/main/resources/db/saga"));
        return database;
    }

    static Path migrations(String name) {
        return resources(name).resolve("db/migration");
    }

    private static Path resources(String name) {
        return Repository.ROOT.resolve(
                (name.equals("console") ? "ops-console" : name + "-service") + "/src/main/resources");
    }

    ReleasedDatabase released(String name) {
        return released.get(name);
    }

    /** The id of a recorded order. */
    String orderId(String number) {
        return released("order")
                .table("orders")
                .where("out_trade_no", number)
                .column("order_id")
                .getFirst();
    }

    /** The key with which the recorded secrets are encrypted. */
    Path keyFile() {
        return keyFile;
    }

    Map<String, ConfigurableApplicationContext> running() {
        return Map.copyOf(running);
    }

    JdbcTemplate jdbc(String service) {
        return running.get(service).getBean(JdbcTemplate.class);
    }

    URI address(String service, String path) {
        String port = running.get(service).getEnvironment().getProperty("local.server.port");
        return URI.create("http://127.0.0.1:" + port + path);
    }

    /** Of order-service, if {@code order.gateway.public-port} is set. */
    URI publicAddress() {
        var server = (TomcatWebServer) ((WebServerApplicationContext) running.get("order")).getWebServer();
        int port = Stream.of(server.getTomcat().getService().findConnectors())
                .mapToInt(Connector::getLocalPort)
                .filter(each -> each != server.getPort())
                .findAny()
                .orElseThrow();
        return URI.create("http://127.0.0.1:" + port);
    }

    @Override
    public void close() {
        running.values().forEach(ConfigurableApplicationContext::close);
        broker.close();
    }
}
