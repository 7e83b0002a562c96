package dev.paysaga.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** One line of JSON per commit. A written line survives a kill in the page cache; power failures are not covered. */
final class Journal implements AutoCloseable {
    private final Path path;
    private final RandomAccessFile file;

    Journal(Path path) throws IOException {
        this.path = path;
        Files.createDirectories(requireNonNull(path.toAbsolutePath().getParent()));
        this.file = new RandomAccessFile(path.toFile(), "rw");
        dropUnfinishedLine();
    }

    /** A kill during a write leaves part of a line, whose request got no response. */
    private void dropUnfinishedLine() throws IOException {
        long end = file.length();
        for (; end > 0; end--) {
            file.seek(end - 1);
            if (file.read() == '\n') {
                break;
            }
        }
        file.setLength(end);
        file.seek(end);
    }

    void replay(Consumer<Account.Commit> to) throws IOException {
        int number = 1;
        try (BufferedReader lines = Files.newBufferedReader(path)) {
            for (String line; (line = lines.readLine()) != null; number++) {
                to.accept(Json.MAPPER.readValue(line, Account.Commit.class));
            }
        } catch (JsonProcessingException e) {
            throw new IOException(
                    "Line " + number + " of " + path + " is damaged. Delete the file to start with an empty sandbox.",
                    e);
        }
    }

    synchronized void append(Account.Commit commit) {
        try {
            dropUnfinishedLine();
            file.write((Json.write(commit) + "\n").getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
