package dev.paysaga.saga.inbox;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A record's headers, decoded at their first use: participants rarely read them. */
final class LazyHeaders extends AbstractMap<String, String> {
    private final Supplier<Map<String, String>> source;
    private @Nullable Map<String, String> decoded;

    LazyHeaders(Supplier<Map<String, String>> source) {
        this.source = source;
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        if (decoded == null) {
            decoded = Map.copyOf(source.get());
        }
        return decoded.entrySet();
    }
}
