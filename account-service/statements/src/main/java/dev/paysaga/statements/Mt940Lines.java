package dev.paysaga.statements;

import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.regex.Pattern;

/** The lines of an MT940 file. Unlike {@code readLine}, this limits their length and drops control characters. */
final class Mt940Lines implements Closeable {

    static final int MAX_CHARACTERS = 65_536;

    /** Some German banks end lines with two at signs. Only the first line can show that, because payers write later text. */
    static final Pattern AT_SIGNS = Pattern.compile("\\s*+[^\\r\\n\\t\",;|]*?@@:60[FM]:");

    private final Reader text;
    private final boolean atSigns;
    private final char[] block = new char[8192];
    private int length;
    private int offset;
    private int number;
    private boolean ended;

    Mt940Lines(TextFile file) throws IOException {
        atSigns = AT_SIGNS.matcher(file.head()).lookingAt();
        text = file.open();
    }

    String next() throws IOException {
        number++;
        var line = new StringBuilder();
        for (int next = read(); !endsLine(next); next = read()) {
            if (next == '\t') {
                line.append(' ');
            } else if (!Character.isISOControl(next) && next != 0xFEFF) {
                line.append((char) next);
            }
            checkLength(line.length());
        }
        // The third at sign was the last character of the previous text.
        return atSigns && line.indexOf("@:") == 0 ? line.substring(1) : line.toString();
    }

    private boolean endsLine(int character) throws IOException {
        if ((character == '\r' && peek() == '\n') || (atSigns && character == '@' && peek() == '@')) {
            offset++;
            return true;
        }
        ended = character == -1;
        return ended || character == '\r' || character == '\n';
    }

    private int read() throws IOException {
        int next = peek();
        offset++;
        return next;
    }

    private int peek() throws IOException {
        if (offset >= length) {
            length = text.read(block);
            offset = 0;
        }
        return length < 0 ? -1 : block[offset];
    }

    /** Whether the last line ended with the file instead of a line break. */
    boolean ended() {
        return ended;
    }

    String position() {
        return "line " + number;
    }

    void checkLength(int characters) {
        if (characters > MAX_CHARACTERS) {
            throw StatementException.malformed(position(), "a field is longer than " + MAX_CHARACTERS + " characters");
        }
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
