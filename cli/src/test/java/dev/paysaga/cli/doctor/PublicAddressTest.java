package dev.paysaga.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.paysaga.cli.doctor.domain.Finding;
import dev.paysaga.cli.doctor.domain.Finding.Level;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Against an HTTPS server on loopback, with self-signed certificates that last 90 days. */
@Tag("containers")
class PublicAddressTest {

    private static final String PASSWORD = "for-tests";

    @TempDir
    static Path folder;

    /** Status and body by path, with a plus sign for a request that has a token. */
    private final Map<String, String> responses = new ConcurrentHashMap<>(Map.of(
            "/v1/orders", "401 ",
            "+/v1/orders", "403 urn:paysaga:problem:forbidden The public address does not accept operators' tokens."));

    private HttpsServer server;
    private URI url;
    private Path pem;

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /actuator/health | '302 '                            | OK      | internal routes are closed
            +/v1/operators   | 403 from a proxy                  | OK      | internal routes are closed
            /v1/orders       | '502 '                            | FAILURE | 502 instead of 401
            +/v1/orders      | '401 '                            | FAILURE | another installation
            +/v1/orders      | 403 urn:paysaga:problem:forbidden | FAILURE | /v1/orders leads to an internal port
            +/v1/operators   | 403 urn:paysaga:problem:forbidden | FAILURE | /v1/operators leads to an internal port
            /actuator/health | 200 UP                            | FAILURE | /actuator/health leads to an internal port
            """)
    void only_the_public_port_of_this_installation_responds(String path, String response, Level level, String text)
            throws Exception {
        serve("127.0.0.1", 1);
        responses.put(path, response);

        expect(PublicAddress.check(url, pem, "token"), level, text);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            127.0.0.1, 1,  false, FAILURE, No valid certificate
            127.0.0.2, 1,  true,  FAILURE, No valid certificate
            127.0.0.1, 80, true,  WARNING, was not renewed
            127.0.0.1, 91, true,  FAILURE, certificate
            """)
    void the_certificate_is_trusted_and_current_and_names_the_host(
            String host, int daysOld, boolean trusted, Level level, String text) throws Exception {
        serve(host, daysOld);

        expect(PublicAddress.check(url, trusted ? pem : null, "token"), level, text);
    }

    @Test
    void wrong_settings_and_a_stopped_proxy_are_named() throws Exception {
        serve("127.0.0.1", 1);

        assertThatThrownBy(() -> PublicAddress.check(url, folder.resolve("missing"), "token"))
                .hasMessageContaining("PAYSAGA_EXTRA_CA");
        expect(PublicAddress.check(URI.create("http://" + url.getAuthority()), pem, "token"), Level.FAILURE, "TLS");
        server.stop(0);
        expect(PublicAddress.check(url, pem, "token"), Level.FAILURE, "No response");
    }

    private static void expect(List<Finding> found, Level worst, String text) {
        assertThat(found).allMatch(one -> one.level().compareTo(worst) <= 0);
        assertThat(found).anyMatch(one -> one.level() == worst && one.text().contains(text));
    }

    private void serve(String host, int daysOld) throws Exception {
        Path file = folder.resolve(host + "-" + daysOld + ".p12");
        if (Files.notExists(file)) {
            var keytool = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                    "-keystore",
                    file.toString()));
            keytool.addAll(List.of(
                    "-genkeypair -keyalg EC -dname CN=test -ext san=ip:%s -startdate -%dd -validity 90 -storepass %s"
                            .formatted(host, daysOld, PASSWORD)
                            .split(" ", -1)));
            assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        }
        var store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        pem = Files.writeString(
                folder.resolve("ca.pem"),
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(Base64.getMimeEncoder()
                                .encodeToString(store.getCertificate("mykey").getEncoded())));
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            String token = exchange.getRequestHeaders().containsKey("Authorization") ? "+" : "";
            String response = responses.getOrDefault(token + exchange.getRequestURI(), "404 ");
            exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), 0);
            exchange.getResponseBody().write(response.substring(4).getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        url = URI.create("https://127.0.0.1:" + server.getAddress().getPort());
    }
}
