package dev.paysaga.statements;

import dev.paysaga.statements.StatementException.Reason;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Reads the files and ZIPs of one import, which share the limits of a single file. Nothing is unpacked to disk: names are only text. */
public final class StatementFiles {

    public static final int MAX_FILES = 2000;
    private static final int MAX_NAME = 200;

    /** Folders, and what macOS and Windows add to them. */
    private static final Pattern IGNORED = Pattern.compile(
            "(?si)(.*[/\\\\])?(__MACOSX[/\\\\].*|\\._[^/\\\\]*|\\.DS_Store|Thumbs\\.db|desktop\\.ini|)");

    /** @param name empty if the file has none */
    public record File(String name, List<Statement> statements) {}

    private record Content(String sha256, long crc) {}

    private final @Nullable CsvMapping mapping;
    private final @Nullable Charset charset;
    private final ZoneId zone;
    private final Runnable progress;
    private final Quota quota = new Quota();
    private final List<File> files = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private final Map<String, String> namesByHash = new HashMap<>();
    private final SortedSet<String> addedHashes = new TreeSet<>();
    private @Nullable StatementException firstUnknown;
    private String current = "";
    private long size;
    private int count;

    /**
     * @param mapping used for CSV files
     * @param charset overrides the mapping's
     * @param zone in which Stripe's times in UTC are dated
     * @param progress called before each block
     */
    public StatementFiles(@Nullable CsvMapping mapping, @Nullable Charset charset, ZoneId zone, Runnable progress) {
        this.mapping = mapping;
        this.charset = charset;
        this.zone = zone;
        this.progress = progress;
    }

    /**
     * @param name for messages; empty for none
     * @param file a regular file, because it is read more than once
     * @throws StatementException if it or one of its entries is refused
     */
    public void add(String name, Path file) throws IOException {
        TextFile.Bytes bytes = paced(() -> Files.newInputStream(file));
        current = printable(name);
        try {
            countFile();
            if (isZip(bytes)) {
                addedHashes.add(scan(bytes, false).sha256);
                readZip(name, file);
            } else {
                Content content = scan(bytes, true);
                addedHashes.add(content.sha256);
                read(bytes, content);
            }
        } catch (ZipException | EOFException e) {
            throw ZipArchives.refusal(e).in(current);
        } catch (StatementException e) {
            throw e.in(current);
        }
    }

    private void readZip(String name, Path file) throws IOException {
        try (ZipFile zip = ZipArchives.open(file)) {
            if (zip.getEntry("[Content_Types].xml") != null || zip.getEntry("mimetype") != null) {
                skip(StatementReader.unknownFormat());
                return;
            }
            for (var entries = zip.entries(); entries.hasMoreElements(); ) {
                ZipEntry entry = entries.nextElement();
                current = printable((name.isEmpty() ? "" : name + "/") + ZipArchives.name(entry));
                countFile();
                if (IGNORED.matcher(entry.getName()).matches()) {
                    continue;
                }
                TextFile.Bytes bytes = paced(() -> zip.getInputStream(entry));
                Content content = scan(bytes, true);
                if (entry.getCrc() != content.crc) {
                    throw new ZipException("wrong checksum");
                }
                if (isZip(bytes) && !current.matches("(?i).*\\.(xlsx|docx|od[st])")) {
                    throw StatementException.malformed("ZIP", "a ZIP inside a ZIP is not read; unpack the outer one");
                }
                read(bytes, content);
            }
        } catch (IllegalArgumentException undecodableComment) {
            throw ZipArchives.refusal(undecodableComment);
        }
    }

    /** @throws StatementException if all files were skipped */
    public List<File> files() {
        if (files.isEmpty()) {
            throw firstUnknown != null
                    ? firstUnknown
                    : new StatementException(Reason.UNKNOWN_FORMAT, "file 1", "there are no files");
        }
        return List.copyOf(files);
    }

    /** Copies and files of other formats, each with the reason. */
    public List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Of the only added file; of several, that of their sorted hashes. */
    public String sha256() {
        byte[] hashes = String.join("", addedHashes).getBytes(StandardCharsets.US_ASCII);
        return addedHashes.size() == 1 ? addedHashes.first() : HexFormat.of().formatHex(digest().digest(hashes));
    }

    private void read(TextFile.Bytes bytes, Content content) throws IOException {
        String same = namesByHash.putIfAbsent(content.sha256, current);
        if (same != null) {
            skipped.add(current + ": a copy of " + same);
            return;
        }
        try {
            files.add(new File(current, StatementReader.read(bytes, mapping, charset, zone, quota)));
        } catch (StatementException e) {
            if (e.reason() != Reason.UNKNOWN_FORMAT) {
                throw e;
            }
            skip(e);
        }
    }

    private void skip(StatementException unknown) {
        skipped.add(current + ": " + unknown.explanation());
        firstUnknown = firstUnknown == null ? unknown.in(current) : firstUnknown;
    }

    /** A ZIP's directory can state any size, so the limit applies to what is read. */
    private Content scan(TextFile.Bytes bytes, boolean counted) throws IOException {
        MessageDigest digest = digest();
        var crc = new CRC32();
        byte[] block = new byte[16 * 1024];
        try (InputStream in = bytes.open()) {
            for (int length = in.read(block); length >= 0; length = in.read(block)) {
                size += counted ? length : 0;
                StatementReader.checkSize(size);
                digest.update(block, 0, length);
                crc.update(block, 0, length);
            }
        }
        return new Content(HexFormat.of().formatHex(digest.digest()), crc.getValue());
    }

    private void countFile() {
        if (++count > MAX_FILES) {
            throw tooManyFiles();
        }
    }

    static StatementException tooManyFiles() {
        return StatementException.malformed(
                "file " + (MAX_FILES + 1), "there are more than " + MAX_FILES + " files; import a shorter period");
    }

    private TextFile.Bytes paced(TextFile.Bytes bytes) {
        return () -> new FilterInputStream(bytes.open()) {
            @Override
            public int read(byte[] block, int offset, int length) throws IOException {
                progress.run();
                return super.read(block, offset, length);
            }
        };
    }

    private static boolean isZip(TextFile.Bytes bytes) throws IOException {
        try (InputStream in = bytes.open()) {
            return new String(in.readNBytes(4), StandardCharsets.ISO_8859_1).matches("PK(\3\4|\5\6)");
        }
    }

    /** Keeps the end of a long name, which tells files apart. */
    private static String printable(String name) {
        return BankText.clean(name.length() > MAX_NAME ? "..." + name.substring(name.length() - MAX_NAME) : name);
    }

    private static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
