package dev.paysaga.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.cli.client.Http;
import dev.paysaga.cli.client.OperatorClient;
import dev.paysaga.cli.doctor.domain.Finding;
import dev.paysaga.cli.doctor.domain.HostRules;
import dev.paysaga.cli.doctor.domain.ServiceRules;
import dev.paysaga.cli.doctor.domain.ServiceRules.Backup;
import dev.paysaga.cli.doctor.domain.ServiceRules.Slot;
import dev.paysaga.cli.processes.ComposeCommands;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.wire.internal.TopicStates;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the facts for each check, and passes them to its rule. */
final class Checks {

    private static final String SLOT = """
            select active, wal_status, pg_wal_lsn_diff(pg_current_wal_lsn(), confirmed_flush_lsn)
            from pg_replication_slots where slot_name = 'paysaga_outbox'
            """;

    private static final String BACKUP = """
            select extract(epoch from expected_every)::bigint,
                   extract(epoch from now() - coalesce(succeeded_at, expected_since))::bigint,
                   succeeded_at is not null,
                   case when failed_at is not null then coalesce(error, 'no reason given') end,
                   same_machine
            from backup_status
            """;

    /** last_callback_at is updated every five seconds at most. */
    private static final String PAID_WITHOUT_CALLBACK = """
            select provider_account_id::text from provider_accounts a
            where exists (select from card_payments c join payments p using (order_id)
                          where c.provider_account_id = a.provider_account_id and p.state between ? and ?
                            and p.created_at > coalesce(a.last_callback_at + interval '5 seconds', '-infinity'))
            """;

    /** A passkey's attestation contains the hash of its domain. */
    private static final String PASSKEYS_OF_OTHER_DOMAINS = """
            select name from operators join user_credentials on user_entity_user_id = handle
            group by name having bool_and(position(sha256(convert_to(?, 'UTF8')) in attestation_object) = 0)
            """;

    /** State codes of a payment; the payer has paid in these and those between. */
    private static final int AUTHORIZED = 3;

    private static final int REFUNDED = 7;

    private final PaymentSystem system;
    private final Map<String, String> environment;
    private final Path state;
    private final Report report;

    private Checks(PaymentSystem system, Map<String, String> environment, Path state) {
        this.state = state;
        this.system = system;
        this.environment = environment;
        this.report =
                new Report(system.ports().inDemoContainer() ? ComposeCommands::translate : UnaryOperator.identity());
    }

    /** Starts all checks. */
    static Report start(PaymentSystem system, Map<String, String> environment, Path state) {
        var checks = new Checks(system, environment, state);
        checks.report.add("disk", state.toString(), () -> disk("State", state));
        if (system.ports().onServer()) {
            checks.server();
        } else {
            checks.report.addAll("services", "the processes", checks::processes);
        }
        Databases.ALL.forEach(checks::service);
        checks.installation();
        return checks.report;
    }

    /** Starts only the check of a server's public address. */
    static Report startTls(PaymentSystem system, Map<String, String> environment, Path state) {
        var checks = new Checks(system, environment, state);
        checks.tls();
        return checks.report;
    }

    private void tls() {
        report.addAll("tls", "the public address", this::publicAddress);
    }

    private void server() {
        report.add("disk", "/work", () -> disk("Docker's volumes", Path.of("/work")));
        report.add("disk", "/backups", () -> disk("Local backups", Path.of("/backups")));
        tls();
        report.add("ports", "this machine", () -> HostRules.sockets(fromHost("PAYSAGA_HOST_SOCKETS")));
        report.addAll("containers", "Docker", () -> HostRules.containers(fromHost("PAYSAGA_CONTAINERS")));
        boolean limits = environment.keySet().stream()
                .anyMatch(name -> name.startsWith("SAGA_OPS_APPROVALLIMITS_") && setting(name) != null);
        report.add("operators", Databases.CONSOLE, () -> operators(limits));
    }

    private Finding operators(boolean limits) throws SQLException {
        try (Connection db = system.databases().connect(Databases.CONSOLE)) {
            List<String> lockedOut =
                    Sql.list(db, PASSKEYS_OF_OTHER_DOMAINS, row -> row.getString(1), fromHost("PAYSAGA_DOMAIN"));
            return ServiceRules.operators(get(Databases.CONSOLE, "v1/operators", "ops:admin"), lockedOut, limits);
        }
    }

    private void service(String name) {
        String database = Databases.primary(name);
        report.add("services", name, () -> health(name));
        report.add("clocks", database, () -> databaseClock(name));
        report.add(
                "slots",
                database,
                () -> ServiceRules.slot(
                        name, first(name, SLOT, row -> new Slot(row.getBoolean(1), row.getString(2), row.getLong(3)))));
        report.add(
                "standbys",
                database,
                () -> ServiceRules.standbys(
                        database,
                        first(
                                name,
                                "select name from saga_unprotected_standbys() name where name is not null",
                                row -> row.getString(1))));
        report.add("work orders", name, () -> ServiceRules.workOrders(name, get(name, "v1/work-orders?status=OPEN")));
        report.add(
                "parked events",
                name,
                () -> ServiceRules.parkedEvents(name, get(name, "v1/parked-events?status=PARKED")));
    }

    private Finding health(String service) {
        try {
            HttpURLConnection response = Probe.get("http://%s:%d/actuator/health"
                    .formatted(
                            system.ports().host(service),
                            system.ports().management(service).number()));
            try (InputStream body =
                    response.getResponseCode() < 400 ? response.getInputStream() : response.getErrorStream()) {
                return ServiceRules.health(
                        service, new ObjectMapper().readTree(body == null ? new byte[0] : body.readAllBytes()));
            }
        } catch (IOException e) {
            return HostRules.notRunning(service, "not healthy");
        }
    }

    private void installation() {
        String provider = setting("ACCOUNT_STRIPE_API_BASE");
        if (provider != null) {
            report.add("clocks", "the provider at " + provider, () -> providerClock(URI.create(provider)));
        }
        report.addAll("topics", "kafka", this::topics);
        for (StoredSecrets stored : StoredSecrets.ALL) {
            report.add("keys", stored.keyFile(), () -> stored.check(system.databases(), state.resolve("secrets")));
        }
        report.addAll("provider", "account", this::providers);
        report.addAll("backup", Databases.primary(Databases.CONSOLE), this::backup);
        report.add(
                "notifications",
                "notification",
                () -> ServiceRules.notifications(get("notification", "v1/webhook-endpoints")));
    }

    private List<Finding> topics() {
        try (var states = new TopicStates(Map.of("bootstrap.servers", system.bootstrapServers()))) {
            return ServiceRules.topics(states.retentions(PaymentSaga.topics()));
        }
    }

    private List<Finding> processes() {
        if (system.ports().inContainer()) {
            Set<String> alive = system.alive();
            return Stream.concat(
                            Stream.of("kafka", "registry"),
                            Databases.ALL.stream().map(Databases::primary))
                    .filter(server -> !alive.contains(server))
                    .map(server -> HostRules.notRunning(server, "not responding"))
                    .toList();
        }
        return system.states().stream()
                // The services have a check of their own.
                .filter(process -> !Databases.ALL.contains(process.name()))
                .filter(process -> !process.isReady() && !process.state().equals("stopped"))
                .map(process -> HostRules.notRunning(process.name(), process.state()))
                .toList();
    }

    private List<Finding> publicAddress() throws InterruptedException {
        String url = setting("PAYSAGA_PUBLIC_URL");
        String extraCa = setting("PAYSAGA_EXTRA_CA");
        return PublicAddress.check(
                URI.create(url == null ? "https://" + setting("PAYSAGA_DOMAIN") : url),
                extraCa == null ? null : Path.of(extraCa),
                system.secrets().token("doctor", null, List.of(PublicAddress.SCOPE)));
    }

    private static Finding disk(String name, Path folder) throws IOException {
        FileStore store = Files.getFileStore(folder);
        return HostRules.disk(name, store.getUsableSpace(), store.getTotalSpace());
    }

    private Finding databaseClock(String service) throws SQLException {
        try (Connection db = system.databases().connect(service)) {
            Instant asked = Instant.now();
            long millis = Sql.number(db, "select (extract(epoch from now()) * 1000)::bigint");
            return HostRules.clock(Databases.primary(service), asked, Instant.ofEpochMilli(millis), Instant.now());
        }
    }

    static Finding providerClock(URI base) throws IOException, InterruptedException {
        try (HttpClient http = Http.client().build()) {
            Instant asked = Instant.now();
            String date = http.send(
                            HttpRequest.newBuilder(base)
                                    .timeout(Duration.ofSeconds(10))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .headers()
                    .firstValue("Date")
                    .orElseThrow(() -> new StackFailure("its response has no Date header"));
            Instant theirs = DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from);
            return HostRules.clock("the provider", asked, theirs, Instant.now());
        }
    }

    private List<Finding> providers() throws SQLException, IOException {
        // server.sh touches it.
        Path marker = state.resolve("domain-changed");
        Instant domainChanged =
                Files.exists(marker) ? Files.getLastModifiedTime(marker).toInstant() : Instant.EPOCH;
        try (Connection db = system.databases().connect("account")) {
            List<String> paid = Sql.list(db, PAID_WITHOUT_CALLBACK, row -> row.getString(1), AUTHORIZED, REFUNDED);
            return ServiceRules.providers(get("account", "v1/provider-accounts"), Set.copyOf(paid), domainChanged);
        }
    }

    private List<Finding> backup() throws SQLException {
        Backup last = first(
                Databases.CONSOLE,
                BACKUP,
                row -> new Backup(
                        Duration.ofSeconds(row.getLong(1)),
                        Duration.ofSeconds(row.getLong(2)),
                        row.getBoolean(3),
                        row.getString(4),
                        row.getBoolean(5)));
        boolean live = String.valueOf(setting("ACCOUNT_CARDS_LIVE")).matches("(?i)true|on|yes|1");
        return last == null && !system.ports().onServer() ? List.of() : ServiceRules.backup(last, live);
    }

    private <T> @Nullable T first(String service, String query, Sql.Reader<T> reader) throws SQLException {
        try (Connection db = system.databases().connect(service)) {
            return Sql.list(db, query, reader).stream().findFirst().orElse(null);
        }
    }

    private JsonNode get(String service, String path) {
        return get(service, path, "ops:read");
    }

    private JsonNode get(String service, String path, String scope) {
        String token = system.secrets().token("doctor", null, List.of(scope));
        return new OperatorClient(service, system.ports().url(service).resolve("/"), () -> token).get(path);
    }

    private @Nullable String setting(String variable) {
        String value = environment.getOrDefault(variable, "").strip();
        return value.isEmpty() ? null : value;
    }

    private String fromHost(String variable) {
        String value = environment.get(variable);
        if (value == null) {
            throw new StackFailure(variable + " is not set; ./paysaga doctor on the server sets it");
        }
        return value;
    }
}
