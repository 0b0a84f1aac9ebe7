package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.RandomSource;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** A cryptographically secure random source. Thread-safe. */
final class SecureRandomSource implements RandomSource {
    private static final double DOUBLE_UNIT = 0x1.0p-53;

    /** Created on first use, because that is slow and most runtimes never need it. */
    private @Nullable SecureRandom source;

    private synchronized SecureRandom source() {
        SecureRandom current = source;
        if (current == null) {
            current = new SecureRandom();
            source = current;
        }
        return current;
    }

    @Override
    public long nextLong() {
        return source().nextLong();
    }

    @Override
    public int nextInt(int bound) {
        return source().nextInt(bound);
    }

    @Override
    public double nextDouble() {
        return (nextLong() >>> 11) * DOUBLE_UNIT;
    }

    @Override
    public RandomSource fork(String purpose) {
        return this;
    }
}
