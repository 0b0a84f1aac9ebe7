package io.clusterjar.frameworks;

import io.clusterjar.engine.util.LazyLogger;

/** Gives the front ends the engine's loggers, which do not throw if the user's logging set-up fails. */
public final class Loggers {
    private Loggers() {}

    public static System.Logger of(String name) {
        return LazyLogger.of(name);
    }
}
