package dev.paysaga.cli.finance;

import dev.paysaga.cli.command.OptionFile;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.statements.CsvMapping;
import dev.paysaga.statements.Statement;
import dev.paysaga.statements.StatementException;
import dev.paysaga.statements.StatementFiles;
import dev.paysaga.statements.StatementReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "read",
        description =
                "Prints the statements in a camt, MT940, CSV or ZIP file. Stores nothing and needs no running stack.")
final class StatementsReadCommand extends PaysagaCommand {

    @Parameters(paramLabel = "FILE", description = "The file; its content determines the format.")
    private Path file = Path.of("");

    @Option(names = "--json", description = "Print JSON, with amounts in minor units.")
    private boolean json;

    @Option(
            names = "--mapping",
            paramLabel = "M",
            description = "The column mapping of a CSV file. Default: FILE.mapping.json, if it exists.")
    private @Nullable Path mapping;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "The time zone in which Stripe's times are dated. Default: UTC.")
    private ZoneId zone = ZoneOffset.UTC;

    @Option(
            names = "--charset",
            paramLabel = "NAME",
            description = "The charset of a file that does not name its own, such as windows-1252. Default: UTF-8.")
    private @Nullable Charset charset;

    private final PrintStream terminal;

    StatementsReadCommand() {
        this(Terminal.OUT);
    }

    StatementsReadCommand(PrintStream terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        List<Statement> statements = read();
        var out = new PrintWriter(terminal, false, StandardCharsets.UTF_8);
        if (json) {
            StatementJson.print(statements, out);
        } else {
            StatementTable.print(statements, out);
        }
        out.flush();
        if (terminal.checkError()) {
            throw new StackFailure("Could not write the whole output.");
        }
        return 0;
    }

    private List<Statement> read() {
        Path beside = Path.of(file + ".mapping.json");
        Path mappingFile = mapping == null && Files.exists(beside) ? beside : mapping;
        try {
            CsvMapping columns = mappingFile == null
                    ? null
                    : CsvMapping.parse(OptionFile.read("--mapping", mappingFile).getBytes(StandardCharsets.UTF_8));
            // A pipe can be read only once.
            if (!Files.isRegularFile(file)) {
                return StatementReader.read(bytes(file, StatementReader.MAX_BYTES), columns, charset, zone);
            }
            var content = new StatementFiles(columns, charset, zone);
            content.add("", file);
            StatementFiles.Result result = content.read(() -> {});
            result.skipped().forEach(skipped -> note("Skipped " + skipped));
            return result.files().stream()
                    .flatMap(each -> each.statements().stream())
                    .toList();
        } catch (StatementException e) {
            String hint = switch (e.reason()) {
                case MAPPING_NEEDED -> ". Pass --mapping or create " + beside + "; see docs/finance/statements.md.";
                case WRONG_CHARSET -> ". Name the file's charset with --charset" + StatementException.CHARSET_EXAMPLES;
                default -> "";
            };
            throw new StackFailure(file + ": " + e.getMessage() + hint, e);
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + file + ": " + e, e);
        }
    }

    /** Reads one byte beyond the limit, so that the reader refuses a larger input. */
    static byte[] bytes(Path path, int limit) {
        try (InputStream in = Files.newInputStream(path)) {
            return in.readNBytes(limit + 1);
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + path + ": " + (Files.exists(path) ? e : "no such file"), e);
        }
    }
}
