package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.cli.Main;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/** {@code accept-loss --database} with the wrong URLs. */
final class AcceptLossDatabasesIT {

    @Test
    void another_services_database_and_a_standby_are_refused() {
        try (var primary = PostgresServer.startEmbedded();
                var standby = primary.startStandby("second")) {
            PostgresDatabase order = primary.createDatabase("order");
            new JdbcTemplate(order.dataSource()).execute("create table orders ()");

            assertThat(refusal(order, primary)).contains("given for inventory lacks that service's tables");
            await().untilAsserted(() -> assertThat(refusal(order, standby)).contains("given for order is a standby"));
        }
    }

    /** Gives this database for each service. */
    private static String refusal(PostgresDatabase database, PostgresServer server) {
        var arguments = new ArrayList<>(List.of("accept-loss", "--yes"));
        for (String service : Databases.ALL) {
            arguments.add("--database=%s=jdbc:postgresql://127.0.0.1:%d/%s?user=%s&password=%s"
                    .formatted(service, server.port(), database.name(), database.username(), database.password()));
        }
        var errors = new StringWriter();
        assertThat(Main.commandLine().setErr(new PrintWriter(errors, true)).execute(arguments.toArray(String[]::new)))
                .isOne();
        return errors.toString();
    }
}
