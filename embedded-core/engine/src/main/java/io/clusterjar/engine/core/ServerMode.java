package io.clusterjar.engine.core;

import java.util.Locale;

/** The mode of a server, as in the {@code redis_mode} field of {@code INFO}. */
public enum ServerMode {
    STANDALONE,
    CLUSTER,
    SENTINEL;

    /** Returns the name used by {@code INFO} and {@code HELLO}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
