package dev.paysaga.statements;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paysaga.statements.StatementException.Reason;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.LineNumberReader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Objects;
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

    private final Bytes bytes;
    private final Charset stated;
    private final Charset charset;
    private final String head;

    TextFile(Bytes bytes, @Nullable Charset stated) throws IOException {
        this.bytes = bytes;
        this.stated = Objects.requireNonNullElse(stated, UTF_8);
        try (BOMInputStream in = withoutMark()) {
            byte[] first = in.readNBytes(HEAD_BYTES);
            Charset named = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : declaredOrStated(first);
            // Some banks declare UTF-8 and write another charset, so the stated one can correct that.
            charset = named.equals(UTF_8) && !named.equals(this.stated) && !isValid(UTF_8) ? this.stated : named;
            head = new String(first, charset);
        }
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

    private Charset declaredOrStated(byte[] first) {
        String start = new String(first, ISO_8859_1).stripLeading();
        try (var xml = XmlStreamReader.builder()
                .setByteArray(start.getBytes(ISO_8859_1))
                .setCharset(stated)
                .get()) {
            Charset named = Charset.forName(xml.getEncoding());
            // A declaration can be wrong about UTF-16 in both ways. If it is right, the result has a byte order.
            if (UNMARKED_UTF_16.matcher(start).lookingAt() && !named.name().matches("UTF-16[BL]E")) {
                return stated;
            }
            return named.equals(UTF_16) ? UTF_8 : named;
        } catch (IOException | IllegalArgumentException e) {
            throw StatementException.malformed(
                    "line 1", "the XML declaration is incomplete or names an unknown encoding");
        }
    }

    /** Refuses invalid bytes, and valid ones that the charset would garble. */
    void verify() throws IOException {
        if (!isValid(charset)) {
            throw wrongCharset(invalidLine(charset), "the text is not " + charset);
        }
        if (charset.equals(stated)
                && !stated.name().startsWith("UTF-")
                && !isValid(US_ASCII)
                && isValid(UTF_8)
                && showsUtf8()) {
            throw wrongCharset(invalidLine(US_ASCII), "the text is valid UTF-8, but the stated charset is " + stated);
        }
    }

    /** The beginning of the text, which shows the format. */
    String head() {
        return head;
    }

    /** What is read from this is valid only if {@link #verify} passes. */
    BufferedReader open() throws IOException {
        return new BufferedReader(new InputStreamReader(withoutMark(), charset));
    }

    boolean endsWith(String end) throws IOException {
        try (BufferedReader whole = open();
                BufferedReader text = open()) {
            text.skip(Math.max(0, IOUtils.consume(whole) - end.length()));
            return IOUtils.toString(text).equals(end);
        }
    }

    private boolean isValid(Charset in) throws IOException {
        try (var text = new InputStreamReader(withoutMark(), in.newDecoder())) {
            IOUtils.consume(text);
            return true;
        } catch (CharacterCodingException invalid) {
            return false;
        }
    }

    /**
     * Whether valid UTF-8 has a character that only UTF-8 explains. Two capitals of a code page can be valid by chance, as in the Polish
     * SPÓŁKA. They then give a character of another script right after a Latin capital, which no real text has.
     */
    private boolean showsUtf8() throws IOException {
        try (var text = new BufferedReader(new InputStreamReader(withoutMark(), UTF_8))) {
            for (int previous = 0, next; (next = text.read()) >= 0; previous = next) {
                boolean byChance = previous >= 'A' && previous <= 'Z' && next >= 0x340 && next <= 0x7FF;
                if (next >= 0x80 && !byChance) {
                    return true;
                }
            }
            return false;
        }
    }

    /** The strict decoder reports no position. */
    private int invalidLine(Charset in) throws IOException {
        try (var text = new LineNumberReader(new InputStreamReader(withoutMark(), in))) {
            int next = text.read();
            while (next >= 0 && next != '\uFFFD') {
                next = text.read();
            }
            return text.getLineNumber() + 1;
        }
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
