package io.clusterjar.spring;

import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.internal.options.EdgeHandles;
import org.jspecify.annotations.Nullable;

/**
 * The random password of a machine that has neither a port nor a login. Spring's clients need a port, which every local
 * process could otherwise use. Thread-safe.
 */
final class GeneratedPassword {
    private volatile @Nullable String password;

    /** The builder decides at its start whether the password applies, after all customizers and files. */
    void offerTo(EdgeRedisBuilder builder) {
        password = EdgeHandles.generateDefaultPassword(builder);
    }

    /** Returns true if a property's value contains the password, as a URL does. */
    boolean occursIn(@Nullable Object value) {
        String current = password;
        return current != null && String.valueOf(value).contains(current);
    }
}
