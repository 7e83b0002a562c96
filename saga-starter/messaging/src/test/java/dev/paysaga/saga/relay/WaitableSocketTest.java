package dev.paysaga.saga.relay;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class WaitableSocketTest {

    /** With this time-out the PostgreSQL driver checks whether there is input. */
    private static final int NON_BLOCKING = 1;

    private final WaitableSocket socket = new WaitableSocket();
    private ServerSocket listener;
    private Socket server;

    @BeforeEach
    void connect() throws IOException {
        listener = new ServerSocket();
        listener.bind(new InetSocketAddress("127.0.0.1", 0));
        socket.connect(listener.getLocalSocketAddress());
        server = listener.accept();
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
        server.close();
        listener.close();
    }

    @Test
    void input_that_was_awaited_is_read_afterwards() throws Exception {
        send("hello");

        assertThat(socket.awaitInput(60_000)).isTrue();
        assertThat(socket.awaitInput(60_000)).as("while there is unread input").isTrue();
        assertThat(read(3)).isEqualTo("hel");
        assertThat(read(2)).isEqualTo("lo");
        assertThat(socket.awaitInput(10)).isFalse();
    }

    @Test
    void a_non_blocking_read_without_input_times_out_and_a_later_one_gets_it() throws Exception {
        socket.setSoTimeout(NON_BLOCKING);
        InputStream in = socket.getInputStream();
        assertThatThrownBy(in::read).isInstanceOf(SocketTimeoutException.class);

        send("x");
        assertThat(socket.awaitInput(60_000)).isTrue();

        assertThat(socket.getSoTimeout()).isEqualTo(NON_BLOCKING);
        assertThat(in.read()).isEqualTo('x');
    }

    @Test
    void the_end_of_the_connection_is_reported() throws Exception {
        server.close();

        assertThatThrownBy(() -> socket.awaitInput(60_000)).isInstanceOf(EOFException.class);
    }

    private void send(String text) throws IOException {
        server.getOutputStream().write(text.getBytes(US_ASCII));
    }

    private String read(int bytes) throws IOException {
        return new String(socket.getInputStream().readNBytes(bytes), US_ASCII);
    }
}
