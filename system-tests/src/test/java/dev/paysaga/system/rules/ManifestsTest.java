package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.paysaga.system.Repository;
import io.kubernetes.client.openapi.JSON;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The rendered Kubernetes manifests are valid and current, and have the documented limits and policies. */
final class ManifestsTest {

    private static final Path K8S = Repository.ROOT.resolve("k8s");
    private static final Set<String> SERVICES =
            Set.of("order-service", "inventory-service", "account-service", "notification-service");

    @ParameterizedTest
    @ValueSource(strings = {"local", "production"})
    void each_object_is_valid(String overlay) throws IOException {
        for (JsonElement object : rendered(overlay)) {
            validate(object);
        }
    }

    @Test
    void the_validation_finds_invalid_objects() {
        Gson gson = new Gson();
        assertThatThrownBy(() -> validate(gson.fromJson("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "x"}, "spec": {"port": 1}}""", JsonElement.class)))
                .hasMessageContaining("port");
        assertThatThrownBy(() -> validate(gson.fromJson("""
                {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "x"}, "spec": {}}""", JsonElement.class)))
                .hasMessageContaining("template");
        assertThatThrownBy(() -> validate(gson.fromJson("""
                {"apiVersion": "apps/v1", "kind": "Deploiment", "metadata": {"name": "x"}}""", JsonElement.class)))
                .hasMessageContaining("Deploiment");
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "production"})
    void containers_have_minimal_rights(String overlay) throws IOException {
        for (JsonElement object : workloads(overlay)) {
            JsonElement pod = at(object, "spec", "template", "spec");
            assertThat(at(pod, "securityContext", "runAsNonRoot").getAsBoolean())
                    .as(name(object))
                    .isTrue();
            assertThat(at(pod, "automountServiceAccountToken").getAsBoolean())
                    .as(name(object))
                    .isFalse();
            for (JsonElement container : at(pod, "containers").getAsJsonArray()) {
                assertThat(at(container, "securityContext", "readOnlyRootFilesystem")
                                .getAsBoolean())
                        .as(name(object))
                        .isTrue();
                assertThat(at(container, "securityContext", "capabilities", "drop")
                                .toString())
                        .as(name(object))
                        .contains("ALL");
                assertThat(at(container, "resources", "limits", "memory").getAsString())
                        .as(name(object))
                        .isNotEmpty();
                refuseAmbiguousVariables(name(object), container);
            }
        }
    }

    /** Finds variables that a merge of kustomize has defined twice, or with both value and valueFrom; the models accept both. */
    private static void refuseAmbiguousVariables(String where, JsonElement container) {
        Set<String> seen = new HashSet<>();
        JsonElement variables = container.getAsJsonObject().get("env");
        for (JsonElement variable : variables == null ? new JsonArray() : variables.getAsJsonArray()) {
            assertThat(variable.getAsJsonObject().has("value")
                            && variable.getAsJsonObject().has("valueFrom"))
                    .as(where + ": " + variable)
                    .isFalse();
            assertThat(seen.add(variable.getAsJsonObject().get("name").getAsString()))
                    .as(where + " sets a variable twice: " + variable)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "production"})
    void startup_liveness_and_readiness_have_separate_probes(String overlay) throws IOException {
        Set<String> seen = new HashSet<>();
        for (JsonElement object : workloads(overlay)) {
            if (SERVICES.contains(name(object))) {
                seen.add(name(object));
                JsonElement container = at(object, "spec", "template", "spec", "containers")
                        .getAsJsonArray()
                        .get(0);
                assertThat(at(container, "livenessProbe", "httpGet", "path").getAsString())
                        .isEqualTo("/actuator/health/liveness");
                assertThat(at(container, "readinessProbe", "httpGet", "path").getAsString())
                        .isEqualTo("/actuator/health/readiness");
                int startUp = at(container, "startupProbe", "periodSeconds").getAsInt()
                        * at(container, "startupProbe", "failureThreshold").getAsInt();
                assertThat(startUp).as("seconds a service may take to start").isGreaterThanOrEqualTo(120);
                int preStop = at(container, "lifecycle", "preStop", "sleep", "seconds")
                        .getAsInt();
                int grace = at(object, "spec", "template", "spec", "terminationGracePeriodSeconds")
                        .getAsInt();
                assertThat(grace)
                        .as("seconds for draining, after those in which the pod gets no new requests")
                        .isGreaterThanOrEqualTo(preStop + 20);
                assertThat(at(object, "spec", "strategy", "rollingUpdate", "maxUnavailable")
                                .getAsInt())
                        .isZero();
            }
        }
        assertThat(seen).isEqualTo(SERVICES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "production"})
    void only_the_console_the_gateway_and_key_lookups_can_reach_other_services(String overlay) throws IOException {
        Set<String> names = Set.of("order", "inventory", "account", "notification");
        boolean closed = false;
        for (JsonElement object : rendered(overlay)) {
            if (!kind(object).equals("NetworkPolicy")) {
                continue;
            }
            JsonElement spec = at(object, "spec");
            if (spec.getAsJsonObject().get("podSelector").toString().equals("{}")
                    && !spec.getAsJsonObject().has("egress")
                    && !spec.getAsJsonObject().has("ingress")) {
                closed = true;
            }
            if (spec.getAsJsonObject().has("egress")
                    && !Set.of("console-asks", "order-forwards", "api-key-lookups-out")
                            .contains(name(object))) {
                String targets = spec.getAsJsonObject().get("egress").toString();
                names.forEach(name -> assertThat(targets).as(name(object)).doesNotContain("\"" + name + "\""));
                assertThat(targets).as(name(object)).doesNotContain("part-of");
            }
        }
        assertThat(closed).as("a policy that forbids everything first").isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "production"})
    void order_service_can_forward_to_the_api_port_of_each_service(String overlay) throws IOException {
        Map<String, JsonElement> objects = byName(rendered(overlay));

        for (String service : List.of("inventory", "account", "notification")) {
            assertThat(objects.get("Deployment/order-service").toString())
                    .contains("ORDER_GATEWAY_%s_URL\",\"value\":\"http://%s-service\""
                            .formatted(service.toUpperCase(Locale.ROOT), service));
            assertThat(objects.get("Service/" + service + "-service").toString())
                    .contains("\"port\":80,");
            assertThat(List.of("order-forwards", "forwarded-by-order"))
                    .allSatisfy(policy -> assertThat(
                                    objects.get("NetworkPolicy/" + policy).toString())
                            .contains("\"" + service + "\"", "8080")
                            .doesNotContain("9080"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "production"})
    void each_service_can_look_up_api_keys_at_order_service(String overlay) throws IOException {
        Map<String, JsonElement> objects = byName(rendered(overlay));

        for (String service : List.of("inventory", "account", "notification")) {
            assertThat(objects.get("Deployment/" + service + "-service").toString())
                    .contains("SAGA_WEB_APIKEYURLS\",\"value\":\"http://order-service\"");
            assertThat(List.of("api-key-lookups-out", "api-key-lookups-in"))
                    .allSatisfy(policy -> assertThat(
                                    objects.get("NetworkPolicy/" + policy).toString())
                            .contains("\"" + service + "\"", "\"order\"", "8080")
                            .doesNotContain("9080"));
        }
    }

    @Test
    void the_ingress_exposes_the_merchant_api_and_no_other_routes_of_order_service() throws IOException {
        List<String> prefixes = ingressPrefixes();
        Predicate<String> exposed = path -> prefixes.stream().anyMatch((path + "/")::startsWith);
        Set<String> merchants = paths("order-service/src/main/resources/gateway/openapi.json");

        assertThat(merchants)
                .as("add new path prefixes to k8s/overlays/production/ingress.yaml")
                .allMatch(exposed);
        assertThat(paths("docs/openapi/order.json")).filteredOn(exposed).isSubsetOf(merchants);
    }

    @Test
    void a_server_forwards_the_same_routes_as_the_ingress() throws IOException {
        Matcher rule = Pattern.compile("@merchant path_regexp (.+)")
                .matcher(Files.readString(Repository.ROOT.resolve("deploy/server/Caddyfile")));
        assertThat(rule.find()).isTrue();
        List<String> prefixes = ingressPrefixes();
        var routes = new HashSet<>(prefixes);
        for (String service : List.of("order", "inventory", "account", "notification", "console")) {
            routes.addAll(paths("docs/openapi/" + service + ".json"));
        }

        assertThat(routes)
                .filteredOn(Pattern.compile(rule.group(1)).asPredicate())
                .as("the routes that @merchant matches in deploy/server/Caddyfile")
                .containsExactlyInAnyOrderElementsOf(routes.stream()
                        .filter(path -> prefixes.stream().anyMatch((path + "/")::startsWith))
                        .toList());
    }

    @Test
    void the_ingress_leads_only_to_the_port_that_refuses_operators() throws IOException {
        Map<String, JsonElement> objects = byName(rendered("production"));
        JsonElement rule = at(objects.get("Ingress/merchant-api"), "spec", "rules")
                .getAsJsonArray()
                .get(0);

        assertThat(at(rule, "http", "paths").getAsJsonArray())
                .map(path -> at(path, "backend", "service", "port", "name").getAsString())
                .containsOnly("public");
        assertThat(objects.get("Service/order-service").toString())
                .contains("{\"name\":\"public\",\"port\":8090,\"targetPort\":\"public\"}");
        assertThat(objects.get("Deployment/order-service").toString())
                .contains(
                        "{\"containerPort\":8090,\"name\":\"public\"}", "ORDER_GATEWAY_PUBLICPORT\",\"value\":\"8090");
        assertThat(objects.get("NetworkPolicy/to-public-port").toString()).contains("gateway", "8090");
    }

    private static List<String> ingressPrefixes() throws IOException {
        JsonElement rule = at(byName(rendered("production")).get("Ingress/merchant-api"), "spec", "rules")
                .getAsJsonArray()
                .get(0);
        return at(rule, "http", "paths").getAsJsonArray().asList().stream()
                .map(path -> at(path, "path").getAsString() + "/")
                .toList();
    }

    private static Set<String> paths(String document) throws IOException {
        return at(JsonParser.parseString(Files.readString(Repository.ROOT.resolve(document))), "paths")
                .getAsJsonObject()
                .keySet();
    }

    @Test
    void no_secret_is_committed() throws IOException {
        for (String overlay : List.of("local", "production")) {
            assertThat(rendered(overlay)).noneMatch(object -> kind(object).equals("Secret"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ConfigMap, JWT_AUDIENCES",
        "ConfigMap, SERVER_FORWARD_HEADERS_STRATEGY",
        "Deployment, SAGA_SCHEMA_REGISTRY_PROPERTIES_BASIC_AUTH_USER_INFO",
        "ConfigMap, SAGA_OPS_MONEYSCOPE",
        "ConfigMap, SAGA_OPS_APPROVALLIMITS_EUR",
        "NetworkPolicy, 587",
        "NetworkPolicy, provider-out",
        "Ingress, /v1/provider-callbacks",
        "Deployment, ACCOUNT_CARDS_KEY_FILE"
    })
    void production_has_the_settings_of_the_checklist(String kind, String setting) throws IOException {
        assertThat(rendered("production"))
                .filteredOn(object -> kind(object).equals(kind))
                .anyMatch(object -> object.toString().contains(setting));
    }

    /** Some clusters have their DNS outside kube-system. */
    @ParameterizedTest
    @ValueSource(strings = {"local", "production"})
    void pods_can_reach_the_dns_of_all_supported_clusters(String overlay) throws IOException {
        assertThat(rendered(overlay))
                .filteredOn(object -> kind(object).equals("NetworkPolicy"))
                .filteredOn(object -> name(object).equals("names"))
                .singleElement()
                .asString()
                .contains("kube-system", "169.254.20.10/32", "169.254.169.254/32", "openshift-dns");
    }

    @Test
    void compose_and_kubernetes_use_the_same_database_scripts() throws IOException {
        for (String script : List.of("database.sh", "roles.sh")) {
            assertThat(K8S.resolve("overlays/local").resolve(script))
                    .hasSameTextualContentAs(
                            Repository.ROOT.resolve("deploy/containers").resolve(script));
        }
    }

    // ---- reading ----

    static void validate(JsonElement object) {
        String[] api = at(object, "apiVersion").getAsString().split("/");
        String version = api[api.length - 1];
        String model = "io.kubernetes.client.openapi.models."
                + version.substring(0, 1).toUpperCase(Locale.ROOT) + version.substring(1) + kind(object);
        try {
            Class<?> type = Class.forName(model);
            type.getMethod("validateJsonElement", JsonElement.class).invoke(null, object);
            assertThat((Object) JSON.getGson().fromJson(object, type)).isNotNull();
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("There is no " + version + " " + kind(object), e);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(
                    kind(object) + " " + name(object) + ": " + e.getCause().getMessage(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(model + " has changed", e);
        }
    }

    private static List<JsonElement> workloads(String overlay) throws IOException {
        return rendered(overlay).stream()
                .filter(object -> Set.of("Deployment", "StatefulSet").contains(kind(object)))
                .toList();
    }

    private static List<JsonElement> rendered(String overlay) throws IOException {
        List<JsonElement> objects = objects(Files.readString(K8S.resolve("rendered/" + overlay + ".yaml")));
        assertThat(objects).as(overlay).hasSizeGreaterThan(20);
        return objects;
    }

    static List<JsonElement> objects(String yaml) {
        var gson = new Gson();
        Stream<Object> documents = StreamSupport.stream(
                new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(yaml).spliterator(), false);
        return new ArrayList<>(documents.map(gson::toJsonTree).toList());
    }

    static Map<String, JsonElement> byName(List<JsonElement> objects) {
        return objects.stream()
                .collect(Collectors.toMap(
                        object -> kind(object) + "/" + name(object), object -> object, (a, b) -> a, TreeMap::new));
    }

    private static String kind(JsonElement object) {
        return at(object, "kind").getAsString();
    }

    private static String name(JsonElement object) {
        return at(object, "metadata", "name").getAsString();
    }

    static JsonElement at(JsonElement element, String... path) {
        JsonElement here = element;
        for (String step : path) {
            JsonElement next = here.getAsJsonObject().get(step);
            assertThat(next).as("%s of %s", String.join(".", path), element).isNotNull();
            here = next;
        }
        return here;
    }
}
