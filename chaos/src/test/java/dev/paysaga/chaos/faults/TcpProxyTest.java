package dev.paysaga.chaos.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server sends back the data that it receives. */
class TcpProxyTest {

    private static final int SHORT = 150;

    private ServerSocket server;
    private TcpProxy proxy;

    @BeforeEach
    void open() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        proxy = new TcpProxy(server.getLocalPort());
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try {
                    Socket socket = server.accept();
                    Thread.ofVirtual().start(() -> echo(socket));
                } catch (IOException closed) {
                    return;
                }
            }
        });
    }

    private static void echo(Socket socket) {
        try (socket) {
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException gone) {
            // the test is over
        }
    }

    @AfterEach
    void close() throws IOException {
        proxy.close();
        server.close();
    }

    @Test
    void data_passes_in_both_directions() throws IOException {
        try (Socket client = connect()) {
            client.getOutputStream().write("hello".getBytes(UTF_8));

            assertThat(client.getInputStream().readNBytes(5)).isEqualTo("hello".getBytes(UTF_8));
        }
    }

    @Test
    void the_end_of_one_direction_is_passed_on() throws IOException {
        try (Socket client = connect()) {
            client.getOutputStream().write(7);
            client.shutdownOutput();

            assertThat(client.getInputStream().readAllBytes()).containsExactly(7);
        }
    }

    @Test
    void a_delay_applies_to_both_directions() throws IOException {
        proxy.slow(Duration.ofMillis(100));
        try (Socket client = connect()) {
            long begin = System.nanoTime();
            client.getOutputStream().write(1);
            client.getInputStream().read();

            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
        }
    }

    @Test
    void data_sent_during_a_cut_arrives_afterwards() throws IOException {
        try (Socket client = connect()) {
            client.getOutputStream().write(1);
            assertThat(client.getInputStream().read()).isEqualTo(1);

            proxy.cut();
            client.getOutputStream().write(2);
            client.setSoTimeout(SHORT);
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            proxy.mend();

            client.setSoTimeout(0);
            assertThat(client.getInputStream().read()).isEqualTo(2);
        }
    }

    @Test
    void a_client_is_disconnected_if_the_server_does_not_listen() throws IOException {
        // It only holds the port. A server that has just closed can still accept, and then its port is free for others.
        try (var silent = new Socket()) {
            silent.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0));
            try (var other = new TcpProxy(silent.getLocalPort());
                    var client = new Socket(InetAddress.getByName("127.0.0.1"), other.port())) {
                client.setSoTimeout(60_000);
                assertThatThrownBy(() -> {
                            if (client.getInputStream().read() < 0) {
                                throw new IOException("closed");
                            }
                        })
                        .isInstanceOf(IOException.class)
                        .isNotInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    @Test
    void more_data_than_the_buffer_holds_arrives_after_a_cut() throws IOException {
        byte[] data = new byte[3 * TcpProxy.WINDOW];
        new Random(1).nextBytes(data);
        try (Socket client = connect()) {
            client.getOutputStream().write(1);
            client.getInputStream().read();
            proxy.cut();
            Thread.ofVirtual().start(() -> write(client, data));
            client.setSoTimeout(SHORT);
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            proxy.mend();

            client.setSoTimeout(0);
            assertThat(client.getInputStream().readNBytes(data.length)).isEqualTo(data);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3 * TcpProxy.WINDOW})
    void no_thread_is_left_after_the_client_has_reset_the_connection(int length) throws IOException {
        Socket client = connect();
        client.getOutputStream().write(1);
        client.getInputStream().read();
        assertThat(proxy.busy()).isEqualTo(4);

        proxy.cut();
        Thread.ofVirtual().start(() -> write(client, new byte[length]));
        client.setSoTimeout(SHORT);
        assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        client.setSoLinger(true, 0);
        client.close();
        proxy.mend();

        await().untilAsserted(() -> assertThat(proxy.busy()).isZero());
    }

    @Test
    void no_thread_is_left_after_the_server_has_reset_the_connection() throws IOException {
        server.close();
        try (var silent = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
                var other = new TcpProxy(silent.getLocalPort());
                var client = new Socket(InetAddress.getByName("127.0.0.1"), other.port())) {
            Socket end = silent.accept();
            Thread.ofVirtual().start(() -> write(client, new byte[8 * TcpProxy.WINDOW]));
            end.getInputStream().read();
            end.setSoLinger(true, 0);
            end.close();

            await().untilAsserted(() -> assertThat(other.busy()).isZero());
        }
    }

    private static void write(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException gone) {
            // the test has ended it
        }
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getByName("127.0.0.1"), proxy.port());
    }
}
