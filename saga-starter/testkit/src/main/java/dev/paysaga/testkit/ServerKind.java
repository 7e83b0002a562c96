package dev.paysaga.testkit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;

/**
 * Where the servers of a test run: in containers if a Docker engine answers, on this machine otherwise. The environment variable {@code
 * PAYSAGA_TEST_SERVERS} overrides this with {@code embedded} or {@code containers}. All tests run on both.
 */
enum ServerKind {
    EMBEDDED,
    CONTAINERS;

    private static final Logger log = LoggerFactory.getLogger(ServerKind.class);

    private static final ServerKind CHOSEN = choose(System.getenv("PAYSAGA_TEST_SERVERS"));

    /** The same for the whole JVM, and logged once. */
    static ServerKind chosen() {
        return CHOSEN;
    }

    private static ServerKind choose(@Nullable String setting) {
        ServerKind kind;
        if (setting == null || setting.isBlank() || setting.equals("auto")) {
            kind = hasDockerEngine() ? CONTAINERS : EMBEDDED;
        } else {
            kind = switch (setting) {
                case "embedded" -> EMBEDDED;
                case "containers" -> CONTAINERS;
                default ->
                    throw new IllegalArgumentException(
                            "PAYSAGA_TEST_SERVERS=" + setting + ": write embedded, containers or auto");
            };
        }
        log.info("Test servers: {}", kind == CONTAINERS ? "containers" : "embedded");
        return kind;
    }

    /** {@code isDockerAvailable()} would already pull an image. */
    private static boolean hasDockerEngine() {
        try {
            DockerClientFactory.instance().getTransportConfig();
            return true;
        } catch (IllegalStateException noEngine) {
            return false;
        }
    }
}
