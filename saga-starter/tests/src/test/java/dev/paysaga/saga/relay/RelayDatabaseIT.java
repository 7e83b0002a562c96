package dev.paysaga.saga.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.saga.SilentHost;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class RelayDatabaseIT {

    private final PostgresDatabase database = PostgresServer.shared().createDatabase("hosts");

    @ParameterizedTest
    @EnumSource
    void after_a_silent_host_the_relay_and_its_stream_use_the_next(SilentHost.Kind kind)
            throws IOException, SQLException {
        try (var silent = new SilentHost(kind)) {
            var hosts = RelayFixture.relayDatabase(
                    silent.before(database.url()), database.relayUsername(), database.relayPassword());

            try (Connection connection = hosts.connect("test")) {
                assertThat(hosts.at(connection).port())
                        .isEqualTo(Integer.toString(PostgresServer.shared().port()));
            }
        }
    }

    @Test
    void a_failure_names_the_reason_of_each_host() throws IOException {
        try (var silent = new SilentHost(SilentHost.Kind.UNREACHABLE)) {
            var hosts = RelayFixture.relayDatabase(silent.before(database.url()), "unknown", "secret");

            assertThatThrownBy(() -> hosts.connect("test"))
                    .hasMessageMatching("(?s)jdbc:.*(failed|timed out).*; jdbc:.*\"unknown\".*")
                    .hasMessageNotContaining("secret");
        }
    }
}
