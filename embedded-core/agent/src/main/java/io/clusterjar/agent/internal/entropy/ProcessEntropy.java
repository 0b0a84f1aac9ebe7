package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import java.util.function.Function;
import org.agrona.collections.Long2LongHashMap;

/**
 * The random streams and identity hashes of one process. Only the thread that has control of the simulation uses it.
 *
 * <p>A class loader serves many runs, and code that fills a shared cache runs only in the first. So that such code
 * shifts nothing else, each calling class has its own random stream, and each class of objects its own hashes.
 */
final class ProcessEntropy {

    /** The caller of draws that JDK classes or method references make. */
    static final int UNKNOWN_CALLER = 0;

    private static final long GOLDEN_GAMMA = 0x9E37_79B9_7F4A_7C15L;
    private static final Function<SimProcess, ProcessEntropy> FACTORY = ProcessEntropy::create;

    private final long seed;
    private final Long2LongHashMap drawsByCaller = new Long2LongHashMap(0);
    private final Long2LongHashMap lastHashByKind = new Long2LongHashMap(0);
    private int caller = UNKNOWN_CALLER;

    private ProcessEntropy(SimProcess process) {
        seed = process.scheduler()
                .run()
                .random("process " + process.name() + " " + process.incarnation())
                .nextLong();
    }

    static ProcessEntropy of(Task task) {
        return task.process().attachment(ProcessEntropy.class, FACTORY);
    }

    /** Leaves the simulation, because the constructor can load classes, and class loading calls the hooks again. */
    private static ProcessEntropy create(SimProcess process) {
        Task task = Task.leave();
        try {
            return new ProcessEntropy(process);
        } finally {
            Task.reenter(task);
        }
    }

    /** Selects the stream of the following draws. */
    void setCaller(int caller) {
        this.caller = caller;
    }

    long nextLong() {
        long draws = drawsByCaller.get(caller) + 1;
        drawsByCaller.put(caller, draws);
        return mix(mix(seed + caller) + draws * GOLDEN_GAMMA);
    }

    /** Returns a value that is constant for the process. */
    long fingerprint() {
        return mix(seed);
    }

    /** Returns the next value of a sequence that ignores the seed, because an object in a cache outlives its run. */
    long nextHash(Class<?> type, int site) {
        long kind = ((long) site << Integer.SIZE) ^ type.getName().hashCode();
        long last = lastHashByKind.get(kind);
        long next = (last != 0 ? last : mix(((long) site << Integer.SIZE) ^ stableHash(type))) + GOLDEN_GAMMA;
        lastHashByKind.put(kind, next);
        return next;
    }

    /** Hashes the name of a class, without the number or address that a generated class gets in this JVM. */
    static int stableHash(Class<?> type) {
        String name = type.getName();
        if (name.contains("$Proxy")) {
            return 0;
        }
        int generated = name.indexOf("$$");
        int end = generated >= 0 ? generated : name.indexOf('/');
        return (end >= 0 ? name.substring(0, end) : name).hashCode();
    }

    /** The finalizer of SplitMix64. */
    static long mix(long value) {
        long z = (value ^ (value >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return z ^ (z >>> 31);
    }
}
