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
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files and ZIPs of one import, which share the limits of a single file. Sizes and counts are checked as files are added, so
 * no entry is read before all have passed. Nothing is unpacked to disk: names are only text.
 */
public final class StatementFiles {

    public static final int MAX_FILES = 2000;
    private static final int MAX_NAME = 200;

    /** Folders, and what macOS and Windows add to them. */
    private static final Pattern IGNORED = Pattern.compile(
            "(?si)(.*[/\\\\])?(__MACOSX[/\\\\].*|\\._[^/\\\\]*|\\.DS_Store|Thumbs\\.db|desktop\\.ini|)");

    /** @param name empty if the file has none */
    public record File(String name, List<Statement> statements) {}

    /**
     * @param skipped copies and files of other formats, each with the reason
     * @param sha256 of the only added file; of several, that of their sorted hashes
     */
    public record Result(List<File> files, List<String> skipped, String sha256) {}

    private record Content(String sha256, long crc) {}

    private interface Step {
        /** @param entry null for a file that is not inside a ZIP */
        void take(TextFile.Bytes bytes, @Nullable ZipEntry entry) throws IOException;
    }

    private final @Nullable CsvMapping mapping;
    private final @Nullable Charset charset;
    private final ZoneId zone;
    private final List<Map.Entry<String, Path>> added = new ArrayList<>();
    private final SortedSet<String> addedHashes = new TreeSet<>();
    private final Map<String, String> namesByHash = new HashMap<>();

    /** For each content in turn, the name of an earlier one that it copies. */
    private final List<Optional<String>> originals = new ArrayList<>();

    private final Quota entries = new Quota();
    private String current = "";
    private long size;
    private int count;

    /**
     * @param mapping used for CSV files
     * @param charset overrides the mapping's
     * @param zone in which Stripe's times in UTC are dated
     */
    public StatementFiles(@Nullable CsvMapping mapping, @Nullable Charset charset, ZoneId zone) {
        this.mapping = mapping;
        this.charset = charset;
        this.zone = zone;
    }

    /**
     * @param name for messages; empty for none
     * @param file a regular file, which must stay until it is {@link #read}
     * @throws StatementException if it exceeds a limit, or is a damaged ZIP
     */
    public void add(String name, Path file) throws IOException {
        added.add(Map.entry(name, file));
        if (visit(name, file, this::check)) {
            addedHashes.add(scan(() -> Files.newInputStream(file), false).sha256);
        }
    }

    private void check(TextFile.Bytes bytes, @Nullable ZipEntry entry) throws IOException {
        Content content = scan(bytes, true);
        if (entry == null) {
            addedHashes.add(content.sha256);
        } else if (entry.getCrc() != content.crc) {
            throw new ZipException("wrong checksum");
        } else if (isZip(bytes) && !current.matches("(?i).*\\.(xlsx|docx|od[st])")) {
            throw StatementException.malformed("ZIP", "a ZIP inside a ZIP is not read; unpack the outer one");
        }
        originals.add(Optional.ofNullable(namesByHash.putIfAbsent(content.sha256, current)));
        if (originals.getLast().isEmpty()) {
            StatementReader.count(bytes, mapping, charset, entries);
        }
    }

    /**
     * @param progress called before each block
     * @throws StatementException if a file is refused, or all are skipped
     */
    public Result read(Runnable progress) throws IOException {
        var quota = new Quota();
        var files = new ArrayList<File>();
        var skipped = new ArrayList<String>();
        var unknown = new ArrayList<StatementException>();
        Iterator<Optional<String>> copied = originals.iterator();
        count = 0;
        for (Map.Entry<String, Path> file : added) {
            visit(file.getKey(), file.getValue(), (bytes, entry) -> {
                if (copied.next().orElse(null) instanceof String original) {
                    skipped.add(current + ": a copy of " + original);
                    return;
                }
                try {
                    files.add(new File(
                            current, StatementReader.read(paced(bytes, progress), mapping, charset, zone, quota)));
                } catch (StatementException e) {
                    if (e.reason() != Reason.UNKNOWN_FORMAT) {
                        throw e;
                    }
                    skipped.add(current + ": " + e.explanation());
                    unknown.add(e.in(current));
                }
            });
        }
        if (files.isEmpty()) {
            throw unknown.isEmpty()
                    ? new StatementException(Reason.UNKNOWN_FORMAT, "file 1", "there are no files")
                    : unknown.getFirst();
        }
        byte[] hashes = String.join("", addedHashes).getBytes(StandardCharsets.US_ASCII);
        return new Result(
                files,
                skipped,
                addedHashes.size() == 1 ? addedHashes.first() : HexFormat.of().formatHex(digest().digest(hashes)));
    }

    /** @return whether the file is an archive, whose entries were taken instead */
    private boolean visit(String name, Path file, Step step) throws IOException {
        TextFile.Bytes bytes = () -> Files.newInputStream(file);
        current = printable(name);
        try {
            countFile();
            boolean archive = isZip(bytes) && visitEntries(name, file, step);
            if (!archive) {
                step.take(bytes, null);
            }
            return archive;
        } catch (ZipException | EOFException e) {
            throw ZipArchives.refusal(e).in(current);
        } catch (StatementException e) {
            throw e.in(current);
        }
    }

    /** @return false for a workbook or another document */
    private boolean visitEntries(String name, Path file, Step step) throws IOException {
        try (ZipFile zip = ZipArchives.open(file)) {
            if (zip.getEntry("[Content_Types].xml") != null || zip.getEntry("mimetype") != null) {
                return false;
            }
            for (var all = zip.entries(); all.hasMoreElements(); ) {
                ZipEntry entry = all.nextElement();
                current = printable((name.isEmpty() ? "" : name + "/") + ZipArchives.name(entry));
                countFile();
                if (!IGNORED.matcher(entry.getName()).matches()) {
                    step.take(() -> zip.getInputStream(entry), entry);
                }
            }
            return true;
        } catch (IllegalArgumentException undecodableComment) {
            throw ZipArchives.refusal(undecodableComment);
        }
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

    private static TextFile.Bytes paced(TextFile.Bytes bytes, Runnable progress) {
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
