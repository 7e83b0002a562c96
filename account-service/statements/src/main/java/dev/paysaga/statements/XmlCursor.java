package dev.paysaga.statements;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Walks through XML with StAX in bounded memory, and refuses DTDs. */
final class XmlCursor {

    private static final int MAX_DEPTH = 64;
    private static final int MAX_STEP_CHARACTERS = 1_000_000;
    private static final int MAX_STEP_ELEMENTS = 40_000;
    private static final int MAX_NAMES = 5_000;

    private final XMLStreamReader xml;
    private final Input input;
    private final Set<String> names = new HashSet<>();
    private int depth;
    private int elements;

    XmlCursor(BufferedReader text) throws IOException, XMLStreamException {
        input = new Input(text);
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        // Newer JDKs count each &amp; against these limits, which a large statement exceeds. No other entities exist
        // without a DTD.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
        factory.setProperty("jdk.xml.totalEntitySizeLimit", "0");
        xml = factory.createXMLStreamReader(input);
    }

    /** Enters the next child of the current element. Returns false at the end of that element or of the document. */
    boolean nextChild() throws XMLStreamException {
        while (true) {
            input.characters = 0;
            elements = 0;
            int event = next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                return true;
            }
            if (event == XMLStreamConstants.END_ELEMENT || event == XMLStreamConstants.END_DOCUMENT) {
                return false;
            }
        }
    }

    void skip() throws XMLStreamException {
        while (nextChild()) {
            skip();
        }
    }

    /** Reads the current element to its end. */
    XmlElement element() throws XMLStreamException {
        String name = name();
        int line = line();
        if (++elements > MAX_STEP_ELEMENTS) {
            throw StatementException.malformed(
                    "line " + line, "an element contains more than " + MAX_STEP_ELEMENTS + " others");
        }
        String currency = Objects.requireNonNullElse(xml.getAttributeValue(null, "Ccy"), "");
        var text = new StringBuilder();
        var children = new ArrayList<XmlElement>();
        for (int event = next(); event != XMLStreamConstants.END_ELEMENT; event = next()) {
            if (event == XMLStreamConstants.START_ELEMENT) {
                children.add(element());
            } else if (event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA) {
                text.append(xml.getText());
            }
        }
        return new XmlElement(name, line, text.toString().strip(), currency.strip(), List.copyOf(children));
    }

    String name() {
        return xml.getLocalName();
    }

    int line() {
        return xml.getLocation().getLineNumber();
    }

    private int next() throws XMLStreamException {
        int event = xml.next();
        switch (event) {
            case XMLStreamConstants.START_ELEMENT -> {
                input.inProlog = false;
                if (++depth > MAX_DEPTH) {
                    throw StatementException.malformed(
                            "line " + line(), "elements are nested more than " + MAX_DEPTH + " deep");
                }
                countName(xml.getPrefix() + ":" + name());
                for (int i = 0; i < xml.getAttributeCount(); i++) {
                    countName(xml.getAttributePrefix(i) + ":" + xml.getAttributeLocalName(i));
                }
                for (int i = 0; i < xml.getNamespaceCount(); i++) {
                    countName(xml.getNamespacePrefix(i) + "=" + xml.getNamespaceURI(i));
                }
            }
            case XMLStreamConstants.END_ELEMENT -> depth--;
            case XMLStreamConstants.PROCESSING_INSTRUCTION -> countName(xml.getPITarget());
            default -> {}
        }
        return event;
    }

    /** The parser keeps every distinct name in memory. */
    private void countName(String name) {
        if (names.add(name) && names.size() > MAX_NAMES) {
            throw StatementException.malformed(
                    "line " + line(), "the file has more than " + MAX_NAMES + " different XML names");
        }
    }

    /** Stops the parser early: it buffers a whole comment, attribute or DTD before reporting it. */
    private static final class Input extends Reader {

        private static final String DOCTYPE = "<!DOCTYPE";

        private final BufferedReader text;
        private boolean inProlog = true;
        private int matched;
        private int characters;

        Input(BufferedReader text) throws IOException {
            this.text = text;
            // XML forbids white space before the declaration, but copied files often have it.
            do {
                text.mark(1);
            } while (Character.isWhitespace(text.read()));
            text.reset();
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            // Small reads end the search for a DTD before any bank text is buffered.
            int count = text.read(buffer, offset, inProlog ? Math.min(length, 64) : length);
            for (int i = offset; inProlog && i < offset + count; i++) {
                matched = buffer[i] == DOCTYPE.charAt(matched) ? matched + 1 : 0;
                if (matched == DOCTYPE.length()) {
                    throw new IOException("a DTD (DOCTYPE) is not allowed");
                }
            }
            characters += count;
            if (characters > MAX_STEP_CHARACTERS) {
                throw new IOException("an element is longer than " + MAX_STEP_CHARACTERS + " characters");
            }
            return count;
        }

        @Override
        public void close() throws IOException {
            text.close();
        }
    }
}
