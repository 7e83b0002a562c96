package dev.paysaga.wire;

import dev.paysaga.wire.SchemaIdStore.Entry;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.client.rest.RestService;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the registry's present content. Confluent's usual client would respond from its cache. */
final class RegistryApi {

    /**
     * Error codes of Confluent's API for an unknown schema id. A 404 without such a code can also mean a wrong address. Apicurio
     * answers "subject not found" for the schema of a deleted subject, until it has cleaned up an hour later.
     */
    private static final Set<Integer> NO_SUCH_SCHEMA = Set.of(40403, 40401);

    private final RestService rest;

    RegistryApi(RestService rest) {
        this.rest = rest;
    }

    /** Null if the id is unknown. */
    @Nullable
    String schema(int id) {
        try {
            return rest.getId(id).getSchemaString();
        } catch (RestClientException e) {
            if (isNotFound(e)) {
                return null;
            }
            throw new RegistryUnavailable("the schema registry did not return schema id " + id + status(e), e);
        } catch (IOException e) {
            throw new RegistryUnavailable("the schema registry cannot be reached for schema id " + id, e);
        }
    }

    /** The subject's Avro schemas. Those with references are left out, because they cannot be restored alone. */
    List<Entry> versions(String subject) {
        var entries = new ArrayList<Entry>();
        try {
            for (int number : rest.getAllVersions(subject)) {
                var version = rest.getVersion(subject, number);
                boolean avro = version.getSchemaType() == null || AvroSchema.TYPE.equals(version.getSchemaType());
                if (avro
                        && (version.getReferences() == null
                                || version.getReferences().isEmpty())) {
                    entries.add(new Entry(version.getId(), subject, version.getSchema()));
                }
            }
        } catch (RestClientException e) {
            if (!isNotFound(e)) {
                throw new RegistryUnavailable("the schema registry did not list " + subject + status(e), e);
            }
        } catch (IOException e) {
            throw new RegistryUnavailable("the schema registry cannot be reached to list " + subject, e);
        }
        return entries;
    }

    static boolean isNotFound(RestClientException e) {
        return NO_SUCH_SCHEMA.contains(e.getErrorCode());
    }

    static boolean isDenied(@Nullable Throwable failure) {
        return failure instanceof RestClientException e && (e.getStatus() == 401 || e.getStatus() == 403);
    }

    /** Also by a proxy that passes on only some requests. */
    static boolean isRefused(@Nullable Throwable failure) {
        return isDenied(failure)
                || (failure instanceof RestClientException e && (e.getStatus() == 404 || e.getStatus() == 405));
    }

    static String status(RestClientException e) {
        return ": HTTP " + e.getStatus()
                + (isDenied(e) ? "; check the registry credentials and their permissions" : "");
    }
}
