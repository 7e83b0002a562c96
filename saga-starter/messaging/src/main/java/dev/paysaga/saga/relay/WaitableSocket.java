package dev.paysaga.saga.relay;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A socket whose input can be awaited outside the PostgreSQL driver.
 *
 * <p>The driver has two ways to wait for the server, and both are unfit for a relay. Its blocking read holds a lock that status updates
 * to the server need. Its non-blocking read waits for 1 ms, and then creates an exception, each time that there is no input. Here
 * {@link #awaitInput} waits without the lock, and a non-blocking read returns at once.
 *
 * <p>Only one thread may read.
 */
final class WaitableSocket extends Socket {

    /** The driver sets this time-out to find out whether there is input, and for nothing else. */
    private static final int NON_BLOCKING_MILLIS = 1;

    private static final int BUFFER_BYTES = 65_536;

    private volatile int timeout;
    private @Nullable BufferedInput input;

    /** The driver and TLS each ask for the stream. They must get the same one, because it buffers. */
    @Override
    public synchronized InputStream getInputStream() throws IOException {
        return input();
    }

    @Override
    public synchronized void setSoTimeout(int millis) throws SocketException {
        timeout = millis;
        if (millis != NON_BLOCKING_MILLIS) {
            super.setSoTimeout(millis);
        }
    }

    @Override
    public synchronized int getSoTimeout() {
        return timeout;
    }

    /**
     * Waits until the server has sent something.
     *
     * @return whether it has
     * @throws IOException if the connection has ended; the driver's non-blocking read would not report that
     */
    boolean awaitInput(int millis) throws IOException {
        return input().await(millis);
    }

    private synchronized BufferedInput input() throws IOException {
        BufferedInput created = input;
        if (created == null) {
            created = new BufferedInput(super.getInputStream());
            input = created;
        }
        return created;
    }

    private void setActualTimeout(int millis) throws SocketException {
        super.setSoTimeout(millis);
    }

    /** Keeps what {@link #await} has read until the driver reads it. */
    private final class BufferedInput extends InputStream {

        private final InputStream in;
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private int next;
        private int end;

        BufferedInput(InputStream in) {
            this.in = in;
        }

        boolean await(int millis) throws IOException {
            if (next < end) {
                return true;
            }
            setActualTimeout(millis);
            try {
                int read = in.read(buffer);
                if (read < 0) {
                    throw new EOFException("the server has closed the connection");
                }
                next = 0;
                end = read;
                return true;
            } catch (SocketTimeoutException e) {
                return false;
            } finally {
                setActualTimeout(timeout);
            }
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (next < end) {
                int read = Math.min(length, end - next);
                System.arraycopy(buffer, next, target, offset, read);
                next += read;
                return read;
            }
            if (timeout == NON_BLOCKING_MILLIS && in.available() == 0) {
                throw new NoInput();
            }
            return in.read(target, offset, length);
        }

        @Override
        public int available() throws IOException {
            return next < end ? end - next : in.available();
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }

    /** Has no stack trace: it is thrown for each non-blocking read without input, and the driver drops it. */
    private static final class NoInput extends SocketTimeoutException {

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
