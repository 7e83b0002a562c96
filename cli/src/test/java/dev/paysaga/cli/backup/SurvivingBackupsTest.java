package dev.paysaga.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import dev.paysaga.cli.processes.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class SurvivingBackupsTest {

    private static final long GIB = 1L << 30;

    private static final Mounts MOUNTS = new Mounts("""
            1 0 0:50 / / ro,relatime master:1 - overlay overlay rw
            2 1 8:1 /var/lib/docker/volumes/paysaga-server_work/_data /work rw - ext4 /dev/sda1 rw
            3 1 8:1 /srv/paysaga/.paysaga/backups /backups rw - ext4 /dev/sda1 rw
            4 1 8:1 /var/lib/docker/volumes/mine/_data /mine rw - ext4 /dev/sda1 rw
            5 1 0:60 / /my\\040nas rw shared:2 - nfs4 nas:/shop rw
            6 3 0:61 / /backups/memory rw - tmpfs tmpfs rw
            """.lines().toList());

    @ParameterizedTest
    @CsvSource(textBlock = """
            /backups,                         true
            local:/backups/live,              true
            /my nas/paysaga,                  true
            s3:https://storage.localhost/b,   true
            sftp://me@storage.localhost/b,    true
            storage.localhost/bucket/paysaga, false
            backups,                          false
            ~/backups,                        false
            '',                               false
            /backups-live,                    false
            /backups/../work/b,               false
            /backups/memory/b,                false
            /mine/b,                          false
            """)
    void a_repository_in_a_container_or_volume_is_refused_by_name(String place, boolean accepted) {
        var storage = new Storage(Map.of("RESTIC_REPOSITORY", place), Path.of("unused"));

        Throwable refusal = catchThrowable(() -> storage.requireLasting(MOUNTS));

        if (accepted) {
            assertThat(refusal).isNull();
        } else {
            assertThat(refusal).hasMessageStartingWith("RESTIC_REPOSITORY=" + place + " names a folder inside");
        }
    }

    @Test
    void a_dump_that_cannot_fit_is_not_started() throws Exception {
        var disk = new DiskGuard(() -> 3 * GIB);

        assertThat(disk.<String>run(2 * GIB, () -> "stored")).isEqualTo("stored");
        assertThatThrownBy(() -> disk.run(2 * GIB + 1, () -> fail("started"))).hasMessageContaining("need 2.00 GiB");
    }

    @Test
    @Timeout(60)
    void a_dump_that_outgrows_its_estimate_is_stopped() {
        var free = new AtomicLong(3 * GIB);

        assertThatThrownBy(() -> new DiskGuard(free::get).run(0, () -> {
                    free.set(GIB - 1);
                    return Program.run(List.of("tail", "-f", "/dev/null"), Map.of());
                }))
                .hasMessageStartingWith("Stopped, because");
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void repositories_are_moved_out_of_a_volume_and_replace_no_other(@TempDir Path folder) throws Exception {
        Process rescue = new ProcessBuilder(
                        "bash",
                        "-ec",
                        """
                        mkdir -p backups/rescued-1 work/cache/snapshots "work/my shop/"{keys,snapshots,index,data/00}
                        echo pack > "work/my shop/data/00/1" && touch "work/my shop/config" work/lock
                        bash "$0" "$PWD/backups" "$PWD/work" && bash "$0" "$PWD/backups" "$PWD/work"
                        """,
                        Path.of("../deploy/server/rescue-backups.sh")
                                .toAbsolutePath()
                                .toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(rescue.getInputStream().readAllBytes(), UTF_8))
                .isEqualTo(folder.toRealPath() + "/backups/rescued-2\n");
        assertThat(rescue.waitFor()).isZero();
        assertThat(Files.readString(folder.resolve("backups/rescued-2/data/00/1")))
                .isEqualTo("pack\n");
        assertThat(folder.resolve("work/lock")).exists();
    }
}
