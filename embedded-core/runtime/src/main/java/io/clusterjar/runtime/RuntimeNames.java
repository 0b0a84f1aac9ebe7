package io.clusterjar.runtime;

import io.clusterjar.runtime.os.NameResolver;
import org.jspecify.annotations.Nullable;

/** The resolver of a real-time runtime. It is created on first use, because most tests need none. Thread-safe. */
final class RuntimeNames {
    private final String runtimeName;
    private @Nullable NameResolver resolver;
    private boolean closed;

    RuntimeNames(String runtimeName) {
        this.runtimeName = runtimeName;
    }

    synchronized NameResolver get() {
        if (resolver == null) {
            resolver =
                    new NameResolver(new SystemNameService("clusterjar-" + runtimeName + "-names"), System::nanoTime);
            if (closed) {
                resolver.close();
            }
        }
        return resolver;
    }

    void close() {
        NameResolver used;
        synchronized (this) {
            closed = true;
            used = resolver;
        }
        if (used != null) {
            used.close();
        }
    }
}
