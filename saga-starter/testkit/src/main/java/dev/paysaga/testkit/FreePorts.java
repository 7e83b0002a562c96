package dev.paysaga.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reserves ports until this JVM ends. A server binds its port seconds after the choice, and releases it while it is stopped. So the
 * ports are below the range that systems assign, and the test JVMs of one user lock one byte per port in a shared file.
 */
final class FreePorts {

    private static final Path RESERVATIONS =
            Path.of(System.getProperty("java.io.tmpdir"), "paysaga-ports-" + System.getProperty("user.name"));

    private static final int LOWEST = 10_000;
    private static final int HIGHEST = 20_000;

    private static final FileChannel FILE = open();

    /** Strong references, because the JVM forgets a lock that has been garbage-collected. */
    private static final List<FileLock> HELD = new ArrayList<>();

    private FreePorts() {}

    /** Two different free ports. */
    static int[] two() {
        int first = reserveFrom(ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST));
        return new int[] {first, reserveFrom(first + 1)};
    }

    /** Reserves the first port from this one on that is neither reserved nor in use. */
    static synchronized int reserveFrom(int port) {
        return reserve(port) && isFree(port) ? port : reserveFrom(port + 1);
    }

    private static boolean reserve(int port) {
        try {
            FileLock lock = FILE.tryLock(port, 1, false);
            return lock != null && HELD.add(lock);
        } catch (OverlappingFileLockException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static FileChannel open() {
        try {
            return FileChannel.open(RESERVATIONS, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
