package dev.paysaga.cli.backup;

import dev.paysaga.cli.processes.Program;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The place that {@code backup.env} names, and what restic needs to reach it.
 *
 * @param settings the variables of that file
 * @param ssh a folder for this server's SSH key and the host keys that it has seen
 */
record Storage(Map<String, String> settings, Path ssh) {

    private static final Set<String> NETWORK_FILE_SYSTEMS =
            Set.of("nfs", "nfs4", "cifs", "smb3", "ceph", "fuse.glusterfs", "fuse.sshfs", "fuse.rclone", "fuse.s3fs");

    String location() {
        return settings.getOrDefault("RESTIC_REPOSITORY", "");
    }

    /** Whether the backups would be lost with this server. */
    boolean isOnThisMachine() {
        try {
            return folder() instanceof Path folder
                    && !NETWORK_FILE_SYSTEMS.contains(Files.getFileStore(folder).type());
        } catch (IOException missing) {
            return true;
        }
    }

    /** On the repository's disk. Remote storage does not report it, and counts as unlimited. */
    long freeBytes() throws IOException {
        FileStore disk = folder() instanceof Path folder ? Files.getFileStore(folder) : null;
        // Some network file systems report a size of zero.
        return disk == null || disk.getTotalSpace() == 0 ? Long.MAX_VALUE : disk.getUsableSpace();
    }

    /** Restic takes every address without a kind for a folder, and would create it inside the container. */
    void requireLasting(Mounts mounts) throws IOException {
        if (folder() instanceof Path folder && !mounts.keeps(withoutLinks(folder))) {
            throw new StackFailure("RESTIC_REPOSITORY=" + location().replaceAll("[^/]*@", "")
                    + " names a folder inside a container or a Docker volume, so its backups would be deleted with the data."
                    + " In .paysaga/backup.env, write /backups, /backups/NAME, or an address that begins with s3: or sftp:."
                    + " For another folder of this server, keep /backups and set PAYSAGA_BACKUP_FOLDER in server.env.");
        }
    }

    /** Null for remote storage. */
    private @Nullable Path folder() throws IOException {
        String file = settings.getOrDefault("RESTIC_REPOSITORY_FILE", "");
        String place =
                file.isEmpty() ? location() : Files.readString(Path.of(file)).strip();
        return place.matches("(?!local:)\\w+:.*")
                ? null
                : Backup.WORK.resolve(place.replaceFirst("^local:", "")).normalize();
    }

    private static Path withoutLinks(Path folder) throws IOException {
        Path parent = folder.getParent();
        return parent == null || Files.exists(folder)
                ? folder.toRealPath()
                : withoutLinks(parent).resolve(folder.getFileName());
    }

    /** Refuses a kind that cannot work, and creates the SSH key when it is first needed. */
    void prepare() throws IOException, InterruptedException {
        if (location().startsWith("rclone:")) {
            throw new StackFailure(
                    "Backups cannot be stored through rclone. Name a folder, s3: or sftp: in .paysaga/backup.env.");
        }
        Files.deleteIfExists(sshLog());
        if (isSftp() && Files.notExists(publicKey())) {
            Files.createDirectories(
                    ssh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Program.run(
                            List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "paysaga", "-f", key()),
                            environment())
                    .orFail("Cannot create an SSH key for backups");
        }
    }

    List<String> resticOptions() {
        if (!isSftp()) {
            return List.of();
        }
        return List.of("--option=sftp.args=-F none -i " + key() + " -o IdentitiesOnly=yes -o BatchMode=yes"
                + " -o StrictHostKeyChecking=accept-new -o UserKnownHostsFile=" + ssh.resolve("known_hosts")
                + " -o ConnectTimeout=20 -o ServerAliveInterval=30 -o LogLevel=ERROR -E " + sshLog());
    }

    /** SSH refuses to run as a user without a name, and the container runs as the checkout's owner. nss_wrapper supplies a name. */
    Map<String, String> environment() throws IOException {
        var environment = new HashMap<>(settings);
        if (isSftp() && "?".equals(System.getProperty("user.name"))) {
            Object user = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
            Path users =
                    Files.writeString(ssh.resolve("passwd"), "paysaga:x:" + user + ":" + user + "::/tmp:/bin/sh\n");
            environment.put("LD_PRELOAD", "libnss_wrapper.so");
            environment.put("NSS_WRAPPER_PASSWD", users.toString());
            environment.put("NSS_WRAPPER_GROUP", "/etc/group");
        }
        return environment;
    }

    /** What to do if restic could not open the repository. */
    String advice() throws IOException {
        String errors = Files.exists(sshLog()) ? Files.readString(sshLog()).strip() : "";
        if (errors.contains("Host key verification failed")) {
            return "The storage server's host key has changed. If you expect that, delete .paysaga/backup-ssh/known_hosts";
        }
        if (errors.contains("Permission denied (")) {
            return "Add this line to the user's .ssh/authorized_keys on the storage server:\n"
                    + Files.readString(publicKey()).strip() + "\nThen repeat this command";
        }
        return "Check the address and the keys in .paysaga/backup.env" + (errors.isEmpty() ? "" : ". " + errors);
    }

    /** Restic can exit before it has passed on SSH's last message. */
    private Path sshLog() {
        return ssh.resolve("log");
    }

    private boolean isSftp() {
        return location().startsWith("sftp:");
    }

    private String key() {
        return ssh.resolve("key").toString();
    }

    private Path publicKey() {
        return Path.of(key() + ".pub");
    }
}
