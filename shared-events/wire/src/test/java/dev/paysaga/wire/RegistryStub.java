package dev.paysaga.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The part of Confluent's API that the codec uses, over real HTTP, with configurable errors. Modes follow {@code ModeResource} and
 * {@code KafkaSchemaRegistry} in the source of Confluent's server.
 */
final class RegistryStub implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server;
    private final NavigableMap<Integer, Map<String, String>> schemas = new TreeMap<>();
    private final Map<String, List<Integer>> subjects = new TreeMap<>();
    private final Map<String, String> modes = new TreeMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private volatile @Nullable Fault fault;
    private volatile @Nullable String authorization;
    private volatile String forbidden = "";
    private volatile boolean ignoresIds;
    private volatile String globalMode = "READWRITE";
    private volatile Consumer<String> beforeCall = call -> {};

    record Fault(int status, String body) {}

    RegistryStub() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    String url() {
        return "http://" + server.getAddress().getAddress().getHostAddress() + ":"
                + server.getAddress().getPort();
    }

    /** Method and path of all calls, in order. */
    List<String> calls() {
        return List.copyOf(calls);
    }

    synchronized int add(String schema) {
        return add(Map.of("schema", schema));
    }

    synchronized int add(Map<String, String> schema) {
        for (var known : schemas.entrySet()) {
            if (known.getValue().equals(schema)) {
                return known.getKey();
            }
        }
        int id = schemas.isEmpty() ? 0x01_02_03 : schemas.lastKey() + 1;
        schemas.put(id, schema);
        return id;
    }

    synchronized String schema(int id) {
        return schemas.get(id).get("schema");
    }

    synchronized int add(String subject, String schema) {
        return addVersion(subject, add(schema));
    }

    private int addVersion(String subject, int id) {
        List<Integer> versions = subjects.computeIfAbsent(subject, name -> new ArrayList<>());
        if (!versions.contains(id)) {
            versions.add(id);
        }
        return id;
    }

    synchronized void put(int id, String schema) {
        schemas.put(id, Map.of("schema", schema));
    }

    synchronized void delete(int id) {
        schemas.remove(id);
        subjects.values().forEach(versions -> versions.remove((Integer) id));
    }

    synchronized void empty() {
        schemas.clear();
        subjects.clear();
    }

    synchronized Set<Integer> ids() {
        return Set.copyOf(schemas.keySet());
    }

    /** Of the subjects that have their own mode. */
    synchronized Map<String, String> modes() {
        return Map.copyOf(modes);
    }

    synchronized void setMode(String subject, String mode) {
        modes.put(subject, mode);
    }

    void setGlobalMode(String mode) {
        globalMode = mode;
    }

    /** The action gets method and path, and may itself call the registry. */
    void beforeEachCall(Consumer<String> action) {
        beforeCall = action;
    }

    /** @param calls a regular expression for method and path */
    void forbids(String calls) {
        forbidden = calls;
    }

    void ignoresImportedIds() {
        ignoresIds = true;
    }

    void failsWith(int status, String body) {
        fault = new Fault(status, body);
    }

    void requires(String header) {
        authorization = header;
    }

    void recovers() {
        fault = null;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String call =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        calls.add(call);
        byte[] request = exchange.getRequestBody().readAllBytes();
        beforeCall.accept(call);
        Fault fault = this.fault;
        if (authorization != null
                && !authorization.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            answer(exchange, 401, "{\"error_code\":401,\"message\":\"Unauthorized\"}");
        } else if (fault != null) {
            answer(exchange, fault.status(), fault.body());
        } else if (call.matches(forbidden)) {
            answer(exchange, 403, "{\"error_code\":40301,\"message\":\"User is denied operation\"}");
        } else if (call.contains(" /mode/")) {
            handleMode(exchange, call.split("/", -1)[2], JSON.readTree(request));
        } else if (call.matches("POST /subjects/.+/versions")) {
            register(exchange, call.split("/", -1)[2], JSON.readTree(request));
        } else if (call.startsWith("GET /subjects/")) {
            listVersions(exchange, call.split("/", -1));
        } else {
            answerAbout(exchange, Integer.parseInt(call.substring(call.lastIndexOf('/') + 1)));
        }
    }

    private synchronized void handleMode(HttpExchange exchange, String subject, JsonNode request) throws IOException {
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        switch (exchange.getRequestMethod()) {
            case "PUT" -> {
                String mode = request.get("mode").asText();
                if (mode.equals("IMPORT") && subjects.containsKey(subject) && !query.contains("force=true")) {
                    refuse(exchange, 42205, "the subject has versions");
                    return;
                }
                modes.put(subject, mode);
                answerMode(exchange, mode, 0);
            }
            case "DELETE" -> answerMode(exchange, modes.remove(subject), 40401);
            default ->
                answerMode(
                        exchange,
                        query.contains("defaultToGlobal=true")
                                ? modes.getOrDefault(subject, globalMode)
                                : modes.get(subject),
                        40409);
        }
    }

    private static void answerMode(HttpExchange exchange, @Nullable String mode, int codeIfNone) throws IOException {
        if (mode == null) {
            refuse(exchange, codeIfNone, "no mode");
        } else {
            answer(exchange, 200, JSON.writeValueAsString(Map.of("mode", mode)));
        }
    }

    private static void refuse(HttpExchange exchange, int code, String message) throws IOException {
        answer(exchange, code / 100, JSON.writeValueAsString(Map.of("error_code", code, "message", message)));
    }

    /** An existing version is found in any mode. A new one needs IMPORT with an id, and READWRITE without one. */
    private synchronized void register(HttpExchange exchange, String subject, JsonNode request) throws IOException {
        String schema = request.get("schema").asText();
        int id = request.path("id").asInt(-1);
        boolean exists = subjects.getOrDefault(subject, List.of()).stream()
                .anyMatch(known -> schema(known).equals(schema) && (id < 0 || id == known));
        String mode = modes.getOrDefault(subject, globalMode);
        if (!exists && !mode.equals(id < 0 ? "READWRITE" : "IMPORT")) {
            refuse(exchange, 42205, "wrong mode " + mode);
            return;
        }
        if (id >= 0 && !ignoresIds) {
            put(id, schema);
        }
        answer(exchange, 200, "{\"id\":" + add(subject, schema) + "}");
    }

    private synchronized void listVersions(HttpExchange exchange, String[] path) throws IOException {
        List<Integer> ids = subjects.getOrDefault(path[2], List.of());
        Object body;
        if (path.length == 4) {
            body = IntStream.rangeClosed(1, ids.size()).toArray();
        } else {
            int id = ids.get(Integer.parseInt(path[4]) - 1);
            body = Map.of("id", id, "schema", schema(id));
        }
        answer(exchange, 200, JSON.writeValueAsString(body));
    }

    private synchronized void answerAbout(HttpExchange exchange, int id) throws IOException {
        var schema = schemas.get(id);
        if (schema == null) {
            answer(exchange, 404, "{\"error_code\":40403,\"message\":\"Schema " + id + " not found\"}");
        } else {
            answer(exchange, 200, JSON.writeValueAsString(schema));
        }
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/vnd.schemaregistry.v1+json");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
