package dev.paysaga.account.settlement.imports;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The temporary files of one upload, which the readers need because they read the content more than once. Only their owner can read them. */
final class Spool implements Closeable {

    static final int BLOCK_BYTES = 64 * 1024;

    private final ImportPermits space;
    private final List<Path> files = new ArrayList<>();
    private int bytes;

    /** @param space in bytes, shared by all uploads */
    Spool(ImportPermits space) {
        this.space = space;
    }

    Path store(InputStream content) throws IOException {
        files.add(Files.createTempFile("statement", null));
        try (OutputStream out = Files.newOutputStream(files.getLast())) {
            byte[] block = new byte[BLOCK_BYTES];
            for (int length; (length = Upload.receive(() -> content.read(block))) >= 0; ) {
                space.acquire(length);
                bytes += length;
                out.write(block, 0, length);
            }
        }
        return files.getLast();
    }

    @Override
    public void close() throws IOException {
        try {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        } finally {
            space.release(bytes);
        }
    }
}
