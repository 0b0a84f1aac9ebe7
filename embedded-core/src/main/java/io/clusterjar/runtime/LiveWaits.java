package io.clusterjar.runtime;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Implements {@link World#await} and {@link World#poll} in real time. Used by any thread that is not a loop's. */
final class LiveWaits {
    private final LiveWorld world;
    private final TurnObservers observers;

    /**
     * The deadline of the poll whose condition this thread is evaluating. It also ends waits inside that condition,
     * such as that of an in-process client for its reply.
     */
    @SuppressWarnings("ThreadLocalUsage") // belongs to one runtime, and is removed when the poll returns
    private final ThreadLocal<@Nullable Long> enclosingEndNs = new ThreadLocal<>();

    LiveWaits(LiveWorld world, TurnObservers observers) {
        this.world = world;
        this.observers = observers;
    }

    boolean await(BooleanSupplier condition, Duration deadline, Duration fastForward) {
        long endNs = endNs(deadline);
        return fastForward.isZero()
                ? observers.await(() -> world.look(condition::getAsBoolean), endNs)
                : fastForward(fastForward, condition, endNs);
    }

    boolean poll(BooleanSupplier condition, Duration deadline, Duration fastForward) {
        long endNs = endNs(deadline);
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
            if (world.isClosed()) {
                throw new WorldClosedException("The deployment was closed during the call");
            }
            return condition.getAsBoolean();
        };
        for (Duration passed = Duration.ZERO; passed.compareTo(fastForward) < 0; passed = passed.plus(World.STRIDE)) {
            if (checked.getAsBoolean()) {
                return true;
            }
            if (hasPassed(endNs)) {
                return false;
            }
            fastForward(World.STRIDE, () -> false, endNs);
        }
        return observers.await(checked, endNs); // other threads need real time, however much cluster time has passed
    }

    /** Advances the clock by {@code duration}, or until the condition holds or real time reaches {@code endNs}. */
    private boolean fastForward(Duration duration, BooleanSupplier condition, long endNs) {
        world.time().prepareAdvance();
        return world.advance(duration.toNanos(), condition, () -> hasPassed(endNs));
    }

    private long endNs(Duration deadline) {
        long endNs = System.nanoTime() + deadline.toNanos();
        Long outerEndNs = enclosingEndNs.get();
        return outerEndNs != null && outerEndNs - endNs < 0 ? outerEndNs : endNs;
    }

    private static boolean hasPassed(long endNs) {
        return System.nanoTime() - endNs > 0;
    }
}
