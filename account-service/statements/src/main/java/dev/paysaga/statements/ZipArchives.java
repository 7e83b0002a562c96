package dev.paysaga.statements;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Opens a ZIP by its directory. {@code ZipInputStream} would not notice a file that is cut between two entries. */
final class ZipArchives {

    /** The end record (APPNOTE.TXT, 4.3.16) has the directory's size at offset 12. A comment of up to 64 KB follows it. */
    private static final int END_BYTES = 22;

    /** With this size, the real one is at offset 40 of the ZIP64 end record (4.3.14). */
    private static final long IN_ZIP_64 = 0xFFFFFFFFL;

    private static final int END_64_BYTES = 56;

    /** {@code ZipFile} holds the directory in memory. */
    private static final int MAX_DIRECTORY_BYTES = StatementFiles.MAX_FILES * 1024;

    private static final Charset CP437 = Charset.forName("IBM437");

    private ZipArchives() {}

    static ZipFile open(Path file) throws IOException {
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] tail = new byte[(int) Math.min(in.length(), END_BYTES + 0xFFFF)];
            in.seek(in.length() - tail.length);
            in.readFully(tail);
            String signatures = new String(tail, StandardCharsets.ISO_8859_1);
            int end = signatures.lastIndexOf("PK\5\6", tail.length - END_BYTES);
            if (end < 0) {
                throw StatementException.malformed("ZIP", "the file is truncated; download it again");
            }
            ByteBuffer records = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN);
            long size = Integer.toUnsignedLong(records.getInt(end + 12));
            int end64 = signatures.lastIndexOf("PK\6\6", end - END_64_BYTES);
            if ((size == IN_ZIP_64 && end64 >= 0 ? records.getLong(end64 + 40) : size) > MAX_DIRECTORY_BYTES) {
                throw StatementFiles.tooManyFiles();
            }
        }
        return new ZipFile(file.toFile(), CP437);
    }

    /** A name without the UTF-8 flag should be CP437, as Windows writes it, but macOS writes UTF-8. */
    static String name(ZipEntry entry) {
        try {
            ByteBuffer bytes = CP437.newEncoder().encode(CharBuffer.wrap(entry.getName()));
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException alreadyRight) {
            return entry.getName();
        }
    }

    /** The JDK names the cause only in its message. */
    static StatementException refusal(Exception cause) {
        String message = String.valueOf(cause.getMessage());
        return StatementException.malformed(
                "ZIP",
                message.contains("encrypted")
                        ? "the file is encrypted; unpack it with its password, and import its files"
                        : message.contains("compression method")
                                ? "its compression method is not supported; unpack it, and import its files"
                                : "the file is damaged; download it again");
    }
}
