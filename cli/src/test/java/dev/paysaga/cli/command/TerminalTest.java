package dev.paysaga.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.paysaga.cli.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.zeroturnaround.exec.ProcessExecutor;

class TerminalTest {

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new EscapingStream(new PrintStream(printed, false, UTF_8));

    @ParameterizedTest
    @CsvSource({
        "61 1B 5B 32 4A,          'a\\u001B[2J'",
        "00 07 08 7F,             '\\u0000\\u0007\\u0008\\u007F'",
        "C2 9B,                   '\\u009B'",
        "9B 61,                   '?a'",
        "E2 80 AE E2 81 A6 D8 9C, '\\u202E\\u2066\\u061C'",
        "61 0D 62 0D 0D 0A 09 63, 'a\\u000Db\\u000D\r\n\tc'",
        "C3 B6 E2 80 8D F0 9F 98 80, '\u00F6\u200D\uD83D\uDE00'"
    })
    void control_characters_are_escaped_also_if_the_bytes_arrive_one_by_one(String hex, String text) {
        for (String one : hex.split(" ")) {
            out.write(Integer.parseInt(one, 16));
            out.flush();
        }

        assertThat(printed.toString(UTF_8)).isEqualTo(text);
    }

    @Test
    void json_keeps_its_meaning() throws IOException {
        var json = new ObjectMapper();
        var text = new StringBuilder();
        IntStream.range(0, 0x3000).forEach(c -> text.append((char) c).append('\\'));
        var value = json.valueToTree(Map.of(text.toString(), text.toString()));

        out.println(json.writeValueAsString(value));

        assertThat(printed.toString(UTF_8).strip()).doesNotContainPattern("[\\p{Cc}\\u202A-\\u202E]");
        assertThat(json.readTree(printed.toByteArray())).isEqualTo(value);
    }

    @Test
    void a_line_and_its_end_are_one_write() {
        var writes = new ArrayList<String>();
        var target = new PrintStream(OutputStream.nullOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                writes.add(new String(bytes, offset, length, UTF_8));
            }
        };

        new EscapingStream(target).println("psk_1");

        assertThat(writes).containsExactly("psk_1" + System.lineSeparator());
    }

    @Test
    void a_closed_pipe_is_an_error() throws IOException {
        OutputStream pipe = OutputStream.nullOutputStream();
        pipe.close();
        var closed = new EscapingStream(new PrintStream(pipe, false, UTF_8));

        closed.println("a");

        assertThat(closed.checkError()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "200, journal --by posting, '\"detail\":\"a\u202Eb\u009B\"'",
        "409, journal --by posting, 'paysaga: a\\u202Eb\\u009B'",
        "200, proof --json,         '\"a\\u202Eb\\u009B\"'",
    })
    void only_an_export_into_a_pipe_is_unchanged(int status, String command, String output) throws Exception {
        HttpServer account = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        account.createContext("/", request -> {
            request.sendResponseHeaders(status, 0);
            request.getResponseBody().write("{\"detail\":\"a\u202Eb\u009B\"}".getBytes(UTF_8));
            request.close();
        });
        account.start();
        try {
            Stream<String> java = Stream.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Main.class.getName());
            String service = " --service account=http://127.0.0.1:"
                    + account.getAddress().getPort();

            assertThat(new ProcessExecutor(Stream.concat(java, Stream.of((command + service).split(" ")))
                                    .toList())
                            .environment(ServiceOptions.TOKEN_VARIABLE, "a.b.c")
                            .readOutput(true)
                            .execute()
                            .outputUTF8())
                    .contains(output);
        } finally {
            account.stop(0);
        }
    }
}
