package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Databases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL server of a given major version, which the stack does not manage.
 *
 * @param programs a full installation's {@code bin} folder
 */
record SeparateServer(CommandLine paysaga, Path programs, Path data) {

    private static final String SETTINGS = """
            listen_addresses = '127.0.0.1'
            unix_socket_directories = ''
            wal_level = logical
            fsync = off
            jit = off
            """;

    /** Null unless the variable, such as {@code PAYSAGA_TEST_POSTGRES_17}, names the installation. */
    static @Nullable String installation(int version) {
        return System.getenv("PAYSAGA_TEST_POSTGRES_" + version);
    }

    /** With the stack's password for the administrator. */
    static SeparateServer create(CommandLine paysaga, int version, String name) throws IOException {
        var server = new SeparateServer(paysaga, Path.of(installation(version), "bin"), paysaga.data(name));
        Path password = Path.of(server.data + ".password");
        paysaga.stack().secrets().copy(Databases.ADMINISTRATOR, password);
        server.run(
                "initdb",
                "--pgdata=" + server.data,
                "--username=" + Databases.ADMINISTRATOR,
                "--pwfile=" + password,
                "--auth=scram-sha-256",
                "--encoding=UTF8",
                "--locale=C",
                "--data-checksums",
                "--no-sync");
        Files.writeString(server.data.resolve("postgresql.conf"), SETTINGS, StandardOpenOption.APPEND);
        return server;
    }

    void start(int port) {
        run("pg_ctl", "start", "--wait", "--pgdata=" + data, "--log=" + data + ".log", "--options=-p " + port);
    }

    void stop() {
        if (Files.exists(data.resolve("postmaster.pid"))) {
            run("pg_ctl", "stop", "--wait", "--mode=fast", "--pgdata=" + data);
        }
    }

    /** Both servers must be stopped. */
    void upgradeFrom(SeparateServer old, int freePort) throws IOException {
        Path sockets = Files.createTempDirectory("paysaga-");
        run(
                "pg_upgrade",
                "--username=" + Databases.ADMINISTRATOR,
                "--old-bindir=" + old.programs,
                "--old-datadir=" + old.data,
                "--new-datadir=" + data,
                "--old-port=" + freePort,
                "--new-port=" + freePort,
                "--socketdir=" + sockets,
                "--link",
                "--no-sync");
        Files.delete(sockets);
    }

    /** PostgreSQL refuses to run as root. In a user namespace, root is not root and still owns its files. */
    private void run(String program, String... arguments) {
        var command = new ArrayList<>(List.of("--chdir=" + data.getParent()));
        if ("root".equals(System.getProperty("user.name"))) {
            command.addAll(List.of("unshare", "-U"));
        }
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        CommandLine.Result result = paysaga.program("env", command.toArray(String[]::new));
        assertThat(result.code()).as(result.output()).isZero();
    }
}
