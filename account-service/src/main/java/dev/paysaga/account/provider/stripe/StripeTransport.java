package dev.paysaga.account.provider.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import com.stripe.exception.ApiConnectionException;
import com.stripe.exception.AuthenticationException;
import com.stripe.exception.StripeException;
import com.stripe.net.HttpClient;
import com.stripe.net.HttpHeaders;
import com.stripe.net.StripeRequest;
import com.stripe.net.StripeResponse;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * Sends each request of Stripe's library exactly once. The library's own transport is {@code HttpURLConnection}, which silently
 * repeats a POST whose connection closes. A refusal of that second send would pass for certain.
 */
final class StripeTransport implements AutoCloseable {
    /** Callers limit the requests of each provider account; a full pool would let one account delay the others. */
    private static final int CONNECTIONS = 5_000;

    private static final int LARGEST_BODY = 8 * 1024 * 1024;
    private static final TimeValue KEEP_ALIVE = TimeValue.ofSeconds(20);
    private static final Pattern SECRET_KEY = Pattern.compile("[sr]k_(test|live)_\\w+");
    private static final Pattern ID = Pattern.compile("/[a-z]{2,3}_\\w+");

    private final String apiBase;
    private final Duration timeout;
    private final CloseableHttpClient http;
    private final ScheduledThreadPoolExecutor deadlines = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("stripe-deadlines").factory());

    StripeTransport(String apiBase, Duration timeout) {
        Stripe.enableTelemetry = false;
        this.apiBase = apiBase;
        this.timeout = timeout;
        deadlines.setRemoveOnCancelPolicy(true);
        this.http = HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setMaxConnPerRoute(CONNECTIONS)
                        .setMaxConnTotal(CONNECTIONS)
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setConnectTimeout(Timeout.of(timeout))
                                .setSocketTimeout(Timeout.of(timeout))
                                .setValidateAfterInactivity(TimeValue.ofMilliseconds(500))
                                .build())
                        .build())
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setConnectionKeepAlive(KEEP_ALIVE)
                        .setProtocolUpgradeEnabled(false)
                        .build())
                .setProxySelector(ProxySelector.getDefault())
                .setUserAgent("Stripe/v1 JavaBindings/" + Stripe.VERSION + " Paysaga")
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableCookieManagement()
                .disableContentCompression()
                .evictIdleConnections(KEEP_ALIVE)
                .build();
    }

    static boolean isLive(String apiKey) {
        return apiKey.startsWith("sk_live_") || apiKey.startsWith("rk_live_");
    }

    StripeClient client(String apiKey, Consumer<String> permit) {
        HttpClient once = new HttpClient() {
            @Override
            public StripeResponse request(StripeRequest request) throws StripeException {
                checkKey(apiKey);
                permit.accept(request.method() + " "
                        + ID.matcher(request.url().getPath()).replaceAll("/{id}"));
                return send(request);
            }
        };
        return StripeClient.builder()
                .setApiBase(apiBase)
                .setApiKey(apiKey)
                .setMaxNetworkRetries(0)
                .setHttpClient(once)
                .build();
    }

    private void checkKey(String apiKey) throws AuthenticationException {
        if (!SECRET_KEY.matcher(apiKey).matches()) {
            throw new AuthenticationException("not sent", null, "not_a_secret_key", 401);
        }
        if (isLive(apiKey) && !apiBase.startsWith("https:")) {
            throw new AuthenticationException("not sent", null, "live_key_requires_https", 401);
        }
    }

    private StripeResponse send(StripeRequest from) throws ApiConnectionException {
        var request = new HttpUriRequestBase(
                from.method().name(), URI.create(from.url().toString()));
        from.headers().map().forEach((name, values) -> request.setHeader(name, String.join(",", values)));
        if (from.content() != null) {
            request.setEntity(new ByteArrayEntity(
                    from.content().byteArrayContent(),
                    ContentType.parse(from.content().contentType())));
        }
        // The socket's time-out alone would not end a response that trickles in.
        ScheduledFuture<?> deadline = deadlines.schedule(request::cancel, timeout.toMillis(), TimeUnit.MILLISECONDS);
        try {
            return http.execute(request, StripeTransport::read);
        } catch (IOException e) {
            throw new ApiConnectionException(
                    request.isCancelled() ? "timeout" : e.getClass().getSimpleName(), e);
        } finally {
            deadline.cancel(false);
        }
    }

    private static StripeResponse read(ClassicHttpResponse response) throws IOException {
        var headers = new HashMap<String, List<String>>();
        for (Header header : response.getHeaders()) {
            headers.put(header.getName(), List.of(header.getValue()));
        }
        byte[] body = response.getEntity() == null
                ? new byte[0]
                : response.getEntity().getContent().readNBytes(LARGEST_BODY + 1);
        if (body.length > LARGEST_BODY) {
            throw new IOException("The response exceeds " + LARGEST_BODY + " bytes");
        }
        return new StripeResponse(response.getCode(), HttpHeaders.of(headers), new String(body, UTF_8));
    }

    @Override
    public void close() throws IOException {
        deadlines.shutdownNow();
        http.close();
    }
}
