package dev.paysaga.cli.command;

import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A small text file that an option names. */
public final class OptionFile {

    private OptionFile() {}

    /** Reads UTF-8, or UTF-16 with a byte order mark, which PowerShell writes. */
    public static String read(String option, Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            boolean utf16 = bytes.length > 0 && (bytes[0] & 0xFF) >= 0xFE;
            return new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + option + ": " + e, e);
        }
    }
}
