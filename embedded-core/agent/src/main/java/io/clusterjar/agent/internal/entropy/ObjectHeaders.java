package io.clusterjar.agent.internal.entropy;

/**
 * Chooses the identity hash of an object by writing it where HotSpot stores it:
 *
 * <pre>
 * first 64 bits of an object:  | class or unused | hash (31 bits, 0 = none yet) | age, flags | lock (01 = none) |
 * </pre>
 *
 * <p>This is the step that the JVM takes at the first {@code hashCode()}, with another value. It works for objects that
 * cannot gain a method, such as lambdas, enums, classes and futures, and all threads agree on the result. No class
 * changes its shape, so serializers and proxies are unaffected. The layout is measured and tested at start-up.
 */
public final class ObjectHeaders {

    private static final long HASH_MASK = 0x7FFF_FFFFL;
    private static final long LOCK_MASK = 0b11;
    private static final long UNLOCKED = 0b01;

    /** Enough for the JDK to finish linking the method handles, which uses the hash tables that call this class. */
    private static final int TRIALS = 300;

    private static final int HASH_SHIFT = measureHashShift();

    private ObjectHeaders() {}

    /** Returns false if the object has an identity hash, or if it is locked and its header is therefore elsewhere. */
    static boolean needsHash(Object object) {
        return isVacant(JdkUnsafe.getLong(object, 0));
    }

    /** Derives the object's identity hash from a value, unless it has a hash or is locked. */
    public static void assignHash(Object object, long value) {
        long header;
        do {
            header = JdkUnsafe.getLong(object, 0);
        } while (isVacant(header)
                && !JdkUnsafe.compareAndSetLong(object, 0, header, header | (hashOf(value) << HASH_SHIFT)));
    }

    /** Throws if the JVM does not report the hashes that this class assigns. */
    static void verify() {
        for (int trial = 0; trial < TRIALS; trial++) {
            Object object = new Object();
            assignHash(object, trial);
            if (System.identityHashCode(object) != hashOf(trial)) {
                throw unknownLayout();
            }
        }
    }

    private static long hashOf(long value) {
        return Math.max(1, ProcessEntropy.mix(value) & HASH_MASK);
    }

    private static boolean isVacant(long header) {
        return (header & (LOCK_MASK | (HASH_MASK << HASH_SHIFT))) == UNLOCKED;
    }

    private static int measureHashShift() {
        for (int shift = 2; shift <= Integer.SIZE; shift++) {
            if (holdsHashAt(shift)) {
                return shift;
            }
        }
        throw unknownLayout();
    }

    private static boolean holdsHashAt(int shift) {
        Object probe = new Object();
        int hash = System.identityHashCode(probe);
        long header = JdkUnsafe.getLong(probe, 0);
        return (header & LOCK_MASK) == UNLOCKED && ((header >>> shift) & HASH_MASK) == hash;
    }

    private static IllegalStateException unknownLayout() {
        return new IllegalStateException("This JVM does not store identity hashes as 64-bit HotSpot does");
    }
}
