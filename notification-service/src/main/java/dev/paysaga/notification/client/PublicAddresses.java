package dev.paysaga.notification.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.hc.client5.http.DnsResolver;

/**
 * Resolves host names for the HTTP client and refuses those that lead to an address that is not public.
 *
 * <p>The client connects to exactly the addresses returned here, so the name cannot change its meaning after the check. It asks
 * for literal addresses, too.
 */
final class PublicAddresses implements DnsResolver, AutoCloseable {

    /**
     * The system's resolver has no time-out of its own, and would block a virtual thread's carrier. Names that are never answered
     * keep their threads for longer than the time-out, and must leave some for others.
     */
    private static final int LOOKUPS_AT_ONCE = 128;

    private static final int IDLE_SECONDS = 10;

    /** The client tries one address after the other, each for the whole time of a connection attempt, and cannot be stopped. */
    private static final int MOST_ADDRESSES = 2;

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

    private final HostResolver resolver;
    private final PublicNetworks networks;
    private final ThreadPoolExecutor lookups = new ThreadPoolExecutor(
            LOOKUPS_AT_ONCE,
            LOOKUPS_AT_ONCE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("webhook-lookup-", 0).factory());

    PublicAddresses(HostResolver resolver, PublicNetworks networks) {
        this.resolver = resolver;
        this.networks = networks;
        lookups.allowCoreThreadTimeOut(true);
    }

    /** @throws AddressRefused if any of the host's addresses is not public */
    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        InetAddress[] addresses = lookUp(host);
        if (addresses.length == 0) {
            throw new UnknownHostException(host);
        }
        for (InetAddress address : addresses) {
            if (!networks.accept(address)) {
                throw new AddressRefused(host);
            }
        }
        return Arrays.copyOf(addresses, Math.min(addresses.length, MOST_ADDRESSES));
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        Future<InetAddress[]> lookup = lookups.submit(() -> resolver.resolve(host));
        try {
            return lookup.get(LOOKUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new UnknownHostException(host);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownHostException(host);
        } finally {
            lookup.cancel(true);
        }
    }

    @Override
    public String resolveCanonicalHostname(String host) {
        return host;
    }

    @Override
    public void close() {
        lookups.shutdownNow();
    }

    /** The message does not tell the address: it could reveal names of the internal network. */
    static final class AddressRefused extends UnknownHostException {

        AddressRefused(String host) {
            super(host + " has an address that is not public");
        }
    }
}
