package dev.paysaga.cli.processes;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Programs of the operating system that may or may not be installed. */
public final class Programs {

    private Programs() {}

    /** Whether a program of this name is on the PATH. */
    public static boolean exists(String program) {
        String path = System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
        return Stream.of(path.split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /** The prefix that gives a command its own session, so that Ctrl-C and the end of the terminal do not stop it. */
    public static List<String> newSession() {
        if (exists("setsid")) {
            return List.of("setsid");
        }
        if (exists("perl")) {
            return List.of("perl", "-e", "use POSIX; POSIX::setsid(); exec @ARGV or die $!");
        }
        return List.of("nohup");
    }
}
