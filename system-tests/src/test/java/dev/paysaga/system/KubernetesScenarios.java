package dev.paysaga.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.chaos.Chaos;
import dev.paysaga.chaos.verdict.ChaosResult;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.awaitility.core.ThrowingRunnable;

/** The part of {@link KubernetesIT} that runs on the node. A failed assertion ends the JVM with an error. */
final class KubernetesScenarios {

    private static final int CLIENTS_PER_SECOND = 2;
    private static final String OWN_PODS = "-l app.kubernetes.io/part-of=paysaga";
    private static final PrintStream OUT = new PrintStream(System.out, true, UTF_8);
    private static final CommandLine SHELL = new CommandLine("kubernetes");

    private final Layout layout;
    private final KubernetesSystem system;

    private KubernetesScenarios(Path state) {
        layout = new Layout(Repository.ROOT, state);
        system = new KubernetesSystem(layout);
    }

    /** @param args the scenario, and the state folder with the signing key */
    public static void main(String[] args) {
        try {
            assertThat(sh("hostname")).as("runs only on the test's node").isEqualTo("node");
            var scenarios = new KubernetesScenarios(Path.of(args[1]));
            switch (args[0]) {
                case "local" -> scenarios.local();
                case "users" -> scenarios.createKafkaUsers();
                case "production" -> scenarios.production();
                default -> throw new IllegalArgumentException(args[0]);
            }
            System.exit(0);
        } catch (Throwable failure) {
            failure.printStackTrace(OUT);
            OUT.println(SHELL.program("bash", "-c", "kubectl get pods -A").output());
            System.exit(1);
        }
    }

    private void local() throws IOException {
        prepare();
        String version = Repository.version();
        String upgrade = KubernetesReadme.commands("Upgrade").getFirst();
        var steps = new LinkedHashMap<String, Runnable>();
        for (String service : Databases.ALL) {
            steps.put(service, () -> delete(service));
            steps.put(service + "-db", () -> delete(service + "-db"));
        }
        steps.put("kafka", () -> delete("kafka"));
        steps.put("registry", () -> delete("registry"));
        steps.put("the version", () -> rollOut(upgrade, version, "next"));
        steps.put(
                "the relay's login",
                () -> breakInventory("SAGA_RELAY_USERNAME=unknown", "password authentication failed"));

        ChaosResult result = new Chaos(system, OUT)
                .inTurnWithCards(CLIENTS_PER_SECOND, "replaced", List.copyOf(steps.keySet()), run(steps));

        assertClean(result);
        assertThat(result.counts().get("card orders")).isGreaterThan(30);
        assertThat(result.counts().get("  cents captured")).isPositive();
    }

    private void createKafkaUsers() throws Exception {
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        List<UserScramCredentialAlteration> users = new ArrayList<>();
        Databases.ALL.forEach(user -> users.add(new UserScramCredentialUpsertion(user, scram, user + "-password")));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", system.bootstrapServers()))) {
            admin.alterUserScramCredentials(users).all().get();
            admin.createAcls(KubernetesReadme.acls()).all().get();
        }
    }

    private void production() {
        prepare();
        checkPublicPortAndIssuer();
        checkPrometheus();
        Instant started = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        var steps = new LinkedHashMap<String, Runnable>();
        // The JDK's own trust store lacks the private authority.
        steps.put(
                "Kafka's trust store",
                () -> breakInventory(
                        "SPRING_KAFKA_PROPERTIES_SSL_TRUSTSTORE_LOCATION=/opt/java/openjdk/lib/security/cacerts",
                        "SSL handshake failed"));

        ChaosResult result =
                new Chaos(system, OUT).inTurn(CLIENTS_PER_SECOND, "replaced", List.copyOf(steps.keySet()), run(steps));

        assertClean(result);
        assertThat(kubectl("logs --tail -1 --prefix --since-time " + started + " " + OWN_PODS)
                        .lines())
                .as("refusals by the documented ACLs")
                .noneMatch(
                        line -> line.matches("(?i).*(AuthorizationException|_AUTHORIZATION_FAILED|not authorized).*"));
        // The console reads all topics and offsets with its own Kafka user.
        eventually(() -> assertThat(query("paysaga_reconciliation_age_seconds < "
                        + Duration.between(started, Instant.now())
                                .minusMinutes(1)
                                .toSeconds()))
                .hasSize(1));
    }

    private void checkPublicPortAndIssuer() {
        String status =
                "curl -s -o /dev/null -w '%{http_code}' -H 'Authorization: Bearer TOKEN' http://order-service:8090/v1/orders?outTradeNo=T-1";
        var services = new Services(system);
        assertThat(sh(status.replace("TOKEN", services.merchant("acme").token())))
                .isEqualTo("200");
        assertThat(sh(status.replace("TOKEN", services.token(null, List.of("ops")))))
                .isEqualTo("403");
        // The console knows this URL only from the issuer's discovery document, which it reads over HTTPS.
        assertThat(sh("curl -s -o /dev/null -w '%{redirect_url}' http://console-service/oauth2/authorization/sso"))
                .startsWith("https://https.servers.svc.cluster.local/authorize?")
                .contains("client_id=console", "console.servers.svc.cluster.local/login/oauth2/code/sso");
    }

    private static void checkPrometheus() {
        eventually(() -> {
            assertThat(query("up"))
                    .hasSize(5)
                    .allMatch(target -> target.at("/value/1").asInt() == 1);
            assertThat(query("sum by (service) (paysaga_relay_leader) == 1").findValuesAsText("service"))
                    .containsExactlyInAnyOrderElementsOf(Databases.ALL);
        });
        Instant scraped = Instant.now();
        eventually(() -> {
            JsonNode rules = prometheus("rules").at("/groups/0/rules");
            // Inactive means not even pending.
            assertThat(rules).hasSizeGreaterThan(20).allSatisfy(rule -> {
                assertThat(Instant.parse(rule.path("lastEvaluation").asText())).isAfter(scraped);
                assertThat(rule.path("health").asText() + " "
                                + rule.path("state").asText())
                        .as(rule.toString())
                        .isEqualTo("ok inactive");
            });
        });
    }

    /** Waits for the pods, and gives the verdict the databases' passwords. */
    private void prepare() {
        awaitRollouts();
        eventually(() -> assertThat(pods(OWN_PODS)).hasSameSizeAs(Databases.ALL).doesNotContainValue(false));
        kubectl("wait --for condition=Ready --timeout 2m pod/sandbox");
        for (String service : Databases.ALL) {
            String password = kubectl("get secret " + service + "-database -o jsonpath={.data.app-password}");
            Layout.write(
                    layout.secrets().resolve(Databases.owner(service) + ".password"),
                    new String(Base64.getDecoder().decode(password), UTF_8));
        }
    }

    private static Consumer<String> run(Map<String, Runnable> steps) {
        return step -> {
            long begin = System.nanoTime();
            steps.get(step).run();
            OUT.printf(
                    "  %s: %d s%n",
                    step, Duration.ofNanos(System.nanoTime() - begin).toSeconds());
        };
    }

    /** Deletes one pod, and waits until its replacement is ready. */
    private static void delete(String name) {
        String selector = "-l app.kubernetes.io/name=" + name;
        Map<String, Boolean> before = pods(selector);
        kubectl("delete pod " + before.keySet().iterator().next());
        eventually(() -> assertThat(pods(selector)).hasSameSizeAs(before).doesNotContainValue(false));
    }

    /** Runs the README's commands with this cluster's Deployments. The new version is the same build under another tag. */
    private static void rollOut(String upgrade, String version, String tag) {
        for (String service : Databases.ALL) {
            String image = "docker.io/paysaga/" + service + ":";
            sh("ctr --namespace k8s.io images tag --force " + image + version + " " + image + tag);
        }
        String apply = Databases.ALL.stream()
                .map(service ->
                        "kubectl -n paysaga apply view-last-applied deployment/%1$s-service | sed 's,paysaga/%1$s:%2$s,paysaga/%1$s:%3$s,' | kubectl apply -f -"
                                .formatted(service, version, tag))
                .collect(Collectors.joining("\n"));

        sh("set -e\n" + upgrade.replace("kubectl apply -k k8s/overlays/site", apply));
        eventually(() -> assertThat(kubectl("get pods -o jsonpath={.items[*].spec.containers[0].image} " + OWN_PODS)
                        .split(" "))
                .containsExactlyInAnyOrderElementsOf(Databases.ALL.stream()
                        .map(service -> "paysaga/" + service + ":" + tag)
                        .toList()));
    }

    private void breakInventory(String setting, String reason) {
        String selector = "-l app.kubernetes.io/name=inventory";
        Map<String, Boolean> old = pods(selector);

        kubectl("set env deployment/inventory-service " + setting);

        eventually(() -> assertThat(pods(selector)).hasSize(old.size() + 1));
        String broken = pods(selector).keySet().stream()
                .filter(pod -> !old.containsKey(pod))
                .findFirst()
                .orElseThrow();
        String address = "$(kubectl -n paysaga get pod " + broken + " -o jsonpath={.status.podIP})";
        eventually(() -> sh("curl -sf -m 5 http://" + address + ":9080/actuator/health/liveness"));
        eventually(() -> assertThat(kubectl("logs " + broken)).containsPattern("This replica is not ready.*" + reason));
        assertOrdersArePaid();
        assertThat(sh("! kubectl -n paysaga rollout status deployment/inventory-service --timeout 15s"))
                .contains("timed out");
        assertThat(old).doesNotContainValue(false);
        assertThat(pods(selector)).containsAllEntriesOf(old).containsEntry(broken, false);

        kubectl("rollout undo deployment/inventory-service");

        eventually(() -> assertThat(pods(selector)).isEqualTo(old));
    }

    /** Enough orders to reach most of the twelve partitions. */
    private void assertOrdersArePaid() {
        Merchant merchant = new Services(system).merchant("m-" + UUID.randomUUID());
        merchant.openMerchantAccount("shop", "EUR");
        merchant.openWallet("ada", "EUR", 10_000);
        merchant.receive("tea", "first", 100);
        List<String> orders = IntStream.range(0, 24)
                .mapToObj(number -> merchant.place(Merchant.order("T-" + number, "ada", "EUR", "tea", 1, 100)))
                .map(placed -> placed.text("orderId"))
                .toList();
        assertThat(orders)
                .map(order -> merchant.await(order, Merchant.TERMINAL, Duration.ofMinutes(2))
                        .text("status"))
                .containsOnly("PAID");
    }

    private static void assertClean(ChaosResult result) {
        assertThat(result.pending()).isEmpty();
        assertThat(result.wrong()).isEmpty();
        assertThat(result.evidence().missing()).isEmpty();
        assertThat(result.counts()).containsEntry("clients without an answer", 0L);
        assertThat(result.counts().get("  paid")).isGreaterThan(20);
        assertThat(result.counts().get("webhooks")).isGreaterThan(20);
        assertThat(kubectl("get pods -o jsonpath={..restartCount}").split(" "))
                .as("restarts of containers")
                .containsOnly("0");
    }

    private static void awaitRollouts() {
        kubectl("rollout status deployment --timeout 10m");
    }

    /** Whether each pod is ready, by name. */
    private static Map<String, Boolean> pods(String selector) {
        var pods = new LinkedHashMap<String, Boolean>();
        for (JsonNode pod : json(kubectl("get pods -o json " + selector)).path("items")) {
            boolean ready = pod.at("/status/containerStatuses/0/ready").asBoolean()
                    && !pod.path("metadata").has("deletionTimestamp");
            pods.put(pod.at("/metadata/name").asText(), ready);
        }
        return pods;
    }

    private static JsonNode query(String expression) {
        return prometheus("query --data-urlencode 'query=" + expression + "'").path("result");
    }

    private static JsonNode prometheus(String request) {
        return json(sh("curl -sSf -m 10 http://prometheus.default.svc.cluster.local:9090/api/v1/" + request))
                .path("data");
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .atMost(Duration.ofMinutes(5))
                .untilAsserted(assertion);
    }

    private static JsonNode json(String text) {
        try {
            return new ObjectMapper().readTree(text);
        } catch (IOException e) {
            throw new AssertionError(text, e);
        }
    }

    private static String kubectl(String arguments) {
        return sh("set -f +B; kubectl -n paysaga " + arguments);
    }

    private static String sh(String command) {
        CommandLine.Result result = SHELL.program("bash", "-c", command);
        assertThat(result.code()).as("%s%n%s", command, result.output()).isZero();
        return result.output().strip();
    }
}
