package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.process.Task;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Makes the JDK's generators draw from the streams of the current process. A generator that was given a seed keeps its
 * own sequence. An unseeded {@link Random} keeps no state in a simulation, so it can outlive a run.
 */
public final class RandomHooks {

    private static final String SHA1_PRNG = "sun.security.provider.SecureRandom";

    private static final long SEED = JdkUnsafe.offset("java.util.Random", "seed");
    private static final long HAS_GAUSSIAN = JdkUnsafe.offset("java.util.Random", "haveNextNextGaussian");
    private static final long SECURE_SPI = JdkUnsafe.offset("java.security.SecureRandom", "secureRandomSpi");
    private static final long SHA1_STATE = JdkUnsafe.offset(SHA1_PRNG, "state");

    /** The state of a {@link Random} without a chosen seed. Threads outside a simulation use it as usual. */
    private static final class Unseeded extends AtomicLong {
        Unseeded(long state) {
            super(state);
        }
    }

    private RandomHooks() {}

    /** Names the class whose code is about to draw. */
    public static void setCaller(int caller) {
        Task task = Task.current();
        if (task != null) {
            ProcessEntropy.of(task).setCaller(caller);
        }
    }

    public static boolean isSimulated() {
        return Task.current() != null;
    }

    public static long nextLong() {
        return ProcessEntropy.of(Objects.requireNonNull(Task.current())).nextLong();
    }

    /** Replaces the step by which a splittable generator takes its default seed from a static counter. */
    public static long nextDefaultSeed(AtomicLong counter, long step) {
        return isSimulated() ? nextLong() : counter.getAndAdd(step);
    }

    public static double mathRandom() {
        return isSimulated() ? ThreadLocalRandom.current().nextDouble() : Math.random();
    }

    public static void shuffle(List<?> list) {
        if (isSimulated()) {
            Collections.shuffle(list, ThreadLocalRandom.current());
        } else {
            Collections.shuffle(list);
        }
    }

    // ---- Random

    public static void markUnseeded(Random random) {
        if (JdkUnsafe.get(random, SEED) instanceof AtomicLong state) {
            JdkUnsafe.put(random, SEED, new Unseeded(state.get()));
        }
    }

    public static void markSeeded(Random random) {
        if (JdkUnsafe.get(random, SEED) instanceof Unseeded state) {
            JdkUnsafe.put(random, SEED, new AtomicLong(state.get()));
        }
    }

    public static boolean usesProcessStream(Random random) {
        return isSimulated() && JdkUnsafe.get(random, SEED) instanceof Unseeded;
    }

    public static int nextBits(Random random, int bits) {
        return (int) (nextLong() >>> (Long.SIZE - bits));
    }

    /** Discards the second value of a pair, which an earlier run may have drawn. */
    public static void beforeGaussian(Random random) {
        if (isSimulated() && (random instanceof SecureRandom || usesProcessStream(random))) {
            JdkUnsafe.putBoolean(random, HAS_GAUSSIAN, false);
        }
    }

    /** Ignores the seed of a generator that all runs share, which is often the real time. */
    static void share(Object object) {
        if (object.getClass() == Random.class) {
            markUnseeded((Random) object);
        }
    }

    // ---- SecureRandom

    /** Fills the array and returns true, unless the caller has seeded SHA1PRNG in order to derive a key. */
    public static boolean fillSecurely(SecureRandom random, byte[] bytes) {
        if (!isSimulated()) {
            return false;
        }
        Object spi = JdkUnsafe.get(random, SECURE_SPI);
        if (spi != null && spi.getClass().getName().equals(SHA1_PRNG) && JdkUnsafe.get(spi, SHA1_STATE) != null) {
            return false;
        }
        ThreadLocalRandom.current().nextBytes(bytes);
        return true;
    }

    public static byte[] generateSeed(SecureRandom random, int length) {
        if (length < 0) {
            throw new IllegalArgumentException("numBytes cannot be negative");
        }
        byte[] bytes = new byte[length];
        ThreadLocalRandom.current().nextBytes(bytes);
        return bytes;
    }
}
