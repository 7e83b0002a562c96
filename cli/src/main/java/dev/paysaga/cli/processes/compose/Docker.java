package dev.paysaga.cli.processes.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the {@code docker} command and reads its output. */
final class Docker {

    private static final ObjectMapper JSON = new ObjectMapper();

    private Docker() {}

    /** @throws StackFailure if the command fails or does not end in time */
    static String output(List<String> command) {
        Process process = start(command);
        try {
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(1, TimeUnit.MINUTES)) {
                process.destroy();
                throw new StackFailure(String.join(" ", command) + " did not end.");
            }
            if (process.exitValue() != 0) {
                throw new StackFailure(String.join(" ", command) + " failed: " + text.strip());
            }
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StackFailure("Interrupted.", e);
        }
    }

    static Process start(List<String> command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            return process;
        } catch (IOException e) {
            throw new StackFailure("Cannot run docker: " + e.getMessage() + ". Is Docker installed?", e);
        }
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
