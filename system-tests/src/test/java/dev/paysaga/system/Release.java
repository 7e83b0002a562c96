package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** An earlier release. It is built from git history, unless {@code -Dpaysaga.releases} names a folder with a built checkout per version. */
public record Release(String version, String commit) {

    private static final String PREBUILT = "paysaga.releases";

    /** Oldest first. */
    public static List<Release> all() {
        return List.of(
                new Release("0.1.0", "6f789add5e8abbc654ced4ea4b7427c1e346ceef"),
                new Release("0.2.0", "11f8022af048d2f99e837726ec6cb738f5beedc1"),
                new Release("0.3.0", "60739de45511a2c3d31a6edd67c08c4b3bbccd75"),
                new Release("0.4.0", "26f92f2c1d7e59abc78a50bacc773b9284d558ec"),
                new Release("0.5.0", "3c62ea11197d4fb2c610e81ed9a555a47d37d4f2"),
                new Release("0.6.0", "e4a895d4dee6fa7b0bb3900097ebf551d7ddae51"),
                new Release("0.7.0", "a362b85a05e72579c03508336e63d0a20522c028"));
    }

    static Release of(String version) {
        return all().stream()
                .filter(release -> release.version().equals(version))
                .findFirst()
                .orElseThrow();
    }

    /** The release's sources and programs. */
    Path checkout() throws IOException {
        if (System.getProperty(PREBUILT) != null) {
            return prebuilt();
        }
        Path checkout = sources();
        // The script builds only once, because the extracted files have the time of the commit.
        run(checkout.resolve("paysaga").toString(), "--help");
        return checkout;
    }

    /** The release's sources, with the jars of those of the modules that it has. */
    public Path checkout(List<String> modules) throws IOException {
        if (System.getProperty(PREBUILT) != null) {
            return prebuilt();
        }
        Path checkout = sources();
        run(
                "mvn",
                "--batch-mode",
                "--quiet",
                "--file=" + checkout,
                "-Dmaven.repo.local=" + System.getProperty("maven.repo.local"),
                "-Dquick",
                "-Dspring-boot.repackage.skip",
                "--projects="
                        + modules.stream()
                                .filter(module -> Files.isDirectory(checkout.resolve(module)))
                                .collect(Collectors.joining(",")),
                "--also-make",
                "package");
        return checkout;
    }

    private Path prebuilt() {
        return Repository.ROOT.resolve(System.getProperty(PREBUILT)).resolve(version);
    }

    /** The release's sources, not built. */
    Path sources() throws IOException {
        Path checkout =
                Files.createDirectories(Path.of("target/releases", version)).toAbsolutePath();
        String archive = checkout + ".tar";
        run("git", "archive", "--output", archive, commit);
        run("tar", "-xf", archive, "-C", checkout.toString());
        return checkout;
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
