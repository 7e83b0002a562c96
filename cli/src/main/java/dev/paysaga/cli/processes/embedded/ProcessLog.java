package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The log file of one process. */
record ProcessLog(Layout layout, String name) {
    void print(boolean follow, PrintStream to) {
        Path log = layout.log(name);
        if (!Files.exists(log)) {
            throw new StackFailure(name + " has no log yet: it was never started.");
        }
        try (var file = new RandomAccessFile(log.toFile(), "r")) {
            byte[] buffer = new byte[65_536];
            while (true) {
                int count = file.read(buffer);
                if (count > 0) {
                    to.write(buffer, 0, count);
                    to.flush();
                } else if (follow && !to.checkError()) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
                } else {
                    return;
                }
            }
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + log + ": " + e.getMessage(), e);
        }
    }
}
