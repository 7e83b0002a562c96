package dev.paysaga.cli.processes;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connections to the databases of the services. */
public final class Databases {

    /** The services that have a database. */
    public static final List<String> SERVICES = List.of("order", "inventory", "account", "notification");

    /** The operations console. It has a database, but takes no part in a saga. */
    public static final String CONSOLE = "console";

    /** The services and the console. */
    public static final List<String> ALL =
            Stream.concat(SERVICES.stream(), Stream.of(CONSOLE)).toList();

    /** What a standby's process name adds to that of its primary. */
    public static final String STANDBY = "-standby";

    /** The superuser of PostgreSQL. The services never use it. */
    public static final String ADMINISTRATOR = "postgres";

    private final Function<String, String> addresses;
    private final Secrets secrets;

    public Databases(Ports ports, Secrets secrets) {
        this.addresses = service ->
                ports.host(primary(service)) + ":" + ports.of(primary(service)).number();
        this.secrets = secrets;
    }

    /** @param ports the current port of a service's database server; called for each connection */
    public Databases(Function<String, Ports.Port> ports, Secrets secrets) {
        this.addresses = service -> "127.0.0.1:" + ports.apply(service).number();
        this.secrets = secrets;
    }

    /**
     * A connection to a service's database as the role that owns it.
     *
     * @param service such as {@code order}
     * @throws SQLException when the database does not answer
     */
    public Connection connect(String service) throws SQLException {
        return connect(service, database(service), owner(service));
    }

    /**
     * A connection to a service's database as the administrator of its instance.
     *
     * @param service such as {@code order}
     * @throws SQLException when the database does not answer
     */
    public Connection administer(String service) throws SQLException {
        return connect(service, database(service), ADMINISTRATOR);
    }

    /** Runs commands in a service's database as the administrator, on a connection of their own. */
    public void execute(String service, String... commands) throws SQLException {
        try (Connection db = administer(service)) {
            Sql.execute(db, commands);
        }
    }

    /** Reads one number from a service's database as the administrator. */
    public long number(String service, String query) throws SQLException {
        try (Connection db = administer(service)) {
            return Sql.number(db, query);
        }
    }

    /**
     * Creates a database, its owner and the role of its relay, unless they exist.
     *
     * @param server the service whose PostgreSQL instance contains the database
     * @param name the service that uses it
     */
    public void create(String server, String name) throws SQLException {
        String database = database(name);
        String owner = owner(name);
        String relay = relay(name);
        try (Connection db = connect(server, "postgres", ADMINISTRATOR)) {
            // A synchronous standby starts only after this.
            Sql.execute(db, "set synchronous_commit = local");
            if (!Sql.exists(db, "select 1 from pg_roles where rolname = '" + owner + "'")) {
                Sql.execute(db, "create role " + owner + " login password '" + secrets.password(owner) + "'");
            }
            if (!Sql.exists(db, "select 1 from pg_roles where rolname = '" + relay + "'")) {
                Sql.execute(
                        db, "create role " + relay + " login replication password '" + secrets.password(relay) + "'");
            }
            if (!Sql.exists(db, "select 1 from pg_database where datname = '" + database + "'")) {
                Sql.execute(db, "create database " + database + " owner " + owner);
                Sql.execute(db, "revoke all on database " + database + " from public");
                Sql.execute(db, "grant connect on database " + database + " to " + relay);
            }
        }
    }

    public Connection connect(String service, String database, String role) throws SQLException {
        var properties = new Properties();
        properties.setProperty("user", role);
        properties.setProperty("password", secrets.password(role));
        properties.setProperty("connectTimeout", "10");
        properties.setProperty("loginTimeout", "15");
        properties.setProperty("ApplicationName", "paysaga");
        properties.setProperty("sslmode", "disable");
        properties.setProperty("gssEncMode", "disable");
        return DriverManager.getConnection(
                "jdbc:postgresql://" + addresses.apply(service) + "/" + database, properties);
    }

    public static String url(int port, String database) {
        return url(List.of(port), database);
    }

    /** A URL that connects to whichever of these servers is the primary. */
    public static String url(List<Integer> ports, String database) {
        String hosts = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        return "jdbc:postgresql://" + hosts + "/" + database + (ports.size() > 1 ? "?targetServerType=primary" : "");
    }

    /** The process name of a service's primary database server. */
    public static String primary(String service) {
        return service + "-db";
    }

    /** The process name of a service's standby database server. */
    public static String standby(String service) {
        return primary(service) + STANDBY;
    }

    public static String database(String service) {
        return "paysaga_" + service;
    }

    public static String owner(String service) {
        return service + "_app";
    }

    public static String relay(String service) {
        return service + "_relay";
    }
}
