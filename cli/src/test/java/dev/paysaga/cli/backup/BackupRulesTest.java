package dev.paysaga.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BackupRulesTest {

    private static final Restic.Entry FIRST = new Restic.Entry("0a1b2c3d", Instant.ofEpochSecond(1), "old");
    private static final Restic.Entry SECOND = new Restic.Entry("11111111", Instant.ofEpochSecond(2), "old");
    private static final Restic.Entry EMPTY = new Restic.Entry("22222222", Instant.ofEpochSecond(3), "new");

    @ParameterizedTest
    @CsvSource({
        "0.4.0, 0.4.0, false",
        "0.9.0, 0.10.0, false",
        "0.5.0, 0.5.0-SNAPSHOT, false",
        "0.4.1, 0.4.0, true",
        "0.10.0, 0.9.3, true"
    })
    void a_backup_of_a_newer_release_is_refused(String made, String running, boolean refused, @TempDir Path folder)
            throws IOException {
        var manifest = new Manifest(
                made,
                Instant.parse("2026-01-02T03:04:05.678Z"),
                "https://pay.localhost:8443",
                List.of("V1__a.sql", "V2__b.sql"));
        manifest.write(folder.resolve("manifest"));
        Manifest read = Manifest.read(folder.resolve("manifest"));

        assertThat(read).isEqualTo(manifest);
        assertThat(catchThrowable(() -> read.requireReadableBy(running, List.of("V1__a.sql", "V2__b.sql", "V3__c.sql")))
                        != null)
                .isEqualTo(refused);
        assertThatThrownBy(() -> read.requireReadableBy(made, List.of("V1__a.sql")))
                .hasMessageContaining("V2__b.sql");
    }

    @Test
    void the_latest_backup_is_chosen_unless_it_may_be_of_an_empty_installation() {
        assertThat(RestoreCommand.choose(List.of(FIRST, SECOND), null)).isEqualTo(SECOND);
        assertThatThrownBy(() -> RestoreCommand.choose(List.of(FIRST, SECOND, EMPTY), null))
                .hasMessageContaining("name the ID");
        assertThat(RestoreCommand.choose(List.of(FIRST, SECOND, EMPTY), " 0A1B2C3D "))
                .isEqualTo(FIRST);
        assertThatThrownBy(() -> RestoreCommand.choose(List.of(FIRST), "0a")).hasMessageContaining("no backup 0a");
    }

    @ParameterizedTest
    @CsvSource({"30m, PT30M", "' 1 H ', PT1H", "15min, PT15M", "2d, P2D"})
    void an_interval_has_a_unit(String text, Duration expected) {
        assertThat(BackupCommand.interval(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "60", "0h", "-1h", "1,5h", "hourly"})
    void another_interval_is_refused(String text) {
        assertThatThrownBy(() -> BackupCommand.interval(text)).hasMessageContaining("such as 30m");
    }

    @ParameterizedTest
    @CsvSource({"401, application/problem+json, true", "401, text/html, false", "502, text/plain, false"})
    void a_restore_is_refused_while_the_original_responds(int status, String type, boolean refused) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/orders", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", type);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        try {
            assertThat(catchThrowable(() -> OriginalServer.requireStopped(url)) != null)
                    .isEqualTo(refused);
        } finally {
            server.stop(0);
        }
        OriginalServer.requireStopped(url);
    }
}
