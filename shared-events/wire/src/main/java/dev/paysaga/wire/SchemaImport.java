package dev.paysaga.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.paysaga.wire.SchemaIdStore.Entry;
import io.confluent.kafka.schemaregistry.client.rest.RestService;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Adds schemas to a registry under given ids. It never replaces or deletes one, and can be repeated. */
sealed interface SchemaImport {

    /** @throws IOException also if the registry assigns another id, or its mode forbids changes */
    void add(List<Entry> entries) throws IOException, RestClientException;

    /** Undoes the settings that an interrupted import has left on the subject. */
    default void cleanUp(String subject) throws IOException, RestClientException {}

    private static IOException otherId(Entry entry, int assigned) {
        return new IOException("it gave " + entry.subject() + " the id " + assigned + " instead of " + entry.id());
    }

    /** Confluent's IMPORT mode, for one subject at a time, so that the registry's other users are not affected. */
    final class ImportMode implements SchemaImport {

        private static final int NEXT_VERSION = 0;

        private final RestService rest;
        private final SubjectModes modes;

        /** Each further attempt would use up one of the ids that are to be restored. */
        private volatile boolean ignoresIds;

        ImportMode(RestService rest) {
            this.rest = rest;
            this.modes = new SubjectModes(rest);
        }

        @Override
        public void add(List<Entry> entries) throws IOException, RestClientException {
            if (ignoresIds) {
                throw new IOException("it ignores the ids of imported schemas");
            }
            for (Entry entry : entries) {
                modes.inImportMode(entry.subject(), () -> {
                    int assigned = rest.registerSchema(entry.schema(), entry.subject(), NEXT_VERSION, entry.id());
                    if (assigned != entry.id()) {
                        ignoresIds = true;
                        throw otherId(entry, assigned);
                    }
                });
            }
        }

        @Override
        public void cleanUp(String subject) throws IOException, RestClientException {
            modes.endInterruptedImport(subject);
        }
    }

    /**
     * Apicurio accepts the IMPORT mode, but ignores the id. Its own import keeps the id of a schema's text. An ordinary registration
     * then finds that text by its hash, and adds subject and version.
     */
    final class Apicurio implements SchemaImport {

        private static final String MANIFEST = "{\"systemVersion\":\"3\",\"exportVersion\":\"3.0\"}";
        private static final String CONTENT =
                "{\"contentId\":%s,\"contentHash\":\"%s\",\"artifactType\":\"AVRO\",\"contentType\":\"application/json\"}";

        private final RestService rest;
        private final Supplier<RestService> ownApi;

        /** @param ownApi a client for {@code /apis/registry/v3} */
        Apicurio(RestService rest, Supplier<RestService> ownApi) {
            this.rest = rest;
            this.ownApi = ownApi;
        }

        @Override
        public void add(List<Entry> entries) throws IOException, RestClientException {
            // Apicurio's own import ignores modes.
            var modes = new SubjectModes(rest);
            for (Entry entry : entries) {
                modes.requireWritable(entry.subject());
            }
            ownApi.get()
                    .httpRequest(
                            "/admin/import?requireEmptyRegistry=false",
                            "POST",
                            archive(entries),
                            Map.of(
                                    "Content-Type", "application/zip",
                                    "Accept", "application/json",
                                    "X-Registry-Preserve-ContentId", "true"),
                            new TypeReference<Void>() {});
            for (Entry entry : entries) {
                int assigned = rest.registerSchema(entry.schema(), entry.subject());
                if (assigned != entry.id()) {
                    throw otherId(entry, assigned);
                }
            }
        }

        private static byte[] archive(List<Entry> entries) throws IOException {
            var bytes = new ByteArrayOutputStream();
            var ids = new HashSet<Integer>();
            try (var zip = new ZipOutputStream(bytes)) {
                write(zip, "refill.Manifest.json", MANIFEST);
                for (Entry entry : entries) {
                    if (ids.add(entry.id())) {
                        write(zip, entry.id() + ".Content.json", CONTENT.formatted(entry.id(), sha256(entry.schema())));
                        write(zip, entry.id() + ".Content.data", entry.schema());
                    }
                }
            }
            return bytes.toByteArray();
        }

        private static void write(ZipOutputStream zip, String name, String text) throws IOException {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(text.getBytes(UTF_8));
        }

        private static String sha256(String text) {
            try {
                return HexFormat.of()
                        .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JVM has SHA-256", e);
            }
        }
    }
}
