package dev.paysaga.notification.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.HttpHostConnectException;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.RouteInfo.LayerType;
import org.apache.hc.client5.http.RouteInfo.TunnelType;
import org.apache.hc.client5.http.classic.ExecChain;
import org.apache.hc.client5.http.impl.ChainElement;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.auth.CredentialsProviderBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.jspecify.annotations.Nullable;

/**
 * Sends webhooks through an HTTP proxy. It asks for a tunnel to the IP address that was checked, never to a name, which the proxy
 * could resolve to an internal address. TLS and the {@code Host} header still use the name.
 */
public final class OutboundProxy {

    private static final String TUNNEL_OPEN = "paysaga.tunnel-open";

    private final HttpHost proxy;
    private final @Nullable String username;
    private final @Nullable String password;

    public OutboundProxy(String host, int port, @Nullable String username, @Nullable String password) {
        this.proxy = new HttpHost(host, port);
        this.username = username;
        this.password = password;
    }

    /** The target to execute a request with. */
    static HttpHost target(URI url, PublicAddresses addresses) throws UnknownHostException {
        HttpHost named = HttpHost.create(url);
        InetAddress checked = addresses.resolve(named.getHostName())[0];
        return new HttpHost(
                named.getSchemeName(), checked, named.getHostName(), DefaultSchemePortResolver.INSTANCE.resolve(named));
    }

    void configure(HttpClientBuilder client) {
        client.setRoutePlanner((target, context) -> route(target))
                .addExecInterceptorBefore(ChainElement.CONNECT.name(), "require-tunnel", OutboundProxy::requireTunnel)
                .addExecInterceptorAfter(ChainElement.CONNECT.name(), TUNNEL_OPEN, (request, scope, chain) -> {
                    scope.clientContext.setAttribute(TUNNEL_OPEN, true);
                    return chain.proceed(request, scope);
                });
        if (username != null && password != null) {
            client.setDefaultCredentialsProvider(CredentialsProviderBuilder.create()
                    .add(proxy, username, password.toCharArray())
                    .build());
        }
    }

    private HttpRoute route(HttpHost target) {
        InetAddress checked = target.getAddress();
        var literal = new HttpHost(target.getSchemeName(), checked, checked.getHostAddress(), target.getPort());
        return target.getSchemeName().equals("https")
                ? new HttpRoute(literal, target, null, proxy, true)
                : new HttpRoute(literal, null, proxy, false, TunnelType.TUNNELLED, LayerType.PLAIN);
    }

    /** HttpClient returns the proxy's refusal as if the receiver had sent it. */
    private static ClassicHttpResponse requireTunnel(ClassicHttpRequest request, ExecChain.Scope scope, ExecChain chain)
            throws IOException, HttpException {
        scope.clientContext.removeAttribute(TUNNEL_OPEN);
        ClassicHttpResponse response;
        try {
            response = chain.proceed(request, scope);
        } catch (UnknownHostException | HttpHostConnectException | ConnectTimeoutException e) {
            throw new NoTunnel("the outbound proxy cannot be reached");
        }
        if (scope.clientContext.getAttribute(TUNNEL_OPEN) == null) {
            response.close();
            throw new NoTunnel("the outbound proxy responded with " + response.getCode());
        }
        return response;
    }

    /** The message does not name the proxy, as merchants read it. */
    static final class NoTunnel extends IOException {
        NoTunnel(String message) {
            super(message);
        }
    }
}
