package dev.example.ownclient;

import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.specific.SpecificRecordBase;

/** An event, with the members that Avro's compiler would generate. */
public final class Greeted extends SpecificRecordBase {

    public static final Schema SCHEMA$ = SchemaBuilder.record(Greeted.class.getName())
            .fields()
            .requiredString("name")
            .endRecord();

    private static final long serialVersionUID = 1;

    private String name = "";

    @Override
    public Schema getSchema() {
        return SCHEMA$;
    }

    @Override
    public Object get(int field) {
        return name;
    }

    @Override
    public void put(int field, Object value) {
        name = value.toString();
    }
}
