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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/** {@code accept-loss --database} with the wrong URLs, and at the wrong moment. */
final class AcceptLossDatabasesIT {

    @Test
    void another_services_database_and_a_standby_are_refused() {
        try (var primary = PostgresServer.startEmbedded();
                var standby = primary.startStandby("second")) {
            PostgresDatabase order = primary.createDatabase("order");
            new JdbcTemplate(order.dataSource()).execute("create table orders ()");

            assertThat(refusal(order, order, primary)).contains("given for inventory lacks that service's tables");
            await().untilAsserted(
                            () -> assertThat(refusal(order, order, standby)).contains("given for order is a standby"));
        }
    }

    @Test
    void it_waits_for_a_running_service_that_is_comparing() {
        try (var server = PostgresServer.startEmbedded()) {
            PostgresDatabase all = comparing(server, "order");

            var code = CompletableFuture.supplyAsync(() -> Main.commandLine().execute(arguments(all, all, server)));
            finishComparisonOnceAwaited(all, code, () -> {});

            assertThat(code.join()).isZero();
        }
    }

    @Test
    void it_notices_what_one_service_finds_while_it_waits_for_another() {
        try (var server = PostgresServer.startEmbedded()) {
            PostgresDatabase order = comparing(server, "order");
            PostgresDatabase others = comparing(server, "account");
            var orders = new JdbcTemplate(order.dataSource());
            orders.update("update recovery_fence set compared_for = 'run'");

            var errors = CompletableFuture.supplyAsync(() -> refusal(order, others, server));
            finishComparisonOnceAwaited(
                    others, errors, () -> orders.update("update recovery_fence set compared_for = null"));

            assertThat(errors.join()).contains("The database of order has not been compared");
        }
    }

    /** The command's own connections have the service's role, so the service seems to run. */
    private static PostgresDatabase comparing(PostgresServer server, String name) {
        PostgresDatabase database = server.createDatabase(name);
        var jdbc = new JdbcTemplate(database.dataSource());
        for (String table : List.of("orders", "shelves", "transfers", "notifications", "published_events")) {
            jdbc.execute("create table " + table + " ()");
        }
        jdbc.execute("""
                create function database_run() returns text return 'run';
                create table recovery_fence as select null::text as compared_for;
                create table recovery_progress (at timestamptz, lost_until timestamptz, accepted_until timestamptz);
                create table lost_events (at timestamptz)""");
        return database;
    }

    private static void finishComparisonOnceAwaited(PostgresDatabase database, Future<?> command, Runnable meanwhile) {
        var jdbc = new JdbcTemplate(database.dataSource());
        String waiting = "select exists (select from pg_stat_activity where state = 'idle' and query ~ 'relowner')";
        await().until(() -> command.isDone() || Boolean.TRUE.equals(jdbc.queryForObject(waiting, Boolean.class)));
        meanwhile.run();
        jdbc.update("update recovery_fence set compared_for = 'run'");
    }

    private static String[] arguments(PostgresDatabase order, PostgresDatabase others, PostgresServer server) {
        var arguments = new ArrayList<>(List.of("accept-loss", "--yes"));
        for (String service : Databases.ALL) {
            PostgresDatabase database = service.equals("order") ? order : others;
            arguments.add("--database=%s=jdbc:postgresql://127.0.0.1:%d/%s?user=%s&password=%s"
                    .formatted(service, server.port(), database.name(), database.username(), database.password()));
        }
        return arguments.toArray(String[]::new);
    }

    private static String refusal(PostgresDatabase order, PostgresDatabase others, PostgresServer server) {
        var errors = new StringWriter();
        assertThat(Main.commandLine().setErr(new PrintWriter(errors, true)).execute(arguments(order, others, server)))
                .isOne();
        return errors.toString();
    }
}
