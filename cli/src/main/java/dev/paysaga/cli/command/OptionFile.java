package dev.paysaga.cli.command;

import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.statements.StatementException;
import dev.paysaga.statements.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A small text file that an option names. */
public final class OptionFile {

    private static final int MAX_BYTES = 1024 * 1024;

    private OptionFile() {}

    /** Reads UTF-8, or UTF-16 with a byte order mark, which PowerShell writes. */
    public static String read(String option, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new StackFailure("Cannot read " + option + ": " + file + " is larger than 1 MB.");
            }
            return TextFile.decode(content, null);
        } catch (StatementException e) {
            throw new StackFailure("Cannot read " + option + ": " + e.detail() + ". Save " + file + " as UTF-8.", e);
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + option + ": " + e, e);
        }
    }
}
