package dev.paysaga.statements;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paysaga.statements.StatementException.Reason;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.XmlStreamReader;
import org.jspecify.annotations.Nullable;

/** Text in the charset of its byte order mark or XML declaration, in the stated charset, or else in UTF-8. */
public final class TextFile {

    interface Bytes {
        InputStream open() throws IOException;
    }

    private static final int HEAD_BYTES = 16 * 1024;
    private static final Pattern UNMARKED_UTF_16 = Pattern.compile("\\x00?([^\\x00]\\x00){3}");

    /** Marks invalid bytes. Unlike U+FFFD, half of a surrogate pair occurs in no valid text. */
    private static final char INVALID = '\uDC00';

    /** XmlStreamReader's result for text without a declared encoding. No declaration that it can read names this one. */
    private static final Charset NONE = Charset.forName("x-UTF-16LE-BOM");

    private final Bytes bytes;
    private final Charset charset;
    private final boolean marked;
    private final String head;

    TextFile(Bytes bytes, @Nullable Charset stated) throws IOException {
        this.bytes = bytes;
        byte[] first;
        Charset own;
        try (BOMInputStream in = withoutMark()) {
            first = in.readNBytes(HEAD_BYTES);
            own = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : declared(first);
        }
        // Some banks declare UTF-8 and write another charset, so the stated one can correct that.
        marked = own != null && !(own.equals(UTF_8) && stated != null && invalidLine(UTF_8) > 0);
        charset = own != null && marked ? own : stated == null ? UTF_8 : stated;
        head = new String(first, charset);
        if (UNMARKED_UTF_16.matcher(head).lookingAt()) {
            throw wrongCharset(1, "the text looks like UTF-16 without a byte order mark (UTF-16LE or UTF-16BE)");
        }
    }

    /** @throws StatementException if the content is not text in its charset */
    public static String decode(byte[] content, @Nullable Charset stated) {
        try {
            var file = new TextFile(() -> new ByteArrayInputStream(content), stated);
            file.verify();
            return IOUtils.toString(file.open());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable Charset declared(byte[] first) {
        String raw = new String(first, ISO_8859_1);
        byte[] start = raw.stripLeading().getBytes(ISO_8859_1);
        try (var xml =
                XmlStreamReader.builder().setByteArray(start).setCharset(NONE).get()) {
            Charset named = Charset.forName(xml.getEncoding());
            if (named.equals(NONE)
                    || (UNMARKED_UTF_16.matcher(raw).lookingAt()
                            && !named.name().startsWith("UTF-16"))) {
                return null;
            }
            // Real UTF-16 is reported with its byte order. Without one, the declaration was readable as single bytes.
            return named.equals(UTF_16) ? UTF_8 : named;
        } catch (IOException | IllegalArgumentException e) {
            throw StatementException.malformed(
                    "line 1", "the XML declaration is incomplete or names an unknown encoding");
        }
    }

    /** Refuses invalid bytes, and UTF-8 that a stated charset would garble. */
    void verify() throws IOException {
        int line = invalidLine(charset);
        if (line > 0) {
            throw wrongCharset(line, "the text is not " + charset);
        }
        if (!marked && !charset.name().startsWith("UTF-") && invalidLine(UTF_8) == 0) {
            line = firstLine(UTF_8, character -> character > 0x7F);
            if (line > 0) {
                throw wrongCharset(line, "the text is valid UTF-8, but the stated charset is " + charset);
            }
        }
    }

    /** The beginning of the text, which shows the format. */
    String head() {
        return head;
    }

    /** What is read from this is valid only if {@link #verify} passes. */
    BufferedReader open() throws IOException {
        return new BufferedReader(reader(charset));
    }

    private int invalidLine(Charset in) throws IOException {
        return firstLine(in, character -> character == INVALID);
    }

    /** @return 0 if no character matches */
    private int firstLine(Charset in, IntPredicate matches) throws IOException {
        try (Reader text = reader(in)) {
            char[] block = new char[8192];
            char previous = 0;
            int line = 1;
            for (int length = text.read(block); length >= 0; length = text.read(block)) {
                for (int i = 0; i < length; previous = block[i++]) {
                    if (block[i] == '\r' || (block[i] == '\n' && previous != '\r')) {
                        line++;
                    } else if (matches.test(block[i]) && !Character.isHighSurrogate(previous)) {
                        return line;
                    }
                }
            }
            return 0;
        }
    }

    private Reader reader(Charset in) throws IOException {
        return new InputStreamReader(
                withoutMark(),
                in.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(INVALID)));
    }

    private BOMInputStream withoutMark() throws IOException {
        return BOMInputStream.builder()
                .setInputStream(bytes.open())
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
    }

    private static StatementException wrongCharset(int line, String cause) {
        return new StatementException(Reason.WRONG_CHARSET, "line " + line, cause);
    }
}
