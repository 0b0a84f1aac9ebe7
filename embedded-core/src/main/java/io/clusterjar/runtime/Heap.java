package io.clusterjar.runtime;

import io.clusterjar.base.Memory;
import java.lang.ref.WeakReference;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/**
 * The heap budget of the nodes in one real-time runtime. Thread-safe.
 *
 * <p>Keys and in-memory files are refused once {@value #KEYS_PERCENT} percent of the JVM's heap is in use. Requests,
 * replies and data being loaded are refused at {@value #BUFFERS_PERCENT} percent. The rest is left to the application.
 * If the heap fills up anyway, nodes stall until a {@link Reserve} can be allocated.
 *
 * <p>One allocation may take a quarter of the free space below its limit, because a replica in the same JVM repeats it,
 * and a growing array exists twice while it is copied.
 */
final class Heap {
    private static final int KEYS_PERCENT = 70;
    private static final int BUFFERS_PERCENT = 88;
    private static final int CLAIM_PART = 4;
    /** Divisor of the free space that a node may allocate without another heap check. */
    private static final int UNASKED_PART = 64;
    /** Divisor of the heap that must have been granted since the last collection to justify an early one. */
    private static final int GARBAGE_PART = 32;
    /** Otherwise, the pause between collections is this multiple of the last collection's duration. */
    private static final int REST_PART = 5;
    /** Time after a failed wait for memory during which no thread waits again. */
    private static final long IMPATIENCE_NS = 1_000_000_000;

    /** Size of each garbage array allocated to force a collection. */
    private static final int LITTER_BYTES = 64 * 1024;

    private static final byte[] NOTHING = {};

    private final Consumer<Runnable> beside;
    private final Runtime jvm = Runtime.getRuntime();
    private long usedWhenCollected;
    /** Bytes granted since the last collection. */
    private long grantedSince;

    private long nextCollectionNs = System.nanoTime();
    /** No thread waits for memory before this time. */
    private volatile long patientAgainNs = nextCollectionNs;
    /** Holds each garbage array briefly, so that the JIT cannot eliminate the allocation. */
    private volatile byte[] litter = NOTHING;

    Heap(Consumer<Runnable> beside) {
        this.beside = beside;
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
    private synchronized long usedBytesCollected(long mostBytes) {
        long beginNs = System.nanoTime();
        boolean mayBeGarbage =
                usedWhenCollected + grantedSince > mostBytes && grantedSince > jvm.maxMemory() / GARBAGE_PART;
        if (beginNs - nextCollectionNs >= 0 || mayBeGarbage) {
            collect();
            long endNs = System.nanoTime();
            nextCollectionNs = endNs + (endNs - beginNs) * REST_PART;
            usedWhenCollected = usedBytes();
            grantedSince = 0;
        }
        return Math.min(usedBytes(), usedWhenCollected + grantedSince);
    }

    /** Forces a collection. With {@code -XX:+DisableExplicitGC}, allocates garbage until one occurs. */
    private void collect() {
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        System.gc();
        try {
            for (long made = 0; !garbage.refersTo(null) && made < jvm.maxMemory(); made += litter.length) {
                litter = new byte[LITTER_BYTES];
            }
        } catch (OutOfMemoryError e) {
            return; // the JVM collects before it throws
        } finally {
            litter = NOTHING;
        }
    }

    private synchronized void granted(long bytes) {
        grantedSince += bytes;
    }

    private synchronized void collectSoon() {
        nextCollectionNs = System.nanoTime();
    }

    /** Waits for a {@link Reserve}, unless such a wait has just failed. */
    private void awaitReserve() {
        if (System.nanoTime() - patientAgainNs >= 0 && !Reserve.comesBack()) {
            patientAgainNs = System.nanoTime() + IMPATIENCE_NS;
        }
    }

    private static void join(FutureTask<?> task) {
        Uninterrupted.until(() -> {
            try {
                task.get();
            } catch (ExecutionException e) {
                Calls.rethrow(e.getCause());
            }
        });
    }

    private final class Share implements Memory {
        /** Bytes that may be granted before the next heap check. */
        private long unaskedToLend;

        private long unaskedToKeep;

        @Override
        public boolean lends(long bytes) {
            if (bytes > unaskedToLend) {
                long freeBytes = freeFor(bytes, BUFFERS_PERCENT);
                unaskedToLend = freeBytes / UNASKED_PART;
                return isGranted(bytes, freeBytes, unaskedToLend);
            }
            unaskedToLend -= bytes;
            return true;
        }

        @Override
        public boolean keeps(long bytes) {
            if (bytes > unaskedToKeep) {
                long freeBytes = freeFor(bytes, KEYS_PERCENT);
                unaskedToKeep = freeBytes / UNASKED_PART;
                return isGranted(bytes, freeBytes, unaskedToKeep);
            }
            unaskedToKeep -= bytes;
            return true;
        }

        private boolean isGranted(long bytes, long freeBytes, long unaskedBytes) {
            boolean fits = bytes < freeBytes / CLAIM_PART;
            granted(fits ? bytes + unaskedBytes : unaskedBytes);
            return fits;
        }

        @Override
        public void ahead(Runnable allocation) {
            try {
                beside.accept(() -> {
                    try {
                        allocation.run();
                    } catch (OutOfMemoryError e) {
                        collectSoon(); // preallocation is optional; the consumer allocates on demand
                    }
                });
            } catch (OutOfMemoryError e) {
                collectSoon(); // cannot start a background thread
            }
        }

        @Override
        public void fill(Runnable mine, Runnable other) {
            FutureTask<?> task = new FutureTask<>(other, null);
            try {
                beside.accept(task);
            } catch (OutOfMemoryError e) {
                collectSoon(); // cannot start a background thread
            }
            try {
                mine.run();
            } finally {
                task.run(); // no effect if the background thread has started it
                join(task);
            }
        }

        @Override
        public void released() {
            collectSoon();
        }

        @Override
        public void await() {
            awaitReserve();
        }

        /** Returns the free bytes below the limit. Garbage counts as used if the allocation fits regardless. */
        private long freeFor(long bytes, int percent) {
            long markBytes = jvm.maxMemory() / 100 * percent;
            if (bytes > markBytes / CLAIM_PART) {
                return 0;
            }
            long freeBytes = markBytes - usedBytes();
            return bytes < freeBytes / CLAIM_PART
                    ? freeBytes
                    : Math.max(0, markBytes - usedBytesCollected(markBytes - bytes * CLAIM_PART));
        }
    }
}
