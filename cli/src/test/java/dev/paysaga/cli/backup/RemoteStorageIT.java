package dev.paysaga.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.Program;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores and restores backups with the real restic, in MinIO and through OpenSSH. */
@Tag("containers")
final class RemoteStorageIT {

    private static final String PASSPHRASE = UUID.randomUUID().toString();
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final List<Process> processes = new ArrayList<>();

    @TempDir
    private Path temp;

    @AfterEach
    void stopProcesses() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void a_backup_comes_back_from_s3_and_a_wrong_secret_is_named() throws Exception {
        int port = freePort();
        String secret = UUID.randomUUID().toString();
        folder("s3/shop"); // the bucket
        start(
                Map.of(
                        "MINIO_ROOT_USER", "shop",
                        "MINIO_ROOT_PASSWORD", secret,
                        "MINIO_UPDATE", "off",
                        "MINIO_BROWSER", "off"),
                "minio",
                "server",
                "--address=127.0.0.1:" + port,
                "--certs-dir=" + temp.resolve("certs"),
                temp.resolve("s3").toString());
        Await.until("MinIO is ready", 120, () -> Probe.healthy("127.0.0.1", port, "/minio/health/cluster"));
        String location = "s3:http://127.0.0.1:" + port + "/shop/paysaga";

        assertThatABackupComesBack(s3(location, secret), s3(location, secret));

        var mistyped = new Restic(s3(location, "mistyped"), PASSPHRASE, folder("third"), Duration.ofSeconds(15));
        assertThatThrownBy(mistyped::list).hasMessageContainingAll("backup.env", "signature", "no result after 15 s");
        var wrongPassphrase = new Restic(s3(location, secret), "mistyped", folder("third"), PATIENCE);
        assertThatThrownBy(wrongPassphrase::list).isInstanceOf(Restic.WrongPassphrase.class);
    }

    @Test
    void a_backup_comes_back_through_sftp_once_the_printed_key_is_accepted() throws Exception {
        int port = freePort();
        Process sshd = startSshd(port, "first-host-key");
        Map<String, String> settings =
                Map.of("RESTIC_REPOSITORY", "sftp://nobody@127.0.0.1:" + port + "/" + temp.resolve("remote"));
        var first = new Storage(settings, temp.resolve("first-ssh"));
        var second = new Storage(settings, temp.resolve("second-ssh"));
        var accepted = new ArrayList<String>();
        for (Storage storage : List.of(first, second)) {
            assertThatThrownBy(restic(storage, "first")::list)
                    .hasMessageContaining("authorized_keys")
                    .satisfies(refused ->
                            accepted.add(refused.getMessage().lines().toList().get(1)));
        }
        Files.write(temp.resolve("authorized_keys"), accepted);

        assertThatABackupComesBack(first, second);

        sshd.destroyForcibly().waitFor();
        startSshd(port, "second-host-key");
        assertThatThrownBy(restic(first, "first")::list).hasMessageContaining("host key has changed");
    }

    @Test
    void the_lock_of_a_killed_backup_is_removed_but_that_of_another_user_stays() throws Exception {
        Path repository = temp.resolve("repository");
        Restic restic = restic(new Storage(Map.of("RESTIC_REPOSITORY", repository.toString()), temp), "first");
        restic.create();
        Path data = Files.writeString(folder("data").resolve("dump"), "orders").getParent();
        restic.store(data, Instant.now(), "one");
        // It waits for its input. Restic finds this process alive, so it treats the lock like one of another container.
        start(
                Map.of("RESTIC_REPOSITORY", repository.toString(), "RESTIC_PASSWORD", PASSPHRASE),
                "restic",
                "backup",
                "--no-cache",
                "--stdin");
        File locks = repository.resolve("locks").toFile();
        Await.until("the repository is locked", 120, () -> locks.list((in, name) -> name.length() == 64).length > 0);

        Files.writeString(temp.resolve("first/last-host"), "another-host");
        restic.store(data, Instant.now(), "one");
        assertThat(locks.list()).hasSize(1);

        restic.store(data, Instant.now(), "one");
        assertThat(locks.list()).isEmpty();
    }

    @Test
    void a_full_disk_keeps_the_newest_and_the_daily_backups_and_those_of_other_data() throws Exception {
        Path repository = temp.resolve("repository");
        Restic restic = restic(new Storage(Map.of("RESTIC_REPOSITORY", repository.toString()), temp), "first");
        restic.create();
        Path dump = folder("data").resolve("dump");
        var random = new Random(1);
        var content = new byte[100_000];
        var stored = new ArrayList<Restic.Entry>();
        for (int hour : List.of(-30, -2, 1, 2, 3, 4, 5, 6, 7, 8, 9)) {
            random.nextBytes(content);
            Files.write(dump, content);
            Instant time = Instant.parse("2026-12-10T00:00:00Z").plus(Duration.ofHours(hour));
            stored.add(restic.store(dump.getParent(), time, hour == 1 ? "other" : "one"));
        }
        long before = bytesIn(repository);

        assertThat(restic.makeRoom("one", 1)).isFalse();
        assertThat(restic.deleteOld("one").exitCode()).isZero();
        assertThat(restic.list()).isEqualTo(stored);

        assertThat(restic.makeRoom("one", Long.MAX_VALUE)).isTrue();
        stored.subList(3, 5).clear();
        assertThat(restic.list()).isEqualTo(stored);
        assertThat(before - bytesIn(repository)).isGreaterThan(2L * content.length);
        Files.delete(dump);
        restic.fetch(stored.getLast(), dump.getParent());
        assertThat(dump).hasBinaryContent(content);
    }

    @Test
    void rclone_is_refused_by_name() throws IOException {
        Restic restic = restic(new Storage(Map.of("RESTIC_REPOSITORY", "rclone:drive:paysaga"), temp), "first");

        assertThatThrownBy(restic::list).hasMessageContaining("cannot be stored through rclone");
    }

    /** Does what a scheduled backup does, and then restores on another server. */
    private void assertThatABackupComesBack(Storage original, Storage replacement) throws Exception {
        assertThat(original.isOnThisMachine()).isFalse();
        Path dump = Files.writeString(folder("data").resolve("order.dump"), "the orders");
        Restic restic = restic(original, "first");
        assertThat(restic.isMissing()).isTrue();
        restic.create();
        Restic.Entry stored = restic.store(dump.getParent(), Instant.now(), "one");
        restic.checkNextPart(temp.resolve("checked-part"));
        assertThat(restic.deleteOld("one").exitCode()).isZero();
        Layout.delete(dump.getParent());

        Restic elsewhere = restic(replacement, "second");
        assertThat(elsewhere.list()).containsExactly(stored);
        elsewhere.fetch(stored, dump.getParent());

        assertThat(dump).hasContent("the orders");
    }

    private Storage s3(String location, String secret) {
        return new Storage(
                Map.of("RESTIC_REPOSITORY", location, "AWS_ACCESS_KEY_ID", "shop", "AWS_SECRET_ACCESS_KEY", secret),
                temp);
    }

    private Restic restic(Storage storage, String server) throws IOException {
        installed("restic");
        return new Restic(storage, PASSPHRASE, folder(server), PATIENCE);
    }

    private Process startSshd(int port, String hostKey) throws IOException, InterruptedException {
        String key = temp.resolve(hostKey).toString();
        Program.run(List.of(installed("ssh-keygen"), "-q", "-t", "ed25519", "-N", "", "-f", key), Map.of())
                .orFail("No host key");
        Path settings = Files.writeString(
                temp.resolve("sshd_config"), """
                ListenAddress 127.0.0.1:%d
                HostKey %s
                AuthorizedKeysFile %s
                AuthenticationMethods publickey
                StrictModes no
                PidFile none
                Subsystem sftp internal-sftp
                ForceCommand internal-sftp
                """.formatted(port, key, temp.resolve("authorized_keys")));
        String[] command = {"--map-user=nobody", installed("sshd"), "-D", "-e", "-f", settings.toString()};
        // In a user namespace, because as root it would need an account of its own on this machine.
        Process sshd = start(Map.of(), "unshare", command);
        Await.until("sshd listens", 120, () -> !sshd.isAlive() || listens(port));
        assertThat(sshd.isAlive())
                .as(Files.readString(temp.resolve("unshare.log")))
                .isTrue();
        return sshd;
    }

    private Process start(Map<String, String> environment, String program, String... arguments) throws IOException {
        var builder = new ProcessBuilder(Stream.concat(Stream.of(installed(program)), Stream.of(arguments))
                        .toList())
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve(program + ".log").toFile());
        builder.environment().putAll(environment);
        processes.add(builder.start());
        return processes.getLast();
    }

    private static String installed(String program) {
        List<Path> found = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .toList();
        assumeTrue(!found.isEmpty(), program + " is not installed");
        return found.getFirst().toString();
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectories(temp.resolve(name));
    }

    private static long bytesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static boolean listens(int port) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }
}
