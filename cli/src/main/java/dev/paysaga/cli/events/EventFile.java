package dev.paysaga.cli.events;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.statements.StatementException;
import dev.paysaga.statements.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a file of events: JSON objects, one a line or indented, or a list of them. */
final class EventFile {

    /** All events are in memory before the first is published. */
    private static final int LARGEST = 16 << 20;

    private static final int MOST_EVENTS = 100_000;

    /** In characters. The tree of an event can take 50 times as many bytes. */
    private static final int LONGEST_EVENT = 2 << 20;

    private EventFile() {}

    /** @param line in which the event begins */
    record Entry<T>(int line, T event) {}

    /**
     * Reads all objects, in the order of the file.
     *
     * @throws WrongEvent if one cannot be read; the message names its line and the reason
     */
    static <T> List<Entry<T>> read(Path file, @Nullable Charset charset, Function<ObjectNode, T> reader)
            throws IOException {
        try (InputStream input = Files.newInputStream(file)) {
            return read(input, charset, reader);
        }
    }

    /** The same for a stream, which is read to its end first. */
    static <T> List<Entry<T>> read(InputStream input, @Nullable Charset charset, Function<ObjectNode, T> reader)
            throws IOException {
        byte[] bytes = input.readNBytes(LARGEST + 1);
        if (bytes.length > LARGEST) {
            throw new WrongEvent("at most " + (LARGEST >> 20) + " MiB are published at once: split the input");
        }
        return parse(decode(bytes, charset, ". Name its charset with --charset, or save it as UTF-8"), reader);
    }

    static String decode(byte[] bytes, @Nullable Charset charset, String advice) {
        try {
            return TextFile.decode(bytes, charset);
        } catch (StatementException e) {
            throw new WrongEvent(e.detail() + advice);
        }
    }

    private static <T> List<Entry<T>> parse(String text, Function<ObjectNode, T> reader) throws IOException {
        var events = new ArrayList<Entry<T>>();
        try (JsonParser parser = JsonEvents.JSON.createParser(text)) {
            try {
                boolean inList = false;
                for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                    if (token == JsonToken.START_ARRAY && !inList) {
                        inList = true;
                    } else if (token == JsonToken.END_ARRAY) {
                        inList = false;
                    } else if (events.size() == MOST_EVENTS) {
                        throw new WrongEvent("at most 100,000 events are published at once: split the input");
                    } else {
                        JsonLocation start = parser.currentTokenLocation();
                        events.add(new Entry<>(start.getLineNr(), event(tree(parser, start), start, reader)));
                    }
                }
            } catch (StreamConstraintsException | NumberFormatException e) {
                throw new WrongEvent(
                        place(parser.currentLocation()) + "the nesting is too deep, or a name or number too long");
            }
        } catch (JsonProcessingException e) {
            throw new WrongEvent(place(e.getLocation()) + "this is not JSON: " + cause(e));
        }
        return events;
    }

    private static JsonNode tree(JsonParser parser, JsonLocation start) throws IOException {
        return JsonEvents.JSON.readTree(new JsonParserDelegate(parser) {
            @Override
            public JsonToken nextToken() throws IOException {
                if (currentLocation().getCharOffset() - start.getCharOffset() > LONGEST_EVENT) {
                    throw new WrongEvent(place(start) + Outgoing.TOO_LARGE);
                }
                return super.nextToken();
            }
        });
    }

    private static <T> T event(JsonNode value, JsonLocation start, Function<ObjectNode, T> reader) {
        if (!(value instanceof ObjectNode object)) {
            throw new WrongEvent(
                    place(start) + "an event is a JSON object, such as {\"field\": \"value\"}, and this is "
                            + JsonEvents.shortened(value));
        }
        try {
            return reader.apply(object);
        } catch (WrongEvent wrong) {
            throw new WrongEvent(place(start) + wrong.getMessage());
        }
    }

    private static String place(JsonLocation location) {
        return "line " + location.getLineNr() + ": ";
    }

    private static String cause(JsonProcessingException e) {
        String message = e.getOriginalMessage();
        if (message.contains("(','")) {
            return "a comma between objects is only right inside a list, [ ... ]";
        }
        if (message.matches("Unexpected character \\('\\d'.*to start field name")) {
            return "a number has a comma. " + JsonEvents.MINOR_UNITS;
        }
        if (message.contains("code 8220") || message.contains("code 8221") || message.contains("code 8222")) {
            return "it has typographic quotation marks; write \" instead";
        }
        if (e instanceof JsonParseException && message.startsWith("Unrecognized token")) {
            return "expected an object in braces. A table (CSV) has to be exported as JSON first";
        }
        if (message.matches("Unexpected character \\('[]}]'.*(a valid value|to start field name).*")) {
            return "a value is missing, or there is a comma after the last one";
        }
        if (message.contains("(non-standard) comment")) {
            return "remove the comment";
        }
        // Jackson's advice to enable a feature is for programmers.
        return message.replaceFirst(": enable `.*", "");
    }
}
