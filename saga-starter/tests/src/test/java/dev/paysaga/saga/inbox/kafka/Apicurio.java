package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import io.confluent.kafka.schemaregistry.client.rest.RestService;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/** The registry of the local stack, as a process. Its data is in PostgreSQL, so that it can be emptied without a restart. */
final class Apicurio implements AutoCloseable {

    private final PostgresDatabase database = PostgresServer.shared().createDatabase("registry");
    private final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
    private final Process process;
    private final String url;
    private final RestService api;

    Apicurio() throws IOException {
        int port;
        try (var free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        url = "http://127.0.0.1:" + port + "/apis/ccompat/v7";
        api = new RestService(url);
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx192m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Dquarkus.http.host=127.0.0.1",
                        "-Dquarkus.http.port=" + port,
                        "-Dquarkus.management.host=127.0.0.1",
                        "-Dquarkus.management.port=0",
                        "-Dapicurio.rules.global.compatibility=FULL_TRANSITIVE",
                        "-Dapicurio.storage.sql.kind=postgresql",
                        // A restart would empty this cache, too.
                        "-Dapicurio.storage.content-cache.enabled=false",
                        "-Dapicurio.datasource.jdbc.initial-size=2",
                        "-Dapicurio.datasource.jdbc.min-size=2",
                        "-Dapicurio.datasource.url=" + database.url(),
                        "-Dapicurio.datasource.username=" + database.username(),
                        "-Dapicurio.datasource.password=" + database.password(),
                        "-jar",
                        "target/registry/quarkus-run.jar")
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "registry.log").toFile())
                .start();
    }

    String url() {
        return url;
    }

    boolean responds() {
        if (!process.isAlive()) {
            throw new IllegalStateException("The registry has ended: see target/registry.log");
        }
        try {
            api.getAllSubjects();
            return true;
        } catch (IOException | RestClientException e) {
            return false;
        }
    }

    int register(String subject, Schema schema) throws IOException, RestClientException {
        return api.registerSchema(schema.toString(), subject);
    }

    /** Stores what {@code PUT /mode} would: that request has hung in Apicurio 3.3.3. */
    void setMode(String mode) {
        jdbc.update(
                "insert into config (propName, propValue, modifiedOn) values ('apicurio.ccompat.mode', ?, 0)"
                        + " on conflict (propName) do update set propValue = excluded.propValue",
                mode);
    }

    /** Null if the id is unknown. */
    @Nullable
    Schema schema(int id) {
        try {
            return new Schema.Parser().parse(api.getId(id).getSchemaString());
        } catch (RestClientException e) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes all schemas, and the counter of their ids. */
    void empty() {
        jdbc.execute("truncate content, artifacts, sequences cascade");
    }

    /** The result of a loss after which another schema took the id, in one step. */
    void reassign(int id, Schema other) {
        jdbc.update("update content set content = convert_to(?, 'UTF8') where contentId = ?", other.toString(), id);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
