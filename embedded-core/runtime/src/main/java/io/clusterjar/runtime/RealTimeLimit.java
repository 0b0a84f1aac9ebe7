package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.TimeLimits;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** A condition that becomes true after a duration of real time. Thread-safe. */
public final class RealTimeLimit implements BooleanSupplier {
    private final long endNs;

    private RealTimeLimit(long endNs) {
        this.endNs = endNs;
    }

    /** Returns a condition that becomes true after {@code realTimeLimit}, which is zero to 50 years. */
    public static RealTimeLimit startingNow(Duration realTimeLimit) {
        TimeLimits.check("realTimeLimit", Objects.requireNonNull(realTimeLimit, "realTimeLimit"));
        return new RealTimeLimit(System.nanoTime() + realTimeLimit.toNanos());
    }

    @Override
    public boolean getAsBoolean() {
        return System.nanoTime() - endNs >= 0;
    }
}
