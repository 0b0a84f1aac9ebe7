package io.clusterjar.agent.internal.statics;

import java.lang.invoke.MethodHandle;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The static fields of one class in one process, and the state of their initialization, which follows the rules of
 * the JVM. Thread-safe, because threads outside the simulation share one more set of values.
 */
final class StaticValues {

    private final String className;
    private final MethodHandle initializer;
    private final Map<String, @Nullable Object> values = Collections.synchronizedMap(new HashMap<>());

    /** If the initializer blocks, other simulated threads wait for this lock in virtual time. */
    private final ReentrantLock initializing = new ReentrantLock();

    private volatile boolean initialized;
    private @Nullable Error failure;

    StaticValues(String className, MethodHandle initializer) {
        this.className = className;
        this.initializer = initializer;
    }

    boolean has(String field) {
        return values.containsKey(field);
    }

    @Nullable
    Object get(String field) {
        return values.get(field);
    }

    void put(String field, @Nullable Object value) {
        values.put(field, value);
    }

    /** Runs the initializer, unless it has completed or this thread is running it. */
    StaticValues initialize() {
        if (initialized || initializing.isHeldByCurrentThread()) {
            return this;
        }
        initializing.lock();
        try {
            if (failure != null) {
                throw (Error) new NoClassDefFoundError("Could not initialize class " + className).initCause(failure);
            }
            if (!initialized) {
                runInitializer();
            }
            return this;
        } finally {
            initializing.unlock();
        }
    }

    private void runInitializer() {
        try {
            initializer.invokeExact();
            initialized = true;
        } catch (Throwable thrown) {
            failure = thrown instanceof Error error ? error : new ExceptionInInitializerError(thrown);
            throw failure;
        }
    }
}
