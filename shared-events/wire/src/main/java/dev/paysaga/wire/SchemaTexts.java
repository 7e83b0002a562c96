package dev.paysaga.wire;

import org.apache.avro.Schema;
import org.apache.avro.SchemaNormalization;
import org.jspecify.annotations.Nullable;

/** Compares schemas by the names and layout of their data, since a registry may reformat their text. */
final class SchemaTexts {

    private SchemaTexts() {}

    static boolean meanTheSame(String one, String other) {
        if (one.equals(other)) {
            return true;
        }
        Schema first = parse(one);
        Schema second = parse(other);
        return first != null && second != null && meanTheSame(first, second);
    }

    static boolean meanTheSame(Schema one, Schema other) {
        return SchemaNormalization.toParsingForm(one).equals(SchemaNormalization.toParsingForm(other));
    }

    static String name(String text) {
        Schema schema = parse(text);
        return schema == null ? "a schema that is not Avro" : schema.getFullName();
    }

    /** Null if the text is no complete Avro schema. */
    static @Nullable Schema parse(String text) {
        try {
            return new Schema.Parser().setValidateDefaults(false).parse(text);
        } catch (RuntimeException notAvro) {
            return null;
        }
    }
}
