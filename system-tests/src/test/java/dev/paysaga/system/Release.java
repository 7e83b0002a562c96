package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An earlier release. It is built from git history, unless {@code -Dpaysaga.releases} names a folder that has a built checkout of its version. */
record Release(String version, String commit) {

    /** Oldest first. */
    static List<Release> all() {
        return List.of(
                new Release("0.1.0", "6f789add5e8abbc654ced4ea4b7427c1e346ceef"),
                new Release("0.2.0", "11f8022af048d2f99e837726ec6cb738f5beedc1"),
                new Release("0.3.0", "60739de45511a2c3d31a6edd67c08c4b3bbccd75"),
                new Release("0.4.0", "26f92f2c1d7e59abc78a50bacc773b9284d558ec"),
                new Release("0.5.0", "3c62ea11197d4fb2c610e81ed9a555a47d37d4f2"),
                new Release("0.6.0", "e4a895d4dee6fa7b0bb3900097ebf551d7ddae51"),
                new Release("0.7.0", "a362b85a05e72579c03508336e63d0a20522c028"),
                new Release("0.8.0", "74e498667d8e1dfad447a42fac0c753113ffc19a"));
    }

    static Release last() {
        return all().getLast();
    }

    static Release of(String version) {
        return all().stream()
                .filter(release -> release.version().equals(version))
                .findFirst()
                .orElseThrow();
    }

    /** The release's sources and programs. */
    Path checkout() throws IOException {
        String prebuilt = System.getProperty("paysaga.releases");
        if (prebuilt != null
                && Files.isDirectory(Repository.ROOT.resolve(prebuilt).resolve(version))) {
            return Repository.ROOT.resolve(prebuilt).resolve(version);
        }
        Path checkout = sources();
        // The script builds only once, because the extracted files have the time of the commit.
        run(checkout.resolve("paysaga").toString(), "--help");
        return checkout;
    }

    /** The release's sources, not built. */
    Path sources() throws IOException {
        return extractTo(Path.of("target/releases", version).toAbsolutePath());
    }

    /** A copy of the sources that a test can change. */
    Path extractTo(Path folder) throws IOException {
        Files.createDirectories(folder);
        String archive = folder + ".tar";
        run("git", "archive", "--output", archive, commit);
        run("tar", "-xf", archive, "-C", folder.toString());
        return folder;
    }

    private void run(String program, String... arguments) {
        CommandLine.Result result = new CommandLine("releases")
                .with("PAYSAGA_BUILT", "")
                .with("JAVA_HOME", System.getProperty("java.home"))
                .program(program, arguments);
        assertThat(result.code())
                .as("Building %s, which needs the full git history: %s", this, result.output())
                .isZero();
    }
}
