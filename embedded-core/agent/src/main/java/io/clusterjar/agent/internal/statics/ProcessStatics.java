package io.clusterjar.agent.internal.statics;

import io.clusterjar.agent.internal.process.SimProcess;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The classes that one process has used. Only the thread that has control of the simulation uses it. */
final class ProcessStatics {

    /** A power of two. */
    private static final int CACHE_SIZE = 2048;

    private final Map<String, StaticValues> byClass = new LinkedHashMap<>();

    /** The values that were used last, by the hash of their class. Every access to a static field looks here. */
    private final @Nullable StaticValues[] cache = new StaticValues[CACHE_SIZE];

    static ProcessStatics of(SimProcess process) {
        if (process.statics() instanceof ProcessStatics statics) {
            return statics;
        }
        ProcessStatics created = new ProcessStatics();
        process.setStatics(created);
        return created;
    }

    @Nullable
    StaticValues find(String className) {
        int index = className.hashCode() & (CACHE_SIZE - 1);
        StaticValues values = cache[index];
        if (values == null || !values.className().equals(className)) {
            values = byClass.get(className);
            cache[index] = values;
        }
        return values;
    }

    void add(StaticValues values) {
        byClass.put(values.className(), values);
    }

    /** Returns the class whose initializer the calling thread has entered last and not left, or null. */
    @Nullable
    StaticValues innermostInitializer() {
        return byClass.values().stream()
                .filter(StaticValues::isInitializingOnThisThread)
                .reduce((_, inner) -> inner)
                .orElse(null);
    }
}
