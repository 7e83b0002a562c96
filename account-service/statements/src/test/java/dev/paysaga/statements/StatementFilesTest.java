package dev.paysaga.statements;

import static dev.paysaga.statements.Fixtures.CAMT;
import static dev.paysaga.statements.Fixtures.MT940;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatementFilesTest {

    /** The signature of an entry in a ZIP's directory. */
    private static final String DIRECTORY = "PK\1\2";

    @TempDir
    Path folder;

    @Test
    void a_zip_is_read_without_its_system_files_and_names_what_it_skips() throws IOException {
        StatementFiles.Result read = read(zip(
                UTF_8,
                "March/",
                "",
                "March/1.xml",
                CAMT,
                "__MACOSX/March/._1.xml",
                "x",
                "March\\._2.sta",
                "x",
                ".DS_Store",
                "x",
                "../../\u001B[2J2.sta",
                MT940,
                "March/1 (2).xml",
                CAMT,
                "March/1.pdf",
                "%PDF-1.7"));

        assertThat(read.files()).map(StatementFiles.File::name).containsExactly("March/1.xml", "../../ [2J2.sta");
        assertThat(read.skipped())
                .containsExactly(
                        "March/1 (2).xml: a copy of March/1.xml",
                        "March/1.pdf: PDF cannot be imported, only camt, MT940 and CSV");
    }

    /** Written as ISO 8859-1, the second name has the bytes of UTF-8 without its flag. */
    @ParameterizedTest
    @CsvSource({"IBM437, März.sta", "ISO-8859-1, MÃ¤rz.sta", "UTF-8, März.sta"})
    void a_name_is_decoded(Charset charset, String name) throws IOException {
        assertThat(read(zip(charset, name, MT940)).files().getFirst().name()).isEqualTo("März.sta");
    }

    @Test
    void a_refusal_names_the_entry_and_the_cause() throws IOException {
        byte[] good = zip(UTF_8, "a.sta", MT940, "b.xml", CAMT);

        assertRefused(zip(UTF_8, "a.sta", MT940, "b.xml", CAMT.replace("DBIT", "D")), "malformed: b.xml, line 4");
        assertRefused(zip(UTF_8, "a.ofx", "OFXHEADER:100"), "unknown-format: a.ofx, line 1: OFX");
        assertRefused(zip(UTF_8, "a.sta", MT940, "b.zip", "PK\3\4"), "b.zip, ZIP: a ZIP inside a ZIP");
        assertRefused(zip(UTF_8, "[Content_Types].xml", "<Types/>"), "save workbooks as CSV");
        assertRefused(zip(UTF_8), "there are no files");
        assertRefused(patch(good, 8, 9), "encrypted");
        assertRefused(patch(good, 10, 9), "compression method");
        assertRefused(patch(good, 16, 0), "a.sta, ZIP: the file is damaged");
        for (int length = 4; length < good.length; length += 7) {
            assertRefused(Arrays.copyOf(good, length), "truncated");
        }
    }

    @Test
    @Tag("services")
    void the_limits_hold_for_all_entries_together_whatever_size_they_state() throws IOException {
        String half = "%PDF" + " ".repeat(StatementReader.MAX_BYTES / 2);
        String statements = ":60F:C251229EUR0,\n:62F:C251229EUR0,\n".repeat(Quota.MAX_ITEMS / 2 + 1);

        assertRefused(
                patch(zip(UTF_8, "a", half, "b", half), 27, 0), "b, byte 67108864: the unpacked content is larger");
        assertRefused(zip(UTF_8, "a", statements, "b", statements + "-"), "more than 100000 entries");
        for (String name : List.of("/", "x".repeat(2000))) {
            String[] many = IntStream.range(0, StatementFiles.MAX_FILES)
                    .boxed()
                    .flatMap(number -> Stream.of(number + name, ""))
                    .toArray(String[]::new);
            assertRefused(zip(UTF_8, many), "more than 2000 files");
        }
    }

    @Test
    @Tag("services")
    void too_many_entries_are_refused_before_the_first_file_is_read() throws IOException {
        var files = new StatementFiles(null, null, ZoneOffset.UTC);
        String half = ":60F:C251229EUR0,\n" + ":61:x\n".repeat(Quota.MAX_ITEMS / 2 + 1);
        files.add("a", Files.writeString(folder.resolve("a"), half));

        assertThatThrownBy(() -> files.add("b", Files.write(folder.resolve("b"), zip(UTF_8, "c", half + "-"))))
                .hasMessageContaining("b/c, line 50001: there are more than 100000 entries");
    }

    @Test
    @Tag("services")
    void the_directory_of_a_zip64_is_limited_before_it_is_loaded() throws IOException {
        byte[] zip = zip(
                UTF_8,
                IntStream.range(0, 2 * 0xFFFF)
                        .mapToObj(n -> n % 2 == 0 ? n + "/" : "")
                        .toArray(String[]::new));
        // The end record's size of the directory then refers to the ZIP64 record.
        Arrays.fill(zip, zip.length - 10, zip.length - 6, (byte) -1);

        assertRefused(zip, "malformed: file 2001: there are more");
    }

    @Test
    void a_damaged_zip_is_refused_or_has_its_original_statements() throws IOException {
        byte[] good = zip(UTF_8, "a.sta", MT940);
        var random = new Random(1);
        for (int at = 4; at < good.length; at++) {
            byte[] damaged = good.clone();
            damaged[at] = (byte) random.nextInt();
            try {
                assertThat(read(damaged).files().getFirst().statements()).containsExactly(Fixtures.one(MT940));
            } catch (StatementException refused) {
                assertThat(refused).hasMessageMatching(".*(ZIP|files).*");
            }
        }
    }

    private void assertRefused(byte[] file, String message) {
        assertThatThrownBy(() -> read(file).files())
                .isInstanceOf(StatementException.class)
                .hasMessageContaining(message);
    }

    private StatementFiles.Result read(byte[] content) throws IOException {
        var files = new StatementFiles(null, null, ZoneOffset.UTC);
        files.add("", Files.write(folder.resolve("upload"), content));
        return files.read(() -> {});
    }

    /** Changes a byte of the directory's first entry. */
    private static byte[] patch(byte[] zip, int offset, int value) {
        byte[] changed = zip.clone();
        changed[new String(zip, ISO_8859_1).indexOf(DIRECTORY) + offset] = (byte) value;
        return changed;
    }

    /** @param entries names and contents in turn */
    private static byte[] zip(Charset names, String... entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes, names)) {
            for (int i = 0; i < entries.length; i += 2) {
                zip.putNextEntry(new ZipEntry(entries[i]));
                zip.write(entries[i + 1].getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
