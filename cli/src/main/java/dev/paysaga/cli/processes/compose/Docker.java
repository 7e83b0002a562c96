package dev.paysaga.cli.processes.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.cli.processes.Program;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.zeroturnaround.exec.ProcessExecutor;

/** Runs the {@code docker} command and reads its output. */
final class Docker {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Starting or stopping a container can take minutes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private Docker() {}

    /** @throws StackFailure if the command fails or does not end in time */
    static String output(List<String> command) {
        return Program.run(new ProcessExecutor(command), TIMEOUT).orFail(String.join(" ", command) + " failed");
    }

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new StackFailure("The output of docker is no JSON: " + json, e);
        }
    }

    /** The memory of all containers in bytes, by the first twelve digits of their ids. */
    static Map<String, Long> memory() {
        var memory = new HashMap<String, Long>();
        for (String line : output(List.of("docker", "stats", "--no-stream", "--format", "json"))
                .split("\n")) {
            if (!line.isBlank()) {
                JsonNode json = parse(line);
                memory.put(
                        json.path("ID").asText().substring(0, 12),
                        bytes(json.path("MemUsage").asText()));
            }
        }
        return memory;
    }

    /** The first amount in a text such as {@code 212.4MiB / 512MiB}, in bytes. */
    private static long bytes(String usage) {
        String amount = usage.replaceFirst("\\s*/.*", "");
        double number = Double.parseDouble(amount.replaceAll("[A-Za-z]", ""));
        return (long) (number
                * switch (amount.replaceAll("[0-9.]", "")) {
                    case "KiB" -> 1L << 10;
                    case "MiB" -> 1L << 20;
                    case "GiB" -> 1L << 30;
                    default -> 1;
                });
    }
}
