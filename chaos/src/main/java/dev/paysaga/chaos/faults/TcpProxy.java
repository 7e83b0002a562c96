package dev.paysaga.chaos.faults;

import dev.paysaga.cli.processes.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A TCP proxy that can delay or stop all data, in both directions. Data that was sent while it was stopped arrives afterwards, as TCP
 * delivers it after a network failure.
 */
final class TcpProxy implements AutoCloseable {

    private static final int CHUNK = 16 * 1024;

    /**
     * The bytes that one direction of a connection can buffer; then the sender must wait, as with a full TCP window. Counted in bytes, because
     * a relay sends thousands of small chunks, and hundreds of connections can have large ones.
     */
    static final int WINDOW = 1024 * 1024;

    private static final int CONNECT_MILLIS = 5_000;

    private final int target;
    private final ServerSocket server;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final AtomicInteger busy = new AtomicInteger();
    private boolean cut;
    private volatile long delayNanos;

    /** @param target the port on this machine that it connects to */
    TcpProxy(int target) {
        this.target = target;
        try {
            server = new ServerSocket();
            server.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 200);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().name("proxy").start(this::accept);
    }

    /** The port of the proxy. */
    int port() {
        return server.getLocalPort();
    }

    /** Delays all data from now on, in each direction; zero for no delay. */
    void slow(Duration delay) {
        delayNanos = delay.toNanos();
    }

    /** Stops all data from now on, without closing connections. */
    void cut() {
        set(true);
    }

    /** Sends the buffered data, and lets new data pass. */
    void mend() {
        set(false);
    }

    /** Resets all connections, so that their buffered data never arrives. */
    void discard() {
        sockets.forEach(this::reset);
    }

    private void set(boolean cut) {
        lock.lock();
        try {
            this.cut = cut;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                Thread.ofVirtual().name("proxy").start(() -> connect(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void connect(Socket client) {
        sockets.add(client);
        var remote = new Socket();
        sockets.add(remote);
        try {
            awaitMended();
            remote.connect(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), target), CONNECT_MILLIS);
            client.setTcpNoDelay(true);
            remote.setTcpNoDelay(true);
            var open = new AtomicInteger(2);
            carry(client, remote, open);
            carry(remote, client, open);
        } catch (IOException | InterruptedException refused) {
            // The target does not listen, so the client gets a reset, too.
            reset(remote);
            reset(client);
        }
    }

    private record Chunk(byte[] bytes, long due) {}

    /**
     * Copies one direction of a connection. An empty chunk marks its end; the other direction can continue.
     *
     * @param open the number of open directions
     */
    private void carry(Socket from, Socket to, AtomicInteger open) {
        BlockingQueue<Chunk> queue = new LinkedBlockingQueue<>();
        var window = new Semaphore(WINDOW);
        Thread sender = start(() -> {
            try {
                send(queue, to.getOutputStream(), window);
                to.shutdownOutput();
                if (open.decrementAndGet() == 0) {
                    close(from);
                    close(to);
                }
            } catch (IOException | InterruptedException gone) {
                breakOff(to, from);
                // Wakes a receiver that waits for space; it then finds its socket closed.
                window.release(CHUNK);
            }
        });
        start(() -> {
            try {
                receive(from.getInputStream(), queue, window);
            } catch (IOException | InterruptedException gone) {
                breakOff(from, to);
                // No more data will arrive for the sender.
                sender.interrupt();
            }
        });
    }

    private Thread start(Runnable work) {
        return Thread.ofVirtual().name("proxy").start(() -> {
            busy.incrementAndGet();
            try {
                work.run();
            } finally {
                busy.decrementAndGet();
            }
        });
    }

    /** The number of running threads: two for each direction of an open connection. */
    int busy() {
        return busy.get();
    }

    private void receive(InputStream in, BlockingQueue<Chunk> queue, Semaphore window)
            throws IOException, InterruptedException {
        byte[] buffer = new byte[CHUNK];
        for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
            window.acquire(length);
            queue.put(new Chunk(Arrays.copyOf(buffer, length), System.nanoTime() + delayNanos));
        }
        queue.put(new Chunk(new byte[0], System.nanoTime() + delayNanos));
    }

    private void send(BlockingQueue<Chunk> queue, OutputStream out, Semaphore window)
            throws IOException, InterruptedException {
        for (Chunk chunk = queue.take(); chunk.bytes().length > 0; chunk = queue.take()) {
            Await.nanoTime(chunk.due());
            awaitMended();
            out.write(chunk.bytes());
            window.release(chunk.bytes().length);
        }
        awaitMended();
    }

    private void awaitMended() throws InterruptedException {
        lock.lock();
        try {
            while (cut) {
                changed.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Resets both ends after one was lost; the other end as soon as data can pass. */
    private void breakOff(Socket gone, Socket other) {
        reset(gone);
        try {
            awaitMended();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        reset(other);
    }

    private void reset(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
        } catch (IOException e) {
            // closed already
        }
        close(socket);
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // closed already
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        mend();
        discard();
    }
}
