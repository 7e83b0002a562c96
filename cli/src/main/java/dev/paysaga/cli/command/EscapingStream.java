package dev.paysaga.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paysaga.wire.internal.ControlCharacters;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import org.apache.commons.io.output.WriterOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Prints UTF-8 in which the characters that control a terminal or the direction of text are escaped as in JSON. Tabs and line ends stay.
 * JSON keeps its meaning, because it has such characters only within strings.
 */
final class EscapingStream extends PrintStream {

    private final PrintStream target;

    EscapingStream(PrintStream target) {
        super(decoding(new Escaper(new OutputStreamWriter(target, UTF_8))), true, UTF_8);
        this.target = target;
    }

    private static OutputStream decoding(Writer text) {
        try {
            return WriterOutputStream.builder()
                    .setWriter(text)
                    .setCharset(UTF_8)
                    .get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** In one write. Docker relays standard error separately, and could put a note between a new key and its line's end. */
    @Override
    public void println(@Nullable String line) {
        print(line + System.lineSeparator());
    }

    @Override
    public boolean checkError() {
        return super.checkError() || target.checkError();
    }

    private static final class Escaper extends Writer {

        private final Writer out;

        /** A carriage return is held back: unless a line feed follows, it overwrites the line. */
        private boolean afterReturn;

        Escaper(Writer out) {
            this.out = out;
        }

        @Override
        public void write(char[] text, int offset, int length) throws IOException {
            var safe = new StringBuilder(length);
            for (int i = offset; i < offset + length; i++) {
                char c = text[i];
                if (afterReturn) {
                    safe.append(c == '\n' ? "\r" : ControlCharacters.escape('\r'));
                }
                afterReturn = c == '\r';
                if (c == '\n' || !ControlCharacters.includes(c)) {
                    safe.append(c);
                } else if (!afterReturn) {
                    safe.append(ControlCharacters.escape(c));
                }
            }
            out.append(safe);
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }
}
