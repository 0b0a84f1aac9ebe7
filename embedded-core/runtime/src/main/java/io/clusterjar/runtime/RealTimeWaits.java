package io.clusterjar.runtime;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link NodeRuntime#await} and {@link NodeRuntime#poll} in real time. Used by any thread that is not a
 * loop's.
 */
final class RealTimeWaits {
    private final RealTimeRuntime runtime;
    private final IterationNotifier notifier;

    /**
     * The deadline of the poll whose condition this thread is evaluating. It also ends waits inside that condition,
     * such as that of an in-process client for its reply.
     */
    @SuppressWarnings("ThreadLocalUsage") // belongs to one runtime, and is removed when the poll returns
    private final ThreadLocal<@Nullable Long> enclosingEndNs = new ThreadLocal<>();

    RealTimeWaits(RealTimeRuntime runtime, IterationNotifier notifier) {
        this.runtime = runtime;
        this.notifier = notifier;
    }

    boolean await(BooleanSupplier condition, Duration timeout, Duration fastForward) {
        long endNs = endNs(timeout);
        return fastForward.isZero()
                ? notifier.await(() -> runtime.inspect(condition::getAsBoolean), endNs)
                : fastForward(fastForward, condition, endNs);
    }

    boolean poll(BooleanSupplier condition, Duration timeout, Duration fastForward) {
        long endNs = endNs(timeout);
        Long outerEndNs = enclosingEndNs.get();
        enclosingEndNs.set(endNs);
        try {
            return pollUntil(condition, endNs, fastForward);
        } finally {
            if (outerEndNs == null) {
                enclosingEndNs.remove();
            } else {
                enclosingEndNs.set(outerEndNs);
            }
        }
    }

    private boolean pollUntil(BooleanSupplier condition, long endNs, Duration fastForward) {
        BooleanSupplier checked = () -> {
            if (runtime.isClosed()) {
                throw new RuntimeClosedException("The deployment was closed during the call");
            }
            return condition.getAsBoolean();
        };
        for (Duration passed = Duration.ZERO;
                passed.compareTo(fastForward) < 0;
                passed = passed.plus(NodeRuntime.POLL_STEP)) {
            if (checked.getAsBoolean()) {
                return true;
            }
            if (hasPassed(endNs)) {
                return false;
            }
            fastForward(NodeRuntime.POLL_STEP, () -> false, endNs);
        }
        return notifier.await(checked, endNs); // other threads need real time, however much cluster time has passed
    }

    /** Advances the clock by {@code duration}, or until the condition holds or real time reaches {@code endNs}. */
    private boolean fastForward(Duration duration, BooleanSupplier condition, long endNs) {
        runtime.time().prepareAdvance();
        return runtime.advance(duration.toNanos(), condition, new BooleanSupplier() {
            @Override
            public boolean getAsBoolean() {
                return hasPassed(endNs);
            }
        });
    }

    private long endNs(Duration timeout) {
        long endNs = System.nanoTime() + timeout.toNanos();
        Long outerEndNs = enclosingEndNs.get();
        return outerEndNs != null && outerEndNs - endNs < 0 ? outerEndNs : endNs;
    }

    private static boolean hasPassed(long endNs) {
        return System.nanoTime() - endNs > 0;
    }
}
