package io.clusterjar.runtime.tls;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A key ring that is created at its first use, and never after it was deleted. Thread-safe. */
public final class LazyKeyRing {
    private final Supplier<KeyRing> source;
    private @Nullable KeyRing ring;
    private boolean deleted;

    public LazyKeyRing(KeyRing ring) {
        this.source = () -> ring;
        this.ring = ring;
    }

    /** Reads {@code certificates} at the first call of {@link #get()}. */
    public LazyKeyRing(UserCertificates certificates) {
        this.source = certificates::read;
    }

    /**
     * Returns the key ring.
     *
     * @throws IllegalStateException if its files cannot be read, or if it was deleted before its first use
     */
    public synchronized KeyRing get() {
        if (ring == null) {
            if (deleted) {
                throw new IllegalStateException("The certificates are not available because the deployment is closed");
            }
            ring = source.get();
        }
        return ring;
    }

    /** Deletes the temporary files, if there are any. */
    public synchronized void delete() {
        deleted = true;
        if (ring != null) {
            ring.delete();
        }
    }
}
