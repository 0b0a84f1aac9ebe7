package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.process.Task;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One process' substitutes for the monitors of objects that exist once per JVM: classes, interned strings, enum
 * constants and cached numbers. Otherwise {@code static synchronized} would exclude the other instances, and hide the
 * lack of a distributed lock. Libraries keep the real monitors, because they share their static fields.
 */
final class PrivateMonitors {
    private final IdentityHashMap<Object, Object> substitutes = new IdentityHashMap<>();

    private PrivateMonitors() {}

    /** Returns the object whose monitor the application's own code uses in place of this one's. */
    static @Nullable Object substitute(@Nullable Object monitor) {
        boolean shared = monitor instanceof Class
                || monitor instanceof String
                || monitor instanceof Enum
                || monitor instanceof Integer
                || monitor instanceof Long
                || monitor instanceof Boolean;
        // An abandoned thread must leave the monitors that it entered, so the task need not have control.
        Task task = shared ? Task.of(Thread.currentThread()) : null;
        if (task == null) {
            return monitor;
        }
        return task.process()
                .attachment(PrivateMonitors.class, _ -> new PrivateMonitors())
                .substitutes
                .computeIfAbsent(monitor, _ -> new Object());
    }

    /** Returns the substitute if the calling thread holds its monitor, and otherwise the object itself. */
    static Object held(Object monitor) {
        Object substitute = substitute(monitor);
        return substitute != null && substitute != monitor && Thread.holdsLock(substitute) ? substitute : monitor;
    }
}
