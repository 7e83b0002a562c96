package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Installs the overlays as k8s/README.md prints it, on a node that {@code .ci/start-node} starts. The node has no network link to this
 * machine, so no command can reach another cluster, and {@link KubernetesScenarios} runs in a JVM on the node.
 */
@Tag("kubernetes")
@ExtendWith(DockerEngine.class)
final class KubernetesIT {

    private static final Path WORK = Path.of("target/kubernetes").toAbsolutePath();
    private static final String NODE = ".ci/start-node system-tests/target/node ";
    private static final String FIXTURES = "system-tests/src/test/resources/kubernetes";

    private static final CommandLine SHELL = new CommandLine("kubernetes")
            .with("KUBECONFIG", "/dev/null")
            .with("JAVA_HOME", System.getProperty("java.home"))
            .with("SCENARIO_CLASSES", System.getProperty("java.class.path"));

    @BeforeAll
    static void buildImages() throws IOException {
        CommandLine.Result check = SHELL.program("bash", "-c", NODE + "check");
        assumeTrue(check.code() == 0, "no Kubernetes node can start here: " + check.output());
        Layout.delete(WORK);

        onMachine("build", KubernetesReadme.commands("Run it locally").getFirst());
    }

    @BeforeEach
    void startAnEmptyNode() throws IOException {
        onMachine("node", """
                %1$s clear
                %1$s start
                images=$(grep -rhoP 'image: \\K\\S+' k8s/rendered/local.yaml %2$s | sort -u)
                for image in $images; do docker image inspect $image > /dev/null || docker pull $image; done
                docker save $images | %1$s load
                """.formatted(NODE, FIXTURES));
    }

    @AfterEach
    void stopTheNode() throws IOException {
        if (!Boolean.getBoolean("paysaga.keep-node")) {
            onMachine("stop", NODE + "stop");
        }
    }

    @Test
    void the_local_overlay_loses_nothing_to_deleted_pods_and_rollouts() throws IOException {
        String output =
                install("local", KubernetesReadme.commands("Run it locally").getLast());

        assertThat(output).contains("http://localhost:8080/");
        for (String service : Databases.SERVICES) {
            String takeover = onNode("local-takeover-" + service, """
                    kubectl -n paysaga exec deployment/%1$s-service -- env | grep TAKEOVER
                    kubectl -n paysaga logs deployment/%1$s-service
                    """.formatted(service));
            assertThat(takeover)
                    .contains("SAGA_TAKEOVER_QUICK=true", "Started")
                    .doesNotContain("refuses the short session");
        }
        onNode("local-secrets", """
                before=$(kubectl -n paysaga get secrets -o jsonpath={..data})
                for verb in create apply; do k8s/overlays/local/secrets | kubectl $verb -f - 2> /dev/null || true; done
                [ -n "$before" ]
                [ "$before" = "$(kubectl -n paysaga get secrets -o jsonpath={..data})" ]
                """);
        onNode("local-load", "kubectl apply -k %s/local\n%s".formatted(FIXTURES, scenario("local", WORK)));
    }

    @Test
    void the_production_overlay_works_with_tls_logins_and_prometheus() throws IOException {
        Path home = Files.createDirectories(WORK.resolve("home"));
        String servers = "HOME=%s %s/prepare-production\n".formatted(quoted(home), FIXTURES);
        onNode("production-servers", servers + scenario("users", WORK));
        List<String> commands = KubernetesReadme.commands("Deploy to production");

        String output = install("production", "HOME=%s\ncd\n%s".formatted(quoted(home), String.join("", commands)));

        assertThat(output).contains("https://console.servers.svc.cluster.local/");
        String prometheus = "kubectl apply -f %s/prometheus.yaml\n".formatted(FIXTURES);
        onNode("production-load", prometheus + scenario("production", home.resolve("paysaga-production")));
    }

    /** Runs the commands and the first steps in one shell. */
    private static String install(String name, String commands) throws IOException {
        String output = onNode(name, commands + String.join("", KubernetesReadme.commands("First steps")));
        assertThat(output.strip().lines().toList().getLast())
                .as(output)
                .containsPattern("\"status\":\"(CONFIRMED|PAID)\"");
        return output;
    }

    private static String scenario(String name, Path state) {
        return """
                cd system-tests
                export LOCALDOMAIN='paysaga.svc.cluster.local servers.svc.cluster.local' RES_OPTIONS=ndots:3
                CLASSPATH=$SCENARIO_CLASSES "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC %s %s %s
                """.formatted(KubernetesScenarios.class.getName(), name, quoted(state));
    }

    private static String onMachine(String name, String script) throws IOException {
        return run("", name, script);
    }

    private static String onNode(String name, String script) throws IOException {
        return run(NODE + "run ", name, "trap 'kill $(jobs -p) 2> /dev/null || true' EXIT\n" + script);
    }

    /** Keeps the script and its output in target/kubernetes/logs. */
    private static String run(String launcher, String name, String script) throws IOException {
        Path file = WORK.resolve("logs/" + name + ".sh");
        Layout.write(file, "set -eo pipefail\n" + script);
        String command = "set -o pipefail; %sbash \"$0\" 2>&1 | tee \"${0%%.sh}.log\"".formatted(launcher);
        CommandLine.Result result = SHELL.program("bash", "-c", command, file.toString());
        System.out.println(result.output());
        assertThat(result.code()).as("%s:%n%s", file, result.output()).isZero();
        return result.output();
    }

    private static String quoted(Path path) {
        return "'" + path.toString().replace("'", "'\\''") + "'";
    }
}
