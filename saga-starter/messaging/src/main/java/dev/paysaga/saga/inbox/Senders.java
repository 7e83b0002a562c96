package dev.paysaga.saga.inbox;

import dev.paysaga.wire.EventCatalog;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** Checks that a record comes from {@linkplain EventCatalog#senderOf its topic's sender}. This catches mistakes: any producer can set the header. */
public final class Senders {

    public enum Verdict {
        /** It comes from the topic's sender or an admitted one, or there is no check. */
        ADMITTED,
        /** It comes from another sender, and is applied because an earlier release created the database. */
        TOLERATED,
        /** It comes from another sender, and must have no effect. */
        REFUSED
    }

    private final EventCatalog catalog;
    private final AdmissionProperties settings;
    private final SingletonSupplier<Boolean> upgraded;

    /** @param upgraded whether a release without this check created the database; asked once, when it matters */
    Senders(EventCatalog catalog, AdmissionProperties settings, Supplier<Boolean> upgraded) {
        this.catalog = catalog;
        this.settings = settings;
        this.upgraded = SingletonSupplier.of(upgraded);
    }

    /** @param source the header {@code ce_source}; null if the record has none */
    public Verdict check(String topic, @Nullable String source) {
        String sender = catalog.senderOf(topic).orElse(null);
        boolean admitted = sender == null
                || sender.equals(source)
                || (source != null && settings.senders().contains(source));
        return admitted ? Verdict.ADMITTED : forOthers();
    }

    private Verdict forOthers() {
        return switch (settings.otherSenders()) {
            case APPLY -> Verdict.ADMITTED;
            case PARK -> Verdict.REFUSED;
            case PARK_UNLESS_UPGRADED -> upgraded.obtain() ? Verdict.TOLERATED : Verdict.REFUSED;
        };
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
        return Map.of("admitted", settings.senders(), "othersRefused", forOthers() == Verdict.REFUSED);
    }
}
