package dev.paysaga.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A server that speaks the part of Stripe's protocol that Paysaga uses. Stripe's own mock server keeps no state. */
public final class Sandbox implements AutoCloseable {
    static final System.Logger LOG = System.getLogger(Sandbox.class.getName());

    private static final int LARGEST_BODY = 64 * 1024;
    private static final int BACKLOG = 1024;

    static {
        // The JDK writes head and body separately; Nagle's algorithm would delay each body until the head is
        // acknowledged.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        // Above this number, 200 by default, the JDK closes connections that clients are about to reuse.
        System.setProperty("sun.net.httpserver.maxIdleConnections", "5000");
    }

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CallbackSender sender = new CallbackSender(threads);
    private final @Nullable Journal journal;
    private final Accounts accounts;
    private final HttpServer server;
    private final URI url;

    private Sandbox(InetSocketAddress address, @Nullable URI publicUrl, @Nullable Path journalFile) throws IOException {
        journal = journalFile == null ? null : new Journal(journalFile);
        accounts = new Accounts(journal == null ? commit -> {} : journal::append, sender);
        if (journal != null) {
            journal.replay(accounts::replay);
        }
        server = HttpServer.create(address, BACKLOG);
        url = publicUrl != null
                ? publicUrl
                : URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        server.setExecutor(threads);
        server.createContext("/", exchange -> respond(exchange).send(exchange));
        server.start();
        accounts.all().forEach(account -> account.callbacks.repeatRecent());
        threads.execute(this::runTimers);
    }

    /** Starts on a free port of 127.0.0.1, and keeps its state in memory. */
    public static Sandbox start() {
        return start(null);
    }

    static Sandbox start(@Nullable Path journal) {
        try {
            return new Sandbox(new InetSocketAddress("127.0.0.1", 0), null, journal);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Runs until it is killed. {@code PUBLIC_URL} is the sandbox's address in the payer's browser. */
    public static void main(String[] args) throws IOException {
        if (args.length != 4 || !args[1].matches("[0-9]{1,5}")) {
            System.err.println("Arguments: ADDRESS PORT PUBLIC_URL JOURNAL_FILE");
            System.exit(2);
        }
        var sandbox = new Sandbox(
                new InetSocketAddress(args[0], Integer.parseInt(args[1])), URI.create(args[2]), Path.of(args[3]));
        System.out.println("The payment sandbox is ready at " + sandbox.url + " with "
                + sandbox.accounts.all().size() + " accounts.");
    }

    /** The value for {@code account.stripe.api-base}. */
    public URI url() {
        return url;
    }

    /** Creates the account if there is none of this name. */
    public SandboxAccount account(String name) {
        return SandboxAccount.open(url, name);
    }

    private Response respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        try {
            byte[] bytes = exchange.getRequestBody().readNBytes(LARGEST_BODY + 1);
            if (bytes.length > LARGEST_BODY) {
                throw new ApiError(413, null, "The body exceeds " + LARGEST_BODY + " bytes.");
            }
            String body = new String(bytes, UTF_8);
            if (path.startsWith("/v1/")) {
                return new StripeApi(accounts, url).handle(exchange, body);
            }
            if (path.startsWith("/_sandbox")) {
                return new ControlApi(accounts).handle(exchange, body);
            }
            return path.equals("/") ? PayPage.home() : new PayPage(accounts).handle(exchange, body);
        } catch (ApiError e) {
            return e.response();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return Response.NONE;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "The request to " + path + " failed", e);
            return new ApiError(500, null, "The sandbox failed. See its log.").response();
        }
    }

    private void runTimers() {
        while (!threads.isShutdown()) {
            try {
                TimeUnit.SECONDS.sleep(1);
                accounts.all().forEach(Account::runTimers);
            } catch (InterruptedException closing) {
                return;
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "A scheduled step failed", e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.stop(0);
        threads.shutdownNow();
        sender.close();
        if (journal != null) {
            journal.close();
        }
    }
}
