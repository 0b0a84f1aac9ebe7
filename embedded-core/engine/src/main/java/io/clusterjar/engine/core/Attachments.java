package io.clusterjar.engine.core;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Per-connection state of higher-level packages, with one object per type. */
final class Attachments {
    private final List<Object> all = new ArrayList<>(2);

    <T> @Nullable T find(Class<T> type) {
        for (int i = 0; i < all.size(); i++) {
            if (type.isInstance(all.get(i))) {
                return type.cast(all.get(i));
            }
        }
        return null;
    }

    /** Returns the attachment of the given type, creating it if necessary. */
    <T> T get(Class<T> type, Supplier<T> factory) {
        T existing = find(type);
        if (existing != null) {
            return existing;
        }
        T created = factory.get();
        all.add(created);
        return created;
    }
}
