package dev.example.bookshop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.testkit.KafkaBroker;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

/** The bookshop on the database that it left with release 0.8.0 of the starter: see the README beside {@link #RECORDED}. */
final class ReleasedDatabaseIT {
    private static final Path RECORDED = Path.of("../../../system-tests/src/test/resources/data/0.8.0/bookshop.txt");
    private static final Pattern TABLE = Pattern.compile("(?ms)^-- (\\w+) \\((.*?)\\)\n(.*?)^\\\\\\.$");
    private static final TestShop SHOP = new TestShop();

    /** On the shared one, the shop would find sales of earlier tests that its database lacks, and stay closed. */
    private static final KafkaBroker BROKER = KafkaBroker.start();

    private static List<UUID> handledSales;

    private record Table(String columns, String rows) {}

    @BeforeAll
    static void start() throws Exception {
        Map<String, Table> tables = read();
        migrateAsRecorded("db/migration", "flyway_schema_history", tables);
        migrateAsRecorded("db/saga", "saga_schema_history", tables);
        copy(tables);
        handledSales = SHOP.jdbc.queryForList("select id from outbox where aggregate_id = 'sold'", UUID.class);
        for (String rows : List.of("idempotency", "inbox", "parking")) {
            SHOP.properties.put("saga." + rows + ".retention", "36500d");
        }
        BROKER.createTopics(List.of("sales", "deliveries"), 1);
        SHOP.properties.put("spring.kafka.bootstrap-servers", BROKER.bootstrapServers());
        SHOP.start();
    }

    @AfterAll
    static void stop() {
        SHOP.close();
        BROKER.close();
    }

    @Test
    void a_repeated_purchase_gets_the_stored_response() throws Exception {
        var response = SHOP.visitor()
                .signIn("user")
                .buy("sold", "Idempotency-Key", "first")
                .get();

        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(response.body()).isEqualTo("{\"purchase_id\":\"114ec76f-9241-4350-ac0e-89a79f53b829\"}");
        assertThat(SHOP.jdbc.queryForList("select id from purchase")).hasSize(4);
    }

    @Test
    void the_inbox_drops_the_sales_that_the_release_has_handled() throws Exception {
        assertThat(handledSales).hasSize(2);

        for (UUID sale : handledSales) {
            send(sale, 2);
        }
        // It has the same key, so it is handled last.
        send(UUID.randomUUID(), 1);

        SHOP.awaitCopies("sold", 5);
    }

    @Test
    void a_parked_sale_is_redriven_with_the_one_behind_it() {
        UUID parked = SHOP.jdbc.queryForObject(
                "select id from parked_events where key = 'parked' and status = 'PARKED'", UUID.class);

        var release = SHOP.context.getBean(ParkedEvents.class).redrive(parked);

        assertThat(release.handled()).isEqualTo(2);
        SHOP.awaitCopies("parked", 6);
    }

    private static void send(UUID id, int copies) throws Exception {
        var sale = new ProducerRecord<>("sale-events", "sold", "{\"isbn\":\"sold\",\"copies\":" + copies + "}");
        Map.of(
                        "ce_id",
                        id.toString(),
                        "ce_type",
                        "BookSold",
                        "ce_source",
                        "/paysaga/bookshop",
                        "content-type",
                        "application/json")
                .forEach((name, value) -> sale.headers().add(name, value.getBytes(UTF_8)));
        Map<String, Object> settings = Map.of("bootstrap.servers", BROKER.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(sale).get();
        }
    }

    private static Map<String, Table> read() throws IOException {
        var tables = new LinkedHashMap<String, Table>();
        TABLE.matcher(Files.readString(RECORDED))
                .results()
                .forEach(table -> tables.put(table.group(1), new Table(table.group(2), table.group(3))));
        return tables;
    }

    /** Applies the migrations that the release had. The recorded history then replaces the new one, so that the start validates its checksums. */
    private static void migrateAsRecorded(String location, String history, Map<String, Table> tables) {
        String lastVersion =
                tables.get(history).rows().lines().toList().getLast().split("\t", -1)[1];
        Flyway.configure()
                .dataSource(SHOP.database.dataSource())
                .locations(location)
                .table(history)
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .target(lastVersion)
                .placeholders(Map.of("relay_role", SHOP.database.relayUsername()))
                .load()
                .migrate();
        SHOP.jdbc.update("delete from " + history);
    }

    private static void copy(Map<String, Table> tables) throws Exception {
        try (Connection connection = SHOP.database.dataSource().getConnection()) {
            for (var table : tables.entrySet()) {
                String columns = table.getValue().columns().replaceAll("\\w+", "\"$0\"");
                connection
                        .unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyIn(
                                "copy " + table.getKey() + " (" + columns + ") from stdin",
                                new StringReader(table.getValue().rows()));
            }
        }
        // All events were published. Transaction ids are valid only in the server that created them.
        SHOP.jdbc.update("update outbox set tx = pg_current_xact_id()");
        SHOP.jdbc.update("update relay_state set watermark = pg_current_xact_id()");
        SHOP.jdbc.execute("select setval(pg_get_serial_sequence('outbox', 'seq'), max(seq)) from outbox");
    }
}
