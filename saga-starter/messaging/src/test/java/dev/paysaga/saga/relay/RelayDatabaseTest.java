package dev.paysaga.saga.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class RelayDatabaseTest {

    @Test
    void the_stream_of_changes_is_encrypted_as_the_url_says() {
        var database = relayDatabase(
                "jdbc:postgresql://db.example.com:6432/shop?sslmode=verify-full&sslrootcert=/ca.crt&socketTimeout=5",
                "relay",
                "secret");

        assertThat(database.encryption()).isEqualTo(Map.of("sslmode", "verify-full", "sslrootcert", "/ca.crt"));
        assertThat(database.host()).isEqualTo("db.example.com");
        assertThat(database.port()).isEqualTo("6432");
        assertThat(database.name()).isEqualTo("shop");
    }

    @Test
    void encryption_without_a_mode_is_checked_as_the_driver_does() {
        var database = relayDatabase("jdbc:postgresql://db/shop?ssl=true", "relay", "secret");

        assertThat(database.encryption()).isEqualTo(Map.of("sslmode", "verify-full"));
    }

    @Test
    void the_stream_of_changes_trusts_and_logs_in_as_the_service_does() {
        var database = RelayDatabase.ofService(
                "jdbc:postgresql://db/shop?sslmode=VERIFY-CA&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory"
                        + "&sslNegotiation=direct&channelBinding=require",
                "app",
                "secret",
                Map.of("sslhostnameverifier", "com.example.Names"));

        assertThat(database.as("relay", "secret").encryption())
                .isEqualTo(Map.of(
                        "sslmode", "verify-ca",
                        "sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory",
                        "sslhostnameverifier", "com.example.Names",
                        "sslNegotiation", "direct",
                        "channelBinding", "require"));
    }

    @Test
    void a_database_without_a_name_is_the_one_of_the_services_role() {
        var database = RelayDatabase.ofService("jdbc:postgresql://db/", "shop", "secret", Map.of());

        assertThat(database.as("relay", "secret").name()).isEqualTo("shop");
    }

    @Test
    void a_url_of_another_database_is_refused_without_its_password() {
        assertThatThrownBy(() -> relayDatabase("jdbc:mysql://db/shop?password=hush", "relay", "secret"))
                .hasMessageContaining("spring.datasource.url")
                .hasMessageNotContaining("hush");
    }

    @Test
    void a_url_that_says_nothing_changes_nothing() {
        assertThat(relayDatabase("jdbc:postgresql://db/shop", "relay", "secret").encryption())
                .isEmpty();
    }

    private static RelayDatabase relayDatabase(String url, String username, String password) {
        return RelayDatabase.ofService(url, username, password, Map.of()).as(username, password);
    }
}
