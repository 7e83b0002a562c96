package dev.paysaga.console.action;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The page on which an operator confirms transfers before they are made.
 *
 * @param label of the action
 * @param purpose what the operator chose the transfers for; empty if there was no choice
 * @param warning null for none
 * @param fields of the form, by name
 */
public record Confirmation(
        String label,
        List<PlannedTransfer> transfers,
        String purpose,
        @Nullable String warning,
        Map<String, List<String>> fields) {

    /** Without a purpose. */
    public Confirmation(
            String label, List<PlannedTransfer> transfers, @Nullable String warning, Map<String, List<String>> fields) {
        this(label, transfers, "", warning, fields);
    }

    /** The form sends this back as {@code confirmed}, so that a confirmation applies only to what was shown. */
    public static String digest(List<PlannedTransfer> transfers, String purpose) {
        return UUID.nameUUIDFromBytes((transfers + purpose).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    public static boolean covers(String confirmed, List<PlannedTransfer> transfers) {
        return covers(confirmed, transfers, "");
    }

    public static boolean covers(String confirmed, List<PlannedTransfer> transfers, String purpose) {
        return transfers.isEmpty() || confirmed.equals(digest(transfers, purpose));
    }
}
