package dev.paysaga.saga.relay;

import dev.paysaga.saga.jdbc.MultiHostDriver;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.core.BaseConnection;
import org.postgresql.jdbc.SslMode;
import org.postgresql.util.HostSpec;
import org.postgresql.util.PSQLException;

/** Opens connections of one role. They are not pooled, because the leader's lock belongs to one connection. */
final class RelayDatabase {

    /** A server that does not answer for so long is considered unavailable. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * Makes the server close the session of a machine that is down within about 5 s, which releases the lock. The connections of a
     * killed process are closed by its operating system.
     */
    private static final String KEEPALIVE_OPTIONS =
            "-c tcp_keepalives_idle=2 -c tcp_keepalives_interval=1 -c tcp_keepalives_count=3 -c tcp_user_timeout=5000";

    /** Without parameters: those of a URL take precedence over the properties. */
    private static final String URL_WITHOUT_PARAMETERS = "jdbc:postgresql://";

    /** The driver's properties about encryption, authentication and sockets, without {@code sslmode}. */
    private static final List<String> SECURITY = names(
            PGProperty.SSL_ROOT_CERT,
            PGProperty.SSL_CERT,
            PGProperty.SSL_KEY,
            PGProperty.SSL_PASSWORD,
            PGProperty.SSL_PASSWORD_CALLBACK,
            PGProperty.SSL_FACTORY,
            PGProperty.SSL_FACTORY_ARG,
            PGProperty.SSL_HOSTNAME_VERIFIER,
            PGProperty.SSL_NEGOTIATION,
            PGProperty.SSL_RESPONSE_TIMEOUT,
            PGProperty.CHANNEL_BINDING,
            PGProperty.AUTHENTICATION_PLUGIN_CLASS_NAME,
            PGProperty.GSS_ENC_MODE,
            PGProperty.GSS_LIB,
            PGProperty.GSS_USE_DEFAULT_CREDS,
            PGProperty.GSS_RESPONSE_TIMEOUT,
            PGProperty.JAAS_APPLICATION_NAME,
            PGProperty.JAAS_LOGIN,
            PGProperty.KERBEROS_SERVER_NAME,
            PGProperty.SSPI_SERVICE_CLASS,
            PGProperty.USE_SPNEGO,
            PGProperty.SOCKET_FACTORY,
            PGProperty.SOCKET_FACTORY_ARG,
            PGProperty.LOCAL_SOCKET_ADDRESS);

    /** The driver's properties, including those of the URL. */
    private final Properties settings;

    private RelayDatabase(Properties settings) {
        this.settings = settings;
    }

    /** Adds {@code requireAuth}, for which drivers before 42.7.11 have no constant. */
    private static List<String> names(PGProperty... properties) {
        return Stream.concat(Stream.of(properties).map(PGProperty::getName), Stream.of("requireAuth"))
                .toList();
    }

    /**
     * The database as the service itself connects to it.
     *
     * @param url its JDBC URL; its parameters take precedence, as in the driver
     * @param more further properties of the driver
     * @throws IllegalArgumentException if the URL is not one of PostgreSQL
     */
    static RelayDatabase ofService(
            String url, @Nullable String username, @Nullable String password, Map<String, String> more) {
        var given = new Properties();
        given.putAll(more);
        if (username != null) {
            PGProperty.USER.set(given, username);
        }
        if (password != null) {
            PGProperty.PASSWORD.set(given, password);
        }
        @Nullable Properties all = Driver.parseURL(url, given);
        if (all == null) {
            // The message must not contain the URL: it may have a password.
            throw new IllegalArgumentException(
                    "spring.datasource.url and saga.relay.url must be JDBC URLs of PostgreSQL, such as"
                            + " jdbc:postgresql://host:5432/database: the relay reads PostgreSQL's write-ahead log");
        }
        return new RelayDatabase(all);
    }

    /** The same database as another role. */
    RelayDatabase as(String username, String password) {
        return with(Map.of(PGProperty.USER, username, PGProperty.PASSWORD, password));
    }

    /**
     * The same database on the server of this connection. A URL may name several servers; lock and slot are on the one that the
     * connection has chosen, and Debezium takes only one.
     */
    RelayDatabase at(Connection connection) throws SQLException {
        HostSpec server =
                connection.unwrap(BaseConnection.class).getQueryExecutor().getHostSpec();
        return with(
                Map.of(PGProperty.PG_HOST, server.getHost(), PGProperty.PG_PORT, Integer.toString(server.getPort())));
    }

    /** @param searchPath schemas for names without one, quoted where SQL needs it */
    RelayDatabase in(String searchPath) {
        return with(Map.of(PGProperty.CURRENT_SCHEMA, searchPath));
    }

    /** The same database, for commands of the replication protocol. */
    RelayDatabase forReplication() {
        return with(Map.of(
                PGProperty.REPLICATION,
                "database",
                PGProperty.ASSUME_MIN_SERVER_VERSION,
                "10",
                PGProperty.PREFER_QUERY_MODE,
                "simple"));
    }

    private RelayDatabase with(Map<PGProperty, String> changes) {
        var changed = new Properties();
        changed.putAll(settings);
        changes.forEach((property, value) -> property.set(changed, value));
        return new RelayDatabase(changed);
    }

    Connection connect(String purpose) throws SQLException {
        var properties = new Properties();
        properties.putAll(settings);
        PGProperty.APPLICATION_NAME.set(properties, "paysaga " + purpose);
        String timeout = Long.toString(TIMEOUT.toSeconds());
        properties.putIfAbsent(PGProperty.CONNECT_TIMEOUT.getName(), timeout);
        properties.putIfAbsent(PGProperty.LOGIN_TIMEOUT.getName(), timeout);
        PGProperty.TCP_KEEP_ALIVE.set(properties, true);
        // If an option is given twice, the server takes the last one.
        PGProperty.OPTIONS.set(
                properties, (settings.getProperty(PGProperty.OPTIONS.getName(), "") + " " + KEEPALIVE_OPTIONS).strip());
        // Lock, slot and state belong on the primary. A slot created on a standby would block slot synchronization.
        PGProperty.TARGET_SERVER_TYPE.set(properties, "primary");
        return Objects.requireNonNull(new MultiHostDriver().connect(URL_WITHOUT_PARAMETERS, properties));
    }

    /** Opens a connection on which each statement fails if the server does not answer within {@link #TIMEOUT}. */
    Connection connectWithTimeout(String purpose) throws SQLException {
        Connection connection = connect(purpose);
        connection.setNetworkTimeout(Runnable::run, (int) TIMEOUT.toMillis());
        return connection;
    }

    String host() {
        return setting(PGProperty.PG_HOST);
    }

    String port() {
        return setting(PGProperty.PG_PORT);
    }

    String name() {
        return setting(PGProperty.PG_DBNAME);
    }

    /**
     * The service's settings of encryption, authentication and sockets, for the stream. Their names, such as {@code sslmode} and
     * {@code sslrootcert}, are the same in JDBC and Debezium. Empty if the service has none.
     *
     * @throws IllegalArgumentException if {@code sslmode} has an unknown value
     */
    Map<String, String> encryption() {
        var encryption = new TreeMap<String, String>();
        for (String name : SECURITY) {
            @Nullable String value = settings.getProperty(name);
            if (value != null) {
                encryption.put(name, value);
            }
        }
        if (settings.containsKey(PGProperty.SSL_MODE.getName()) || settings.containsKey(PGProperty.SSL.getName())) {
            // To the driver ssl=true alone means verify-full, to Debezium it means prefer.
            encryption.put(PGProperty.SSL_MODE.getName(), sslMode());
        }
        return encryption;
    }

    private String sslMode() {
        try {
            return SslMode.of(settings).value;
        } catch (PSQLException e) {
            throw new IllegalArgumentException("sslmode in spring.datasource.url: " + e.getMessage(), e);
        }
    }

    String username() {
        return setting(PGProperty.USER);
    }

    String password() {
        return settings.getProperty(PGProperty.PASSWORD.getName(), "");
    }

    private String setting(PGProperty property) {
        return Objects.requireNonNull(settings.getProperty(property.getName()), property.getName());
    }
}
