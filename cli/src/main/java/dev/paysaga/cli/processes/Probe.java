package dev.paysaga.cli.processes;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;

/** Checks ports, by default of this machine. */
public final class Probe {

    /** An answer takes milliseconds, but can take seconds while many processes start. */
    private static final int MILLIS = 10_000;

    private Probe() {}

    public static boolean listens(int port) {
        return listens("127.0.0.1", port);
    }

    public static boolean listens(String host, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    public static boolean isFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** A GET without credentials. Unlike {@code HttpClient}, it starts no threads and loads no trust store for plain HTTP. */
    public static HttpURLConnection get(String url) throws IOException {
        var connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
        connection.setConnectTimeout(MILLIS);
        connection.setReadTimeout(MILLIS);
        return connection;
    }

    /** Whether a GET is answered with 200. */
    public static boolean healthy(int port, String path) {
        return healthy("127.0.0.1", port, path);
    }

    public static boolean healthy(String host, int port, String path) {
        try {
            HttpURLConnection connection = get("http://" + host + ":" + port + path);
            int status = connection.getResponseCode();
            connection.disconnect();
            return status == HttpURLConnection.HTTP_OK;
        } catch (IOException e) {
            return false;
        }
    }
}
