package dev.paysaga.saga.inbox;

import dev.paysaga.wire.EventCatalog;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Checks that a record comes from {@linkplain EventCatalog#senderOf its topic's sender}. This catches mistakes: any producer can set the header. */
public final class Senders {

    public enum Verdict {
        /** It comes from the topic's sender or an admitted one, or the topic has no declared sender. */
        ADMITTED,
        /** It comes from another sender, and must have no effect. */
        REFUSED
    }

    private final EventCatalog catalog;
    private final AdmissionProperties settings;

    Senders(EventCatalog catalog, AdmissionProperties settings) {
        this.catalog = catalog;
        this.settings = settings;
    }

    /** @param source the header {@code ce_source}; null if the record has none */
    public Verdict check(String topic, @Nullable String source) {
        String sender = catalog.senderOf(topic).orElse(null);
        boolean admitted = sender == null
                || sender.equals(source)
                || (source != null && settings.senders().contains(source));
        return admitted ? Verdict.ADMITTED : Verdict.REFUSED;
    }

    /** Why a record of another sender is parked, and what to send instead. */
    String explain(String topic, @Nullable String source, String type) {
        return "only " + catalog.senderOf(topic).orElseThrow() + " publishes to " + topic + ", and this record "
                + (source == null ? "has no ce_source" : "is from " + StringUtils.truncate(source)) + ". "
                + catalog.requestInsteadOf(type).map(advice -> advice + ". ").orElse("")
                + "If its sender has replaced that service, add its ce_source to saga.admission.senders";
    }

    /** For {@code /actuator/info}, where the command line reads it before it publishes. */
    Map<String, Object> info() {
        return Map.of("admitted", settings.senders());
    }
}
