package io.clusterjar.control.session;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Holds the session that {@code ?deployment=demo} addresses, and owns its deployment. Thread-safe. */
public final class DemoHolder implements SessionState {
    private final AtomicReference<@Nullable Session> current = new AtomicReference<>();
    private volatile boolean closed;

    DemoHolder() {}

    /** Returns the session of the running demo. */
    public Optional<Session> current() {
        return Optional.ofNullable(current.get());
    }

    /** Makes {@code next} the demo's session, and closes the previous session and its deployment. */
    public void replace(@Nullable Session next) {
        Session previous = current.getAndSet(next);
        if (previous != null) {
            try {
                previous.close();
            } finally {
                previous.deployment().close();
            }
        }
        if (closed && next != null) {
            replace(null);
        }
    }

    @Override
    public void close() {
        closed = true;
        replace(null);
    }
}
