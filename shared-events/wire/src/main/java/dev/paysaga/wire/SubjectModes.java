package dev.paysaga.wire;

import io.confluent.kafka.schemaregistry.client.rest.RestService;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Puts a subject into IMPORT mode and back, without overriding a mode that the registry's owner has set.
 *
 * <p>The registry does not record who set a mode. So each import first sets a marker: a mode on a second subject, which has no schemas.
 * From the marker, any replica can recognize the import of a killed process, and restore the subject's earlier mode.
 */
final class SubjectModes {

    private static final String READWRITE = "READWRITE";
    private static final String IMPORT = "IMPORT";

    /** Never has its own mode, so it shows what subjects inherit. {@code GET /mode} returns 404 in a context without its own mode. */
    private static final String UNUSED_SUBJECT = IdReservation.SUBJECT_PREFIX + "mode";

    // The values of a marker. READWRITE is avoided, because a registry may return it for a subject without a mode.
    private static final String HAD_NO_MODE = IMPORT;
    private static final String HAD_READWRITE = "READONLY";

    interface Registration {
        void run() throws IOException, RestClientException;
    }

    private final RestService rest;

    SubjectModes(RestService rest) {
        this.rest = rest;
    }

    /** @throws IOException also if the registry or the subject is not in READWRITE mode */
    void requireWritable(String subject) throws IOException, RestClientException {
        requireReadWrite("the registry", inheritedMode());
        requireReadWrite(subject, ownMode(subject));
    }

    /** @throws IOException also if the registry or the subject is not in READWRITE mode, apart from another refill's IMPORT */
    void inImportMode(String subject, Registration registration) throws IOException, RestClientException {
        requireReadWrite("the registry", inheritedMode());
        String mode = ownMode(subject);
        String marker = IMPORT.equals(mode) ? marker(subject) : null;
        if (marker == null) {
            requireReadWrite(subject, mode);
            marker = mode == null ? HAD_NO_MODE : HAD_READWRITE;
        }
        rest.setMode(marker, markerSubject(subject), true);
        try {
            // Without force, the mode is refused for a subject that has versions.
            rest.setMode(IMPORT, subject, true);
            registration.run();
        } finally {
            restore(subject, marker);
        }
    }

    /** If that import is still running in another process, it fails there and is repeated. */
    void endInterruptedImport(String subject) throws IOException, RestClientException {
        String marker = marker(subject);
        if (marker != null && isWritable(inheritedMode())) {
            restore(subject, marker);
        }
    }

    private void restore(String subject, String marker) throws IOException, RestClientException {
        if (IMPORT.equals(ownMode(subject))) {
            if (marker.equals(HAD_READWRITE)) {
                rest.setMode(READWRITE, subject);
            } else {
                deleteMode(subject);
            }
        }
        deleteMode(markerSubject(subject));
    }

    private @Nullable String marker(String subject) throws IOException, RestClientException {
        String mode = ownMode(markerSubject(subject));
        return HAD_NO_MODE.equals(mode) || HAD_READWRITE.equals(mode) ? mode : null;
    }

    private @Nullable String inheritedMode() throws IOException, RestClientException {
        return mode(UNUSED_SUBJECT, true);
    }

    private @Nullable String ownMode(String subject) throws IOException, RestClientException {
        return mode(subject, false);
    }

    private @Nullable String mode(String subject, boolean orInherited) throws IOException, RestClientException {
        try {
            return rest.getMode(subject, orInherited).getMode();
        } catch (RestClientException e) {
            if (e.getStatus() != 404) {
                throw e;
            }
            return null;
        }
    }

    private void deleteMode(String subject) throws IOException, RestClientException {
        try {
            rest.deleteSubjectMode(subject);
        } catch (RestClientException e) {
            // Another replica may have deleted it.
            if (e.getStatus() != 404) {
                throw e;
            }
        }
    }

    private static String markerSubject(String subject) {
        return UNUSED_SUBJECT + "-" + subject;
    }

    private static boolean isWritable(@Nullable String mode) {
        return mode == null || mode.equals(READWRITE);
    }

    private static void requireReadWrite(String name, @Nullable String mode) throws IOException {
        if (!isWritable(mode)) {
            throw new IOException(name + " is in " + mode + " mode, and a refill needs " + READWRITE);
        }
    }
}
