package dev.paysaga.reconciliation;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the statements of the services ({@code GET /v1/statement}) row by row. */
public final class Statements {

    /** The services that have a statement. */
    public static final List<String> SERVICES = List.of("order", "inventory", "account", "notification");

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** Limits the time between two bytes, not the whole: a large statement takes long. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    private static final int TRIES = 5;
    private static final long BETWEEN_TRIES = TimeUnit.SECONDS.toNanos(2);
    private static final int OK = 200;
    private static final int UNKNOWN_SECTION = 400;
    private static final int BUSY = 503;

    /** The sections {@code eventSample} and {@code orderSample} have one of this many rows. */
    private static final int SAMPLED = 1000;

    /** An id can name a later time, but a window cannot. */
    private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, URI> services;
    private final Supplier<String> token;
    private final Duration readTimeout;

    /**
     * @param services base address by name (order, inventory, account, notification), ending with a slash
     * @param token a bearer token of scope {@code ops}, read before each request
     */
    public Statements(Map<String, URI> services, Supplier<String> token) {
        this(services, token, READ_TIMEOUT);
    }

    Statements(Map<String, URI> services, Supplier<String> token, Duration readTimeout) {
        this.services = Map.copyOf(services);
        this.token = token;
        this.readTimeout = readTimeout;
    }

    /**
     * Reads a statement.
     *
     * @param row receives the name of a section and one row of it
     * @throws StatementUnavailable if the service does not answer, or the statement ends early
     */
    void read(String service, Window window, List<String> sections, BiConsumer<String, JsonNode> row) {
        if (!readIfKnown(service, window, sections, row)) {
            throw new StatementUnavailable(service + " refuses to state " + String.join(", ", sections));
        }
    }

    /** @return false, before any row, if the service lacks one of the sections, as a replica of the previous release can */
    boolean readIfKnown(String service, Window window, List<String> sections, BiConsumer<String, JsonNode> row) {
        try (InputStream body = open(service, address(service, window, sections))) {
            if (body != null && !parse(JSON.createParser(body), row)) {
                throw new StatementUnavailable("the statement of " + service + " broke off");
            }
            return body != null;
        } catch (IOException e) {
            throw new StatementUnavailable("the statement of " + service + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Reads one section, for all times. */
    void read(String service, String section, Consumer<JsonNode> row) {
        read(service, Window.ALL, List.of(section), (name, one) -> row.accept(one));
    }

    /**
     * Cuts a range of time into windows with this many orders each. A window may have more: all orders of one millisecond stay
     * together.
     *
     * @param orders at least 1
     * @param counted receives the number of orders so far, after each window and at the end
     * @return the beginnings of all windows but the first; empty if one window is enough
     * @throws StatementUnavailable if the statement of order-service cannot be read
     */
    public List<Instant> cut(Window time, int orders, LongConsumer counted) {
        return cut(time, orders, Integer.MAX_VALUE, counted);
    }

    /**
     * As {@link #cut(Window, int, LongConsumer)}, for the beginning of a long time.
     *
     * @param enough no further page of orders is read once there are this many cuts
     */
    public List<Instant> cut(Window time, int orders, int enough, LongConsumer counted) {
        var cuts = new Cuts(orders, counted);
        Window rest = time;
        long before;
        do {
            before = cuts.total;
            // A page begins with the millisecond in which the last one ended.
            String known = cuts.lastId;
            read("order", rest, List.of("orderIds"), (section, row) -> {
                UUID id = StatementRows.id(row, "orderId");
                if (id.toString().compareTo(known) > 0) {
                    cuts.add(id);
                }
            });
            rest = new Window(cuts.last, time.to());
        } while (cuts.total > before && cuts.times.size() < enough);
        counted.accept(cuts.total);
        return cuts.times;
    }

    /**
     * Cuts a range of time into windows with about this many rows each, whether or not these have an order: rejected requests and parked
     * records have none. All rows of one millisecond stay together.
     *
     * @return the beginnings of all windows but the first
     * @throws StatementUnavailable if a statement cannot be read
     */
    public List<Instant> cutByRows(Window time, int rows) {
        var sample = new ArrayList<Instant>();
        for (String service : SERVICES) {
            List<String> sections =
                    service.equals("order") ? List.of("eventSample") : List.of("eventSample", "orderSample");
            readIfKnown(
                    service, time, sections, (section, row) -> sample.add(Window.time(StatementRows.id(row, "id"))));
        }
        sample.sort(null);
        var cuts = new ArrayList<Instant>();
        int first = 0;
        for (int i = 1; i < sample.size() && sample.get(i).isBefore(LATEST); i++) {
            if (i - first >= rows / SAMPLED && sample.get(i).isAfter(sample.get(i - 1))) {
                cuts.add(sample.get(i));
                first = i;
            }
        }
        return cuts;
    }

    /** Orders are sorted by when they were placed. If they were not, windows would be larger, and still complete. */
    private static final class Cuts {

        final List<Instant> times = new ArrayList<>();
        long total;
        Instant last = Instant.EPOCH;
        String lastId = "";

        private final int orders;
        private final LongConsumer counted;
        private int inWindow;

        Cuts(int orders, LongConsumer counted) {
            this.orders = orders;
            this.counted = counted;
        }

        void add(UUID order) {
            Instant at = Window.time(order);
            if (inWindow >= orders && at.isAfter(last)) {
                times.add(at);
                inWindow = 0;
                counted.accept(total);
            }
            total++;
            inWindow++;
            last = at.isAfter(last) ? at : last;
            String id = order.toString();
            lastId = id.compareTo(lastId) > 0 ? id : lastId;
        }
    }

    private URI address(String service, Window window, List<String> sections) {
        URI base = services.get(service);
        if (base == null) {
            throw new IllegalArgumentException("no address is set for " + service);
        }
        var query = new StringBuilder("?sections=").append(String.join(",", sections));
        if (window.from() != null) {
            query.append("&from=").append(URLEncoder.encode(window.from().toString(), StandardCharsets.UTF_8));
        }
        if (window.to() != null) {
            query.append("&to=").append(URLEncoder.encode(window.to().toString(), StandardCharsets.UTF_8));
        }
        return base.resolve("v1/statement" + query);
    }

    private @Nullable InputStream open(String service, URI uri) throws IOException {
        for (int attempt = 1; ; attempt++) {
            HttpURLConnection connection = connect(uri);
            int status = connection.getResponseCode();
            if (status == OK) {
                return connection.getInputStream();
            }
            String problem = problem(connection);
            if (status == UNKNOWN_SECTION && problem.contains("sections")) {
                return null;
            }
            if (status != BUSY || attempt == TRIES) {
                throw new StatementUnavailable(service + " does not state anything: " + status + " " + problem);
            }
            LockSupport.parkNanos(BETWEEN_TRIES);
        }
    }

    /** Uses {@link HttpURLConnection}: the time-out of {@code java.net.http} does not cover the body. */
    private HttpURLConnection connect(URI uri) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
        connection.setReadTimeout((int) readTimeout.toMillis());
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Authorization", "Bearer " + token.get());
        return connection;
    }

    private static String problem(HttpURLConnection connection) throws IOException {
        try (InputStream body = connection.getErrorStream()) {
            return body == null ? "" : new String(body.readNBytes(1000), StandardCharsets.UTF_8);
        }
    }

    /** @return whether the statement is complete: its last member says so */
    private static boolean parse(JsonParser parser, BiConsumer<String, JsonNode> row) throws IOException {
        boolean complete = false;
        parser.nextToken();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            JsonToken value = parser.nextToken();
            if (value == JsonToken.START_ARRAY) {
                while (parser.nextToken() == JsonToken.START_OBJECT) {
                    row.accept(name, JSON.readTree(parser));
                }
            } else if (value == JsonToken.START_OBJECT) {
                parser.skipChildren();
            } else if (name.equals("complete")) {
                complete = value == JsonToken.VALUE_TRUE;
            }
        }
        return complete;
    }
}
