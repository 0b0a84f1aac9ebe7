package io.clusterjar.runtime;

import io.clusterjar.engine.port.memory.Memory;
import java.lang.ref.WeakReference;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The heap budget of the nodes in one real-time runtime. Thread-safe.
 *
 * <p>Keys and in-memory files are refused once {@value #KEYS_PERCENT} percent of the JVM's heap is in use. Requests,
 * replies and data being loaded are refused at {@value #BUFFERS_PERCENT} percent. The rest is left to the application.
 * If the heap fills up anyway, nodes stall until a {@link MemoryReserve} can be allocated.
 *
 * <p>One allocation may take a quarter of the free space below its limit, because a replica in the same JVM repeats it,
 * and a growing array exists twice while it is copied.
 */
final class HeapBudget {
    private static final int KEYS_PERCENT = 70;
    private static final int BUFFERS_PERCENT = 88;
    /**
     * The limits without {@link System#gc()}, when garbage in the old generation counts as used. They lie above the
     * occupancy at which the collectors clean that generation by themselves, so garbage never blocks writes for long.
     */
    private static final int KEYS_PERCENT_WITH_GARBAGE = 82;

    private static final int BUFFERS_PERCENT_WITH_GARBAGE = 90;
    private static final int ALLOCATION_DIVISOR = 4;
    /** Divisor of the free space that a node may allocate without another heap check. */
    private static final int CREDIT_DIVISOR = 64;
    /** Divisor of the heap that must have been granted since the last collection to justify an early one. */
    private static final int GARBAGE_DIVISOR = 32;
    /** Otherwise, the pause between collections is this multiple of the last collection's duration. */
    private static final int GC_PAUSE_FACTOR = 5;
    /** Time after a failed wait for memory during which no thread waits again. */
    private static final long WAIT_COOLDOWN_NS = 1_000_000_000;

    /** Size of each garbage array allocated to force a collection. */
    private static final int FILLER_BYTES = 64 * 1024;

    /** An allocation that needs an emptier heap than this is refused without waiting for the collector. */
    private static final int MIN_AWAITED_PERCENT = 60;
    /** The longest wait for the collector to clean the old generation. It is well below a node timeout. */
    private static final long OLD_GARBAGE_WAIT_NS = 1_500_000_000;
    /** The time that the collector's own threads get between two collections of that wait. */
    private static final long MARKING_PAUSE_NS = 20_000_000;
    /** The least time from such a wait that was in vain to the next. */
    private static final long OLD_GARBAGE_COOLDOWN_NS = 15_000_000_000L;

    private static final byte[] EMPTY = {};

    private final Consumer<Runnable> executor;
    private final Runtime jvm = Runtime.getRuntime();
    private long usedWhenCollected;
    /** Bytes granted since the last collection. */
    private long grantedSince;

    private long nextCollectionNs = System.nanoTime();
    /** Bytes to grant before the old generation is assumed to have garbage again. A release sets it to 0. */
    private long bytesUntilOldGarbage;

    private long nextOldGarbageWaitNs = nextCollectionNs;

    /** No thread waits for memory before this time. */
    private volatile long cooldownEndNs = nextCollectionNs;
    /** Holds each garbage array briefly, so that the JIT cannot eliminate the allocation. */
    private volatile byte[] filler = EMPTY;

    private volatile boolean callsSystemGc = true;

    HeapBudget(Consumer<Runnable> executor) {
        this.executor = executor;
    }

    /** Leaves the choice of collection to the JVM. {@link System#gc()} stops all threads of the application. */
    void avoidSystemGc() {
        callsSystemGc = false;
    }

    /** Returns the budget for one node. */
    Memory share() {
        return new Share();
    }

    private long usedBytes() {
        return jvm.totalMemory() - jvm.freeMemory();
    }

    /**
     * Estimates the live heap, collecting garbage if that could show it to be below {@code maxBytes}. Between
     * collections the estimate is the last result plus later grants, so that refused requests do not cause repeated
     * full collections.
     */
    private synchronized long liveBytes(long maxBytes) {
        long beginNs = System.nanoTime();
        boolean mayBeGarbage =
                usedWhenCollected + grantedSince > maxBytes && grantedSince > jvm.maxMemory() / GARBAGE_DIVISOR;
        boolean mayBeOldGarbage = !callsSystemGc
                && maxBytes > jvm.maxMemory() / 100 * MIN_AWAITED_PERCENT
                && bytesUntilOldGarbage <= 0
                && beginNs - nextOldGarbageWaitNs >= 0;
        if (beginNs - nextCollectionNs >= 0
                || mayBeGarbage
                || (mayBeOldGarbage && usedWhenCollected + grantedSince > maxBytes)) {
            collect();
            long endNs = System.nanoTime();
            nextCollectionNs = endNs + (endNs - beginNs) * GC_PAUSE_FACTOR;
            if (mayBeOldGarbage) {
                awaitOldCollection(maxBytes, beginNs);
            }
            usedWhenCollected = usedBytes();
            grantedSince = 0;
        }
        return Math.min(usedBytes(), usedWhenCollected + grantedSince);
    }

    /**
     * Waits until at most {@code maxBytes} are in use. Data that has just been deleted is in the old generation, which G1
     * frees only after a concurrent marking and further collections. Its replacement would be refused meanwhile.
     */
    private void awaitOldCollection(long maxBytes, long beginNs) {
        Runnable step = () -> {
            LockSupport.parkNanos(MARKING_PAUSE_NS);
            collect();
        };
        if (!repeatUntil(() -> usedBytes() <= maxBytes, step, System::nanoTime, beginNs)) {
            bytesUntilOldGarbage = jvm.maxMemory() / 2;
            nextOldGarbageWaitNs = System.nanoTime() + OLD_GARBAGE_COOLDOWN_NS;
        }
    }

    /**
     * Repeats the collection that began at {@code beginNs}, and returns true once {@code done} holds. None starts that
     * would outlast the wait, because each one of the serial collector can stop the JVM for a second.
     */
    static boolean repeatUntil(BooleanSupplier done, Runnable collection, LongSupplier clockNs, long beginNs) {
        long endNs = beginNs + OLD_GARBAGE_WAIT_NS;
        long lastBeginNs = beginNs;
        while (!done.getAsBoolean()) {
            long nowNs = clockNs.getAsLong();
            if (nowNs - lastBeginNs >= endNs - nowNs) {
                return false;
            }
            lastBeginNs = nowNs;
            collection.run();
        }
        return true;
    }

    /** Forces a collection. If {@link System#gc()} is avoided or disabled, allocates garbage until one occurs. */
    private void collect() {
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        if (callsSystemGc) {
            System.gc();
        }
        try {
            for (long allocated = 0;
                    !garbage.refersTo(null) && allocated < jvm.maxMemory();
                    allocated += filler.length) {
                filler = new byte[FILLER_BYTES];
            }
        } catch (OutOfMemoryError _) {
            return; // the JVM collects before it throws
        } finally {
            filler = EMPTY;
        }
    }

    private synchronized void recordGrant(long bytes) {
        grantedSince += bytes;
        bytesUntilOldGarbage -= bytes;
    }

    private synchronized void collectSoon() {
        bytesUntilOldGarbage = 0;
        nextCollectionNs = System.nanoTime();
    }

    /** Waits for a {@link MemoryReserve}, unless such a wait has just failed. */
    private void awaitReserve() {
        if (System.nanoTime() - cooldownEndNs >= 0 && !MemoryReserve.awaitAvailable()) {
            cooldownEndNs = System.nanoTime() + WAIT_COOLDOWN_NS;
        }
    }

    private static void join(FutureTask<?> task) {
        Uninterruptibly.await(() -> {
            try {
                task.get();
            } catch (ExecutionException e) {
                Callables.rethrow(e.getCause());
            }
        });
    }

    private final class Share implements Memory {
        /** Bytes that may be granted before the next heap check. */
        private long bufferCredit;

        private long dataCredit;

        @Override
        public boolean canAllocate(long bytes) {
            if (bytes > bufferCredit) {
                long freeBytes = freeFor(bytes, callsSystemGc ? BUFFERS_PERCENT : BUFFERS_PERCENT_WITH_GARBAGE);
                bufferCredit = freeBytes / CREDIT_DIVISOR;
                return isGranted(bytes, freeBytes, bufferCredit);
            }
            bufferCredit -= bytes;
            return true;
        }

        @Override
        public boolean canStore(long bytes) {
            if (bytes > dataCredit) {
                long freeBytes = freeFor(bytes, callsSystemGc ? KEYS_PERCENT : KEYS_PERCENT_WITH_GARBAGE);
                dataCredit = freeBytes / CREDIT_DIVISOR;
                return isGranted(bytes, freeBytes, dataCredit);
            }
            dataCredit -= bytes;
            return true;
        }

        @Override
        public long capacityBytes() {
            return jvm.maxMemory();
        }

        private boolean isGranted(long bytes, long freeBytes, long creditBytes) {
            boolean fits = bytes < freeBytes / ALLOCATION_DIVISOR;
            recordGrant(fits ? bytes + creditBytes : creditBytes);
            return fits;
        }

        @Override
        public void preallocate(Runnable allocation) {
            try {
                executor.accept(() -> {
                    try {
                        allocation.run();
                    } catch (OutOfMemoryError _) {
                        collectSoon(); // preallocation is optional; the consumer allocates on demand
                    }
                });
            } catch (OutOfMemoryError _) {
                collectSoon(); // cannot start a background thread
            }
        }

        @Override
        public void runInParallel(Runnable foreground, Runnable background) {
            FutureTask<?> task = new FutureTask<>(background, null);
            try {
                executor.accept(task);
            } catch (OutOfMemoryError _) {
                collectSoon(); // cannot start a background thread
            }
            try {
                foreground.run();
            } finally {
                task.run(); // no effect if the background thread has started it
                join(task);
            }
        }

        @Override
        public void onReleased() {
            collectSoon();
        }

        @Override
        public void await() {
            awaitReserve();
        }

        /** Returns the free bytes below the limit. Garbage counts as used if the allocation fits regardless. */
        private long freeFor(long bytes, int percent) {
            long limitBytes = jvm.maxMemory() / 100 * percent;
            if (bytes > limitBytes / ALLOCATION_DIVISOR) {
                return 0;
            }
            long freeBytes = limitBytes - usedBytes();
            return bytes < freeBytes / ALLOCATION_DIVISOR
                    ? freeBytes
                    : Math.max(0, limitBytes - liveBytes(limitBytes - bytes * ALLOCATION_DIVISOR));
        }
    }
}
