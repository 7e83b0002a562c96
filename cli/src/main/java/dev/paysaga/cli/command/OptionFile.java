package dev.paysaga.cli.command;

import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.statements.StatementException;
import dev.paysaga.statements.TextFile;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A small text file that an option names. */
public final class OptionFile {

    private static final int MAX_BYTES = 1024 * 1024;

    private OptionFile() {}

    /** Reads UTF-8, or UTF-16 with a byte order mark, which PowerShell writes. */
    public static String read(String option, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new StackFailure("Cannot read " + option + ": " + file + " is larger than 1 MB.");
            }
            return TextFile.decode(content, null);
        } catch (StatementException e) {
            throw new StackFailure("Cannot read " + option + ": " + e.detail() + ". Save " + file + " as UTF-8.", e);
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + option + ": " + e, e);
        }
    }

    /**
     * Replaces each {@code @FILE} with the words of that file, by picocli's rules: quotes join words, {@code #} begins a comment, and
     * {@code @@} stands for {@code @}. A file can name others. An argument that names no file stays.
     */
    public static List<String> expand(List<String> arguments) {
        var words = new ArrayList<String>();
        arguments.forEach(argument -> expand(argument, words, new HashSet<>()));
        return words;
    }

    private static void expand(String argument, List<String> words, Set<String> visited) {
        if (argument.startsWith("@@")) {
            words.add(argument.substring(1));
        } else if (argument.length() > 1 && argument.startsWith("@") && new File(argument.substring(1)).exists()) {
            Path file = Path.of(argument.substring(1));
            if (visited.add(file.toAbsolutePath().toString())) {
                forEachWord(read(argument, file), word -> expand(word, words, visited));
            }
        } else {
            words.add(argument);
        }
    }

    private static void forEachWord(String text, Consumer<String> action) {
        var tokens = new StreamTokenizer(new StringReader(text));
        tokens.resetSyntax();
        tokens.wordChars(' ' + 1, 255);
        tokens.whitespaceChars(0, ' ');
        tokens.quoteChar('"');
        tokens.quoteChar('\'');
        tokens.commentChar('#');
        try {
            while (tokens.nextToken() != StreamTokenizer.TT_EOF) {
                action.accept(tokens.sval);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
