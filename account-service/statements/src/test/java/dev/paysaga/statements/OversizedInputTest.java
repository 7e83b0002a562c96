package dev.paysaga.statements;

import static dev.paysaga.statements.Fixtures.CAMT;
import static dev.paysaga.statements.Fixtures.CSV;
import static dev.paysaga.statements.Fixtures.MT940;
import static dev.paysaga.statements.Fixtures.STRIPE;
import static dev.paysaga.statements.Fixtures.pick;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends oversized, nested and odd text to every reader, in a process whose heap is smaller than account-service's. */
@Tag("services")
class OversizedInputTest {

    private static final int SEEDS = Integer.getInteger("paysaga.seeds", 200);
    private static final int LARGEST = StatementReader.MAX_BYTES - 4096;
    private static final String[] FILLERS =
            "x|9|€|\u0301\u0323|\uD83D\uDC00|\u202E|\0| |\n| \n|\r|,|;|\"|\"\"|-|@@|<a>|<a/>|<!--|&amp;|?20|/NAME/|:86:|\n:61:|\n;x| CR"
                    .split("\\|", -1);

    /** A file of about this size, whose middle is repeated. */
    private record Input(String start, String middle, String end, int bytes) {}

    @Test
    void any_file_is_read_or_refused_within_a_small_heap(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx96m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Dpaysaga.seeds=" + SEEDS,
                        "-cp",
                        System.getProperty("java.class.path"),
                        OversizedInputTest.class.getName(),
                        folder.resolve("input").toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(Files.readString(output)).endsWith("All passed.");
    }

    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]);
        List<Input> largest = thatFillTheHeap();
        for (int i = 0; i < largest.size(); i++) {
            System.out.println("Largest input " + i);
            check(file, largest.get(i), CsvFuzzer.MAPPINGS.getFirst(), false);
        }
        for (int seed = 0; seed < SEEDS; seed++) {
            System.out.println("Seed " + seed);
            var random = new Random(seed);
            String valid = List.of(CAMT, MT940, CSV, STRIPE).get(seed % 4);
            int from = random.nextInt(valid.length());
            int to = random.nextBoolean() ? from : random.nextInt(from, valid.length());
            String middle = valid.substring(from, to) + pick(random, FILLERS).repeat(1 << random.nextInt(16));
            check(
                    file,
                    new Input(valid.substring(0, from), middle, valid.substring(to), 1 << random.nextInt(10, 22)),
                    valid.equals(STRIPE) ? null : CsvFuzzer.MAPPINGS.get(random.nextInt(3)),
                    random.nextInt(5) == 0);
        }
        System.out.print("All passed.");
    }

    /** One character beyond ISO 8859-1 doubles the memory of a string. */
    private static List<Input> thatFillTheHeap() {
        String text = "€" + "x".repeat(60_000);
        String camt = "<Document><BkToCstmrStmt><Stmt>";
        String fields = "";
        for (String name : List.of("Amt", "CdtDbtInd", "RvslInd", "Sts", "BookgDt", "ValDt", "BkTxCd")) {
            fields += "<" + name + ">" + "<a/>".repeat(240_000) + "</" + name + ">";
        }
        return List.of(
                new Input("", ":25:" + text + "\n:60F:C251229EUR0,\n:62F:C251229EUR0,\n", "", LARGEST),
                new Input(
                        camt,
                        "<Acct><Id><IBAN>" + text + "</IBAN></Id><Ccy>EUR</Ccy></Acct></Stmt><Stmt>",
                        "",
                        LARGEST),
                new Input(
                        camt + "<Ntry><NtryDtls>",
                        "<TxDtls><AddtlTxInf>" + text + "</AddtlTxInf></TxDtls>",
                        "",
                        LARGEST),
                new Input(camt + "<Ntry>" + fields, " ", "", 0),
                new Input(camt, "<Ntry/>", "", LARGEST),
                new Input("d;t;a;b;c\n", "Pending;;1;;" + text + "\n", "", LARGEST),
                new Input("d;t;a;b;c\n1 Sep 25;;1;;EUR\n", ";" + text + "\n", "", LARGEST / 3),
                new Input("d;t;a;b;c\n", "1 Sep 25;" + text + ";1;;EUR\n", "", LARGEST / 3));
    }

    private static void check(Path file, Input input, CsvMapping mapping, boolean zipped) throws IOException {
        OutputStream plain = new BufferedOutputStream(Files.newOutputStream(file));
        try (OutputStream out = zipped ? new ZipOutputStream(plain) : plain) {
            if (out instanceof ZipOutputStream zip) {
                zip.putNextEntry(new ZipEntry("entry"));
            }
            byte[] middle = input.middle.getBytes(UTF_8);
            out.write(input.start.getBytes(UTF_8));
            for (int i = Math.max(1, input.bytes / middle.length); i > 0; i--) {
                out.write(middle);
            }
            out.write(input.end.getBytes(UTF_8));
        }
        AnyInput.check(() -> {
            var files = new StatementFiles(mapping, null, ZoneOffset.UTC);
            files.add("", file);
            return files.read(() -> {}).files().getFirst().statements();
        });
    }
}
