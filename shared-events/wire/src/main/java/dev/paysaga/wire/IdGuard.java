package dev.paysaga.wire;

import dev.paysaga.wire.SchemaIdStore.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the registry with a service's {@link OwnIds}, and restores those that it has lost. If that fails, or an id has another
 * meaning, there is a {@link #fault} until a later comparison succeeds. An outage of the registry neither causes nor ends a fault.
 */
final class IdGuard {

    /** Services that restore a shared subject at the same time can make each other fail. Progress restarts the count. */
    private static final int REFILL_ATTEMPTS = 3;

    private static final int LOCK_TIMEOUT_SECONDS = 10;

    private static final Logger log = LoggerFactory.getLogger(IdGuard.class);

    private final RegistryApi registry;
    private final Refill refill;
    private final OwnIds own;
    private final ReentrantLock comparing = new ReentrantLock();

    /** The numbers of the latest comparisons that began and that finished. */
    private final AtomicLong begun = new AtomicLong();

    private long finished;

    /** What this process publishes with: the texts before their registration, the ids after it. */
    private final Set<String> publishedTexts = ConcurrentHashMap.newKeySet();

    private final Set<Integer> publishedIds = ConcurrentHashMap.newKeySet();

    /** Subjects that may have versions from earlier releases or other producers. */
    private final Set<String> unlisted = ConcurrentHashMap.newKeySet();

    private volatile @Nullable String fault;
    private volatile boolean mayRead = true;

    IdGuard(RegistryApi registry, Refill refill, SchemaIdStore store) {
        this.registry = registry;
        this.refill = refill;
        this.own = new OwnIds(store);
    }

    @Nullable
    String fault() {
        return fault;
    }

    void requireNoFault() {
        String known = fault;
        if (known != null) {
            throw new RegistryUnavailable(known, null);
        }
    }

    /** Fails unless the registry has the earlier ids, since an empty one would assign them to these schemas. */
    void prepareToRegister(Collection<String> schemas) {
        own.load();
        publishedTexts.addAll(schemas);
        compareAll();
        requireNoFault();
    }

    /** Fails if the entry contradicts an earlier one. */
    void addRegistered(Entry entry) {
        own.add(accept(entry));
        publishedIds.add(entry.id());
        unlisted.add(entry.subject());
    }

    /** The entry with the registry's own text. For a login that may not read, this is the only comparison. */
    private Entry accept(Entry registered) {
        Entry known = own.withId(registered.id()).orElse(null);
        if (known != null) {
            if (!SchemaTexts.meanTheSame(known.schema(), registered.schema())) {
                throw new RegistryUnavailable(contradiction(known, registered.schema()), null);
            }
            return new Entry(known.id(), registered.subject(), known.schema());
        }
        String text = read(registered.id());
        if (text != null && SchemaTexts.meanTheSame(text, registered.schema())) {
            return new Entry(registered.id(), registered.subject(), text);
        }
        for (Entry earlier : own.all()) {
            if (earlier.subject().equals(registered.subject())
                    && earlier.schema().equals(registered.schema())) {
                throw new RegistryUnavailable(
                        "the schema registry has changed the id of " + earlier.subject() + " from " + earlier.id()
                                + " to " + registered.id(),
                        null);
            }
        }
        return registered;
    }

    /** Null unless the id is one of the service's own. */
    @Nullable
    Schema ownSchema(int id) {
        return own.withId(id).map(entry -> SchemaTexts.parse(entry.schema())).orElse(null);
    }

    /** Notes a schema that was read from the registry: it may be a new version in one of the service's subjects. */
    void noteRead(int id, Schema schema) {
        if (own.withId(id).isPresent()) {
            return;
        }
        own.all().stream()
                .map(Entry::subject)
                .filter(subject -> subject.endsWith("-" + schema.getFullName()))
                .forEach(unlisted::add);
    }

    boolean expectsRestoreOf(int id) {
        return refill.isUnderWayFor(id);
    }

    /** One request, for the id that a registry from a backup is most likely to lack. */
    boolean seemsIntact() {
        Entry newest =
                publishedIds.stream().max(Integer::compare).flatMap(own::withId).orElse(null);
        if (newest == null || !mayRead) {
            return fault == null;
        }
        String found = read(newest.id());
        return fault == null && found != null && SchemaTexts.meanTheSame(found, newest.schema());
    }

    /** Compares all ids, and restores the missing ones. */
    void compareAll() {
        long begunBefore = begun.get();
        lock();
        try {
            // Requests that reach a starting service all come here. They share the next comparison, instead of making
            // one each.
            if (finished > begunBefore) {
                return;
            }
            long number = begun.incrementAndGet();
            String found = compareAndRefill();
            if (found == null && mayRead && !own.all().isEmpty()) {
                refill.cleanUp(own.all());
            }
            finished = number;
            if (found != null && !found.equals(fault)) {
                log.error("This replica is not ready and publishes no events: {}", found);
            } else if (found == null && fault != null) {
                log.info("The schema registry has this service's schema ids again");
            }
            fault = found;
        } finally {
            comparing.unlock();
        }
    }

    private @Nullable String compareAndRefill() {
        int fewestMissing = Integer.MAX_VALUE;
        int attempt = 0;
        while (true) {
            List<Entry> present = new ArrayList<>();
            List<Entry> missing = new ArrayList<>();
            for (Entry entry : own.all()) {
                String found = read(entry.id());
                if (!mayRead) {
                    return fault;
                }
                if (found != null && !SchemaTexts.meanTheSame(found, entry.schema())) {
                    // Nothing is imported: this may be the wrong registry.
                    return contradiction(entry, found);
                }
                (found == null ? missing : present).add(entry);
            }
            // A loss takes the later versions, too. So this one was deleted on purpose.
            missing.removeIf(entry -> !isPublished(entry) && hasVersionAfter(entry.id(), entry.subject(), present));
            if (missing.isEmpty()) {
                return null;
            }
            attempt = missing.size() < fewestMissing ? 1 : attempt + 1;
            fewestMissing = Math.min(fewestMissing, missing.size());
            String failure = refill.restore(missing);
            if (failure == null) {
                log.warn("The schema registry had lost {}. They were restored with their ids", describe(missing));
                return null;
            }
            if (attempt == REFILL_ATTEMPTS) {
                String loss = "the schema registry has lost " + describe(missing) + ", and " + failure;
                if (missing.stream()
                        .anyMatch(entry -> isPublished(entry) || !hasVersionAfter(0, entry.subject(), present))) {
                    return loss + ". Restore the registry from its backup, or allow the import";
                }
                log.warn("Events of versions that this service does not publish may be parked: {}", loss);
                return null;
            }
        }
    }

    /** Adds the other versions of the service's subjects. Outboxes, parked events and topics may have their ids. */
    void listVersions() {
        for (String subject : List.copyOf(unlisted)) {
            try {
                List<Entry> versions = registry.versions(subject);
                boolean news = !own.all().containsAll(versions);
                if (news && !seemsIntact()) {
                    return;
                }
                versions.forEach(own::add);
            } catch (RegistryUnavailable e) {
                if (!RegistryApi.isRefused(e.getCause())) {
                    throw e;
                }
                log.info(
                        "Only the versions that this service registers can be restored after a loss: {}",
                        e.getMessage());
            }
            unlisted.remove(subject);
        }
    }

    /** Call it outside transactions. */
    void save() {
        own.save();
    }

    /** Null if the id is unknown, or the login may only register. */
    private @Nullable String read(int id) {
        try {
            String schema = registry.schema(id);
            mayRead = true;
            return schema;
        } catch (RegistryUnavailable e) {
            if (!RegistryApi.isDenied(e.getCause())) {
                throw e;
            }
            if (mayRead) {
                log.warn("A loss of the registry's schemas is only noticed at a start: {}", e.getMessage());
            }
            mayRead = false;
            return null;
        }
    }

    private void lock() {
        try {
            if (!comparing.tryLock(LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new RegistryUnavailable("the comparison with the schema registry has not ended yet", null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RegistryUnavailable("the comparison with the schema registry was interrupted", e);
        }
    }

    private boolean isPublished(Entry entry) {
        return publishedIds.contains(entry.id()) || publishedTexts.contains(entry.schema());
    }

    private static boolean hasVersionAfter(int id, String subject, List<Entry> entries) {
        return entries.stream().anyMatch(other -> other.subject().equals(subject) && other.id() > id);
    }

    private static String describe(List<Entry> missing) {
        Entry first = missing.getFirst();
        return missing.size() + " of this service's schemas, such as id " + first.id() + " of " + first.subject();
    }

    private static String contradiction(Entry entry, String found) {
        return "schema id " + entry.id() + " belongs to " + entry.subject()
                + ", but the schema registry now has another"
                + " schema under it: " + SchemaTexts.name(found)
                + ". Check the registry's address, or restore the registry from its backup";
    }
}
