package io.clusterjar.runtime;

import java.time.Duration;
import java.util.function.BooleanSupplier;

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
    private final ScopedValue<Long> enclosingEndNs = ScopedValue.newInstance();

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
        return ScopedValue.where(enclosingEndNs, endNs).call(() -> pollUntil(condition, endNs, fastForward));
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
        long outerEndNs = enclosingEndNs.isBound() ? enclosingEndNs.get() : endNs;
        return outerEndNs - endNs < 0 ? outerEndNs : endNs;
    }

    private static boolean hasPassed(long endNs) {
        return System.nanoTime() - endNs > 0;
    }
}
