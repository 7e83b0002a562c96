package dev.paysaga.cli.doctor;

import static dev.paysaga.cli.doctor.domain.Finding.failure;

import dev.paysaga.cli.client.Http;
import dev.paysaga.cli.doctor.domain.Finding;
import dev.paysaga.cli.doctor.domain.HostRules;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Checks what a client on the internet gets at the installation's address. */
final class PublicAddress {

    /** An operator's scope that permits nothing, so its token is harmless if the address leads to another server. */
    static final String SCOPE = "ops:none";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String API = "/v1/orders";
    private static final String MANAGEMENT = "/actuator/health";

    /** From the response of order-service's public port to an operator's token. */
    private static final String REFUSAL = "The public address does not accept";

    private PublicAddress() {}

    /** @param extraCa a PEM file with authorities to trust besides the JDK's */
    static List<Finding> check(URI url, @Nullable Path extraCa, String token) throws InterruptedException {
        if (!"https".equalsIgnoreCase(url.getScheme())) {
            return List.of(failure(url + " does not use TLS. Set PAYSAGA_PUBLIC_URL to an https:// address."));
        }
        try (HttpClient http = Http.client().sslContext(tls(extraCa)).build()) {
            return probe(http, url, token);
        } catch (SSLException e) {
            return List.of(failure("No valid certificate at " + url + " (" + e.getMessage()
                    + "). Point the domain at this server, open ports 80 and 443, and see: ./paysaga logs caddy"));
        } catch (IOException e) {
            return List.of(failure("No response from " + url + " (" + e
                    + "). Point the domain at this server, open port 443, and run: ./paysaga up"));
        }
    }

    private static List<Finding> probe(HttpClient http, URI url, String token)
            throws IOException, InterruptedException {
        HttpResponse<String> api = get(http, url.resolve(API), null);
        var certificate = (X509Certificate) api.sslSession().orElseThrow().getPeerCertificates()[0];
        var found = new ArrayList<Finding>();
        found.add(HostRules.certificate(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant(),
                Instant.now()));
        if (api.statusCode() != 401) {
            found.add(
                    failure("%s responds with %d instead of 401. Check the domain's DNS, and see: ./paysaga logs order"
                            .formatted(api.uri(), api.statusCode())));
            return found;
        }
        for (String path : List.of(API, "/v1/work-orders", "/v1/operators", MANAGEMENT)) {
            HttpResponse<String> response = get(http, url.resolve(path), path.equals(MANAGEMENT) ? null : token);
            int status = response.statusCode();
            if (path.equals(API) && status == 401) {
                found.add(failure(url + " leads to another installation. Point the domain at this server."));
            } else if (status == 200
                    || (status == 403
                            && response.body().contains("urn:paysaga:")
                            && !response.body().contains(REFUSAL))) {
                found.add(failure(
                        response.uri() + " leads to an internal port. Undo your changes to the proxy's routes."));
            }
        }
        found.add(Finding.ok("The API needs a key, and internal routes are closed."));
        return found;
    }

    private static HttpResponse<String> get(HttpClient http, URI url, @Nullable String token)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url).timeout(TIMEOUT);
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static SSLContext tls(@Nullable Path extraCa) {
        try {
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init((KeyStore) null);
            if (extraCa != null) {
                var all = new ArrayList<Certificate>(
                        List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
                try (InputStream pem = Files.newInputStream(extraCa)) {
                    all.addAll(CertificateFactory.getInstance("X.509").generateCertificates(pem));
                }
                var store = KeyStore.getInstance(KeyStore.getDefaultType());
                store.load(null, null);
                for (Certificate authority : all) {
                    store.setCertificateEntry("ca-" + store.size(), authority);
                }
                trust.init(store);
            }
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new StackFailure("PAYSAGA_EXTRA_CA must name a PEM file with certificates: " + e, e);
        }
    }
}
