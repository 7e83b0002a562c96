package dev.paysaga.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./paysaga} on a server, with a simulated Docker that records its calls. */
@EnabledOnOs(OS.LINUX)
@Tag("containers")
class ServerScriptTest {

    private static final String DOCKER = """
            #!/bin/sh
            echo "$*" >> "$CALLS"
            case "$* " in *"${FAILS:-never}"*) exit 3 ;; esac
            case "$*" in
                version*) echo "${ENGINE:-26.1.5+dfsg1}" ;;
                "compose version"*) echo "${COMPOSE:-v2.26.1}" ;;
                "buildx version") echo "github.com/docker/buildx ${BUILDX:-v0.13.1+ds1} 1234567" ;;
                *" ps --all --quiet "*) for name; do :; done; echo "$name" ;;
                "inspect "*" ${CRASHES:-never}")
                    grep -q "^tag paysaga-server/previous" "$CALLS" && echo "0 running healthy" || echo "$(wc -l < "$CALLS") restarting" ;;
                *"${INTERRUPTED:-never}"*) kill -INT "$(cat "$CALLS.pid")"; exit 130 ;;
                "inspect "*" ${HANGS_UP:-never}") kill -HUP "$(cat "$CALLS.pid")"; echo "0 running healthy" ;;
                "inspect "*) echo "0 running healthy" ;;
                *Entrypoint*) echo "${ENTRYPOINT:-java}" ;;
                "logs "*) echo "Caused by: the migration" ;;
                *DockerRootDir*) echo "${ROOT:-/var/lib/docker}" ;;
                info*) echo "${MEMORY:-8000000000}" ;;
                "volume ls"*) echo "${VOLUMES:-}" ;;
                *PG_VERSION) [ -n "${EMPTY:-}" ] ;;
                *"config --images") echo "paysaga-server/order:${PAYSAGA_IMAGE_TAG:-installed}"; echo caddy:2.11 ;;
                *"config --services") echo order ;;
                *" cli keys"*) echo the-key ;;
                *"from lost_events"*) echo "${LOST_EVENTS:-}" ;;
                *"from recovery_fence"*) [ "$(grep -c recovery_fence "$CALLS")" -gt "${COMPARING:-0}" ] && echo t || echo f ;;
                *" accept-loss --yes") touch "$PAYSAGA_STATE/lost-events-1.jsonl" ;;
            esac
            """;

    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    Path folder;

    @BeforeEach
    void simulateDocker() throws IOException {
        simulate("docker", DOCKER);
        simulate("uname", "#!/bin/sh\necho ${SYSTEM:-Linux}");
        simulate("df", "#!/bin/sh\necho Avail; echo \" ${FREE:-9000}\"");
        simulate("sleep", "#!/bin/sh");
        simulate("lscpu", "#!/bin/sh\necho ${CPU:-x86_64 sse4_2 avx2}");
        environment.put("PATH", folder.resolve("bin") + ":/usr/bin:/bin");
        environment.put("CALLS", folder.resolve("calls").toString());
        environment.put("PAYSAGA_STATE", folder.resolve("state").toString());
        // Unassigned ports, because this machine may have a web server.
        environment.put("PAYSAGA_HTTP_PORT", "4");
        environment.put("PAYSAGA_HTTPS_PORT", "6");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --domain HTTPS://Pay.Example.com/                  | PAYSAGA_DOMAIN=pay.example.com
            --domain=pay.example.com.                          | SAGA_OPS_APPROVALLIMITS_EUR=1000.00
            --domain a.example --approval-limit usd=500        | SAGA_OPS_APPROVALLIMITS_USD=500.0
            --domain a.example --approval-limit 9.50chf        | SAGA_OPS_APPROVALLIMITS_CHF=9.50
            --domain a.example                                 | ACCOUNT_CARDS_LIVE=false
            --domain a.example --live                          | ACCOUNT_CARDS_LIVE=true
            """)
    void install_stores_its_options(String options, String line) throws Exception {
        assertThat(run("install " + options).code).isZero();

        assertThat(Files.readAllLines(state("server.env"))).contains(line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --domain 192.0.2.1                                  |                   | is not a domain name
            --domain a.example/shop                             |                   | is not a domain name
            --test-mode                                         |                   | is not a domain name
            --domain a.example --approval-limit EUR=1.000       |                   | is not an approval limit
            --approval-limit EUR=1 --no-approval-limits         |                   | Give either
            --domain a.example --live --test-mode               |                   | Give either
            --domain a.example                                  | ENGINE=24.0.9     | needs 25 or newer
            --domain a.example                                  | COMPOSE=2.9.0     | needs 2.24.4 or newer
            --domain a.example                                  | SYSTEM=Darwin     | needs Linux
            --domain a.example                                  | FAILS=buildx      | Buildx plugin is not installed
            --domain a.example                                  | COMPOSE=v5.0.1    | needs 0.17 or newer
            --domain a.example                                  | CPU=x86_64 avx    | lacks AVX2
            --domain a.example                                  | ROOT=/var/snap/d  | This Docker is a snap
            --domain a.example                                  | FREE=3000         | a build needs 3 GiB
            --domain a.example                                  | MEMORY=2000000000 | needs 4 GB
            --domain a.example                                  | VOLUMES=order-db  | already has volumes
            """)
    void a_refused_installation_leaves_nothing_behind(String options, String variable, String message)
            throws Exception {
        if (variable != null) {
            environment.put(variable.split("=", 2)[0], variable.split("=", 2)[1]);
        }

        assertRefused(run("install " + options), message);
        assertThat(folder.resolve("state")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # bytes,    PAYSAGA_TUNED, own Compose file, tuned
            4100000000, '',  '',              false
            8000000000, '',  '',              true
            8000000000, No,  '',              false
            8000000000, '',  mem_limit: 400m, false
            6000000000, yes, mem_limit: 900m, true
            """)
    void the_compiler_follows_the_memory_unless_the_owner_has_chosen(
            String bytes, String choice, String own, boolean tuned) throws Exception {
        Path file = Files.writeString(folder.resolve("own.yml"), own);
        environment.putAll(Map.of("MEMORY", bytes, "PAYSAGA_TUNED", choice, "PAYSAGA_COMPOSE_FILES", file.toString()));
        run("install --domain a.example");

        assertThat(run("logs").calls).contains((tuned ? "tuned" : "server") + ".yml --file " + file);
    }

    @Test
    void the_signing_key_of_a_demo_is_not_adopted() throws Exception {
        Files.createFile(Files.createDirectories(state("secrets")).resolve("jwt-private.pem"));

        assertRefused(run("install --domain a.example"), "secrets of a demo");
    }

    @Test
    void an_interrupted_installation_is_completed_and_shows_the_passphrase_once() throws Exception {
        environment.put("FAILS", " up ");
        assertRefused(run("install --domain a.example --no-approval-limits"), "repeat this command");
        String passphrase = Files.readString(state("secrets/backup.password"));
        environment.remove("FAILS");
        environment.put("VOLUMES", "order-db");
        assertRefused(run("up"), "install again");

        assertThat(run("install").output).contains(passphrase).containsPattern("Approval limits +off");

        assertThat(passphrase).hasSize(40);
        for (String file : List.of("server.env", "backup.env", "secrets/backup.password")) {
            assertThat(Files.getPosixFilePermissions(state(file)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
        assertRefused(run("install"), "already installed");
    }

    @Test
    void an_upgrade_backs_up_before_it_builds_and_stops_at_the_first_failure() throws Exception {
        installed();

        assertThat(run("upgrade").calls)
                .containsSubsequence(
                        " cli backup",
                        "tag caddy:2.11 ",
                        "pull --quiet caddy:2.11",
                        " build\n",
                        "tag paysaga-server/order:next",
                        "touch /certificates/closed",
                        " backup --compare",
                        "--force-recreate inventory",
                        "--force-recreate account",
                        "rm -f /certificates/closed");
        environment.put("FAILS", " backup backup ");
        assertThat(run("upgrade").calls).contains(" backup backup").doesNotContain(" build\n", " up ");
        environment.put("FAILS", " build ");
        assertThat(run("upgrade").calls).contains(" build\n").doesNotContain(":next paysaga", " up ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CRASHES  | account                 | account did not become ready. From its log:
            CRASHES  | order                   | Caused by: the migration
            FAILS    | --force-recreate inv    | see the message above
            INTERRUPTED | --force-recreate inv | the previous release is running
            HANGS_UP | console                 | Starting the new release
            """)
    void a_failed_upgrade_starts_the_previous_images_and_settings(String fault, String where, String message)
            throws Exception {
        installed();
        run("up");
        Files.writeString(state("server.env"), "PAYSAGA_DOMAIN=a.example\nNEW=1\n");
        environment.put(fault, where);

        Result upgrade = run("upgrade");

        assertRefused(upgrade, message);
        assertThat(upgrade.code).isOne();
        String previous = state("last-start/docker-compose.yml").toString();
        assertThat(upgrade.calls.substring(upgrade.calls.indexOf("touch /certificates/closed")))
                .containsSubsequence(
                        " stop order ", "tag paysaga-server/previous:", previous, " up ", "rm -f /certificates/closed")
                .containsOnlyOnce("rm -f /certificates/closed")
                .doesNotContain(" restore", "volume rm");
        assertThat(upgrade.calls.contains("--force-recreate account")).isEqualTo(where.equals("account"));
        assertThat(state("server.env")).hasContent("PAYSAGA_DOMAIN=a.example");
        assertThat(state("server.env.failed")).content().contains("NEW=1");

        environment.remove(fault);
        assertThat(run("upgrade").code).isZero();
    }

    @Test
    void an_upgrade_goes_back_although_its_output_has_no_reader() throws Exception {
        installed();
        environment.put("CRASHES", "account");
        Path paysaga = Path.of("../paysaga").toAbsolutePath();
        var pipe =
                new ProcessBuilder("bash", "-c", "\"$0\" upgrade 2>&1 | sed '/shop is closed/q'", paysaga.toString());
        pipe.environment().putAll(environment);

        pipe.redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();

        assertThat(state("upgrading")).doesNotExist();
        assertThat(folder.resolve("calls")).content().contains("rm -f /certificates/closed");
    }

    @Test
    void up_goes_back_after_an_upgrade_of_0_5_0_was_killed() throws Exception {
        installed();
        run("up");
        Files.createFile(state("upgrading"));
        assertRefused(run("status"), "An upgrade has closed the shop");

        assertThat(run("up").calls)
                .containsSubsequence("tag paysaga-server/previous:", " up ", "rm -f /certificates/closed");
        assertThat(run("up").calls).doesNotContain("tag ");
    }

    @Test
    void only_a_release_without_an_archive_starts_without_its_slots() throws Exception {
        installed();
        run("upgrade");
        assertThat(run("up").calls).contains(" up ").doesNotContain("pg_drop_replication_slot");

        Files.writeString(state("last-start/deploy/server/docker-compose.server.yml"), "services: {}\n");

        assertThat(run("up").calls).contains("pg_drop_replication_slot");
    }

    @Test
    void volumes_are_deleted_only_after_backups_in_them_have_been_moved() throws Exception {
        installed();
        assertThat(run("down --volumes --domain a.example").calls)
                .containsSubsequence(" stop backup", " rescue /backups", " down ");

        environment.put("FAILS", " rescue /backups");
        Result down = run("down --volumes --domain a.example");

        assertRefused(down, "nothing was deleted");
        assertThat(down.calls).doesNotContain(" down ");
    }

    @Test
    void an_unfit_repository_is_reported_and_keeps_the_shop_open() throws Exception {
        installed();
        environment.put("FAILS", "--check-settings");

        assertRefused(run("up"), "is running at https://a.example:6, but makes no backups");
        Result upgrade = run("upgrade");
        assertRefused(upgrade, "Nothing was upgraded");
        assertThat(upgrade.calls).doesNotContain("/closed", " stop ");
    }

    @Test
    void live_keys_need_backups_on_another_machine_unless_the_server_already_has_them() throws Exception {
        environment.put("FAILS", "--check-live");
        Result install = run("install --domain a.example --live");
        assertRefused(install, "Nothing was started");
        assertThat(install.calls).doesNotContain(" up ");

        assertThat(run("install --test-mode").code).isZero();
        environment.put("VOLUMES", "order-db");
        Files.writeString(state("server.env"), "PAYSAGA_DOMAIN=a.example\nACCOUNT_CARDS_LIVE=true\n");
        assertRefused(run("up"), "with its previous settings");

        for (String file : List.of("server.env", "last-start/server.env")) {
            Files.writeString(state(file), "PAYSAGA_DOMAIN=a.example\nACCOUNT_CARDS_LIVE=true\n");
        }
        assertThat(run("upgrade").code).isZero();
        assertThat(run("up").code).isZero();
    }

    @Test
    void live_keys_need_them_also_after_a_failed_installation_has_created_databases() throws Exception {
        environment.put("FAILS", " up ");
        assertRefused(run("install --domain a.example --test-mode"), "Not all containers have started");
        environment.putAll(Map.of("VOLUMES", "order-db", "FAILS", "--check-live"));

        assertRefused(run("install --live"), "Nothing was started");
    }

    @Test
    void a_restored_server_with_live_keys_stays_closed_without_them() throws Exception {
        installed();
        run("upgrade");
        Files.writeString(Files.createDirectories(state("secrets")).resolve("backup.password"), "secret");
        for (String file : List.of("server.env", "last-start/server.env")) {
            Files.writeString(state(file), "PAYSAGA_DOMAIN=a.example\nACCOUNT_CARDS_LIVE=true\n");
        }
        environment.putAll(Map.of("EMPTY", "yes", "FAILS", "--check-live"));

        Result local = run("restore");

        assertRefused(local, "needs backups on another machine");
        assertThat(local.calls).contains("--step catch_up").doesNotContain("--remove-orphans");
        environment.remove("EMPTY");
        assertRefused(run("up"), "needs backups on another machine");
        environment.remove("FAILS");
        assertThat(run("restore").calls).contains("--remove-orphans").doesNotContain("volume rm");
    }

    @Test
    void up_notices_a_new_domain() throws Exception {
        installed();
        run("up");
        assertThat(state("domain-changed")).doesNotExist();
        Files.writeString(state("server.env"), "PAYSAGA_DOMAIN=b.example\n");

        assertThat(run("up").errors).contains("The domain has changed");
        assertThat(state("domain-changed")).exists();
    }

    @Test
    void an_installation_without_a_certificate_fails_after_it_has_shown_the_passphrase() throws Exception {
        environment.put("FAILS", " doctor --tls-only");

        Result install = run("install --domain a.example");

        assertRefused(install, "https://a.example:6 does not work yet");
        assertThat(install.output).contains(Files.readString(state("secrets/backup.password")));
        assertThat(state("installing")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            demo                              |           | test data
            chaos                             |           | causes failures
            down --volumes                    |           | Nothing was stopped or deleted
            down --volumes --domain b.example |           | Nothing was stopped or deleted
            up --fresh                        |           | takes no arguments
            up                                | restoring | restore again
            install                           | restoring | restore again
            upgrade                           | restoring | restore again
            backup                            | restoring | restore again
            """)
    void dangerous_commands_do_not_reach_the_containers(String command, String marker, String message)
            throws Exception {
        installed();
        if (marker != null) {
            Files.createFile(state(marker));
        }

        Result result = run(command);

        assertRefused(result, message);
        assertThat(result.calls).doesNotContain("--project-directory");
    }

    @Test
    void up_does_not_replace_lost_volumes_with_empty_ones() throws Exception {
        installed();
        environment.remove("VOLUMES");

        assertRefused(run("up"), "./paysaga restore");
        environment.putAll(Map.of("VOLUMES", "order-db", "EMPTY", "yes"));
        assertRefused(run("up"), "./paysaga restore");
    }

    @ParameterizedTest
    @CsvSource({"up, false", "up, true", "upgrade, false", "backup, false", "restore --check, false"})
    void a_release_that_has_lost_its_files_is_installed_again_and_not_taken_for_0_4_0(
            String command, boolean folderIsLeft) throws Exception {
        installed();
        if (folderIsLeft) {
            Files.createDirectory(state("last-start"));
        }
        environment.put("ENTRYPOINT", "/app/start");

        Result refused = run(command);

        assertRefused(refused, "last-start are missing");
        assertThat(refused.calls).doesNotContain("--project-directory");
        assertThat(run("install").calls).contains(" backup --compare").doesNotContain("volume rm");
        assertThat(run(command).code).isZero();
    }

    @Test
    void an_interrupted_restore_blocks_the_start_and_can_be_repeated() throws Exception {
        installed();
        run("upgrade");
        Files.writeString(Files.createDirectories(state("secrets")).resolve("backup.password"), "secret");
        Result overData = run("restore");
        assertRefused(overData, "This server has data");
        assertThat(overData.calls).doesNotContain("--project-directory", "volume rm");

        environment.putAll(Map.of("EMPTY", "yes", "FAILS", "--step load"));
        assertRefused(run("restore"), "has not finished");
        environment.keySet().removeAll(List.of("EMPTY", "FAILS"));
        assertRefused(run("up"), "restore again");
        assertRefused(run("backup"), "restore again");

        assertThat(run("restore").calls)
                .containsSubsequence(
                        "volume rm",
                        "--step replay",
                        "--step load",
                        "--compare",
                        "--step catch_up",
                        "backup backup\n",
                        "--remove-orphans");
        assertThat(state("restoring")).doesNotExist();
        assertRefused(run("restore"), "This server has data");

        environment.putAll(Map.of("EMPTY", "yes", "FAILS", "--step catch_up"));
        assertRefused(run("restore"), "restore again");
        environment.keySet().removeAll(List.of("EMPTY", "FAILS"));
        assertThat(run("restore").calls).contains("--step catch_up").doesNotContain("volume rm");
    }

    @Test
    void other_commands_run_in_a_container_with_their_files_output_and_exit_code() throws Exception {
        installed();
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere")).toRealPath();

        assertThat(run("keys create").output).isEqualTo("the-key\n");
        assertThat(run("journal --output=" + elsewhere + "/a.csv").calls)
                .contains("--volume " + elsewhere + ":/host" + elsewhere, "--output=/host" + elsewhere + "/a.csv");
        environment.put("FAILS", " cli reconcile ");
        assertThat(run("reconcile").code).isEqualTo(3);
    }

    @Test
    void accept_loss_stops_the_services_only_for_lost_events_and_hands_over_their_file() throws Exception {
        installed();
        assertThat(run("accept-loss").calls).contains(" cli accept-loss").doesNotContain(" stop ");

        environment.put("LOST_EVENTS", "1");

        assertThat(run("accept-loss --yes").calls)
                .containsSubsequence(" stop order ", "--workdir /state cli accept-loss --yes", " up ");
        assertThat(folder.resolve("lost-events-1.jsonl")).exists();
    }

    @Test
    void accept_loss_lets_a_comparison_finish_before_it_stops_the_services() throws Exception {
        installed();
        environment.put("LOST_EVENTS", "1");
        environment.put("COMPARING", "2");

        String fence = "from recovery_fence paysaga_order";
        assertThat(run("accept-loss").calls).containsSubsequence(fence, fence, fence, " stop order ");
    }

    @Test
    void accept_loss_works_when_a_repeated_installation_has_found_the_loss() throws Exception {
        installed();
        environment.putAll(Map.of("ENTRYPOINT", "/app/start", "FAILS", "backup --compare"));
        assertRefused(run("install"), "repeat this command");
        environment.remove("FAILS");

        assertThat(run("accept-loss --yes").calls).contains(" cli accept-loss --yes");
        assertThat(run("install").code).isZero();
    }

    private record Result(int code, String output, String errors, String calls) {}

    private static void assertRefused(Result result, String message) {
        assertThat(result.errors).contains(message);
        assertThat(result.code).isNotZero();
    }

    private void simulate(String program, String script) throws IOException {
        Path file = Files.createDirectories(folder.resolve("bin")).resolve(program);
        assertThat(Files.writeString(file, script).toFile().setExecutable(true)).isTrue();
    }

    private Path state(String file) {
        return folder.resolve("state").resolve(file);
    }

    private void installed() throws IOException {
        Files.createDirectories(folder.resolve("state"));
        Files.writeString(state("server.env"), "PAYSAGA_DOMAIN=a.example\n");
        environment.put("VOLUMES", "order-db");
    }

    private Result run(String arguments) throws Exception {
        Path calls = Files.writeString(folder.resolve("calls"), "");
        Path errors = folder.resolve("errors");
        // Under nohup, the script would inherit an ignored SIGHUP, which bash cannot trap.
        var command = new ArrayList<>(List.of(
                "env",
                "--default-signal=HUP,INT",
                "/bin/bash",
                Path.of("../paysaga").toAbsolutePath().toString()));
        command.addAll(List.of(arguments.split(" ", -1)));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectError(errors.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        Files.writeString(folder.resolve("calls.pid"), Long.toString(process.pid()));
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output, Files.readString(errors), Files.readString(calls));
    }
}
