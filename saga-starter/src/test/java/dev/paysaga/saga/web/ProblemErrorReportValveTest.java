package dev.paysaga.saga.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.core.StandardHost;
import org.apache.catalina.startup.Tomcat;
import org.apache.coyote.http11.Http11NioProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProblemErrorReportValveTest {

    /** Tomcat asks once before it reads the request line, and once after. */
    public static final class PausedAfterFirstCheck extends Http11NioProtocol {
        private final AtomicBoolean paused = new AtomicBoolean();

        @Override
        public boolean isPaused() {
            return paused.getAndSet(true);
        }
    }

    @Test
    void a_request_that_meets_the_start_of_a_shutdown_can_be_retried(@TempDir Path folder) throws Exception {
        var protocol = new PausedAfterFirstCheck();
        protocol.setAddress(InetAddress.getLoopbackAddress());
        protocol.setPort(0);
        var tomcat = new Tomcat();
        tomcat.setBaseDir(folder.toString());
        tomcat.setConnector(new Connector(protocol));
        ((StandardHost) tomcat.getHost()).setErrorReportValveClass(ProblemErrorReportValve.class.getName());
        tomcat.addContext("", null);
        tomcat.start();
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), protocol.getLocalPort())) {
            socket.getOutputStream()
                    .write("POST /v1/orders HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".getBytes(UTF_8));

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 503")
                    .contains("Retry-After: 1", "problem:unavailable", "\"status\":503");
        } finally {
            tomcat.stop();
            tomcat.destroy();
        }
    }
}
