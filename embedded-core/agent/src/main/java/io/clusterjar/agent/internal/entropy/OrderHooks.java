package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.process.Task;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** Fixes the orders that the JVM leaves open: identity hashes, {@code Set.of}, {@code Map.of} and reflection. */
public final class OrderHooks {

    /** Any value is valid. This one starts an iteration in the middle of the table. */
    private static final long SALT = 0x9E37_79B9L;

    private static final Comparator<Executable> BY_SIGNATURE = Comparator.comparing(Executable::getName)
            .thenComparing(
                    Executable::getParameterTypes, (a, b) -> Arrays.compare(a, b, Comparator.comparing(Class::getName)))
            .thenComparing(Executable::isSynthetic)
            .thenComparing(member ->
                    member instanceof Method method ? method.getReturnType().getName() : "");

    private OrderHooks() {}

    /** Assigns an identity hash to an object that is about to be hashed. */
    public static void beforeHash(@Nullable Object object) {
        beforeLock(object, 0);
    }

    /** Assigns an identity hash to an object that is about to be locked, because a locked object cannot get one. */
    public static void beforeLock(@Nullable Object object, int site) {
        if (object == null || object instanceof String || object instanceof Integer || object instanceof Long) {
            return;
        }
        // Classes and enum constants outlive runs, and static initializers hash them outside the simulation.
        if (object instanceof Class<?> type) {
            if (ObjectHeaders.needsHash(type)) {
                ObjectHeaders.assignHash(type, ProcessEntropy.stableHash(type));
            }
        } else if (object instanceof Enum<?> constant) {
            if (ObjectHeaders.needsHash(constant)) {
                long type = ProcessEntropy.stableHash(constant.getDeclaringClass());
                ObjectHeaders.assignHash(constant, (type << Integer.SIZE) + constant.ordinal());
            }
        } else {
            Task task = Task.current();
            if (task != null && ObjectHeaders.needsHash(object)) {
                ObjectHeaders.assignHash(object, ProcessEntropy.of(task).nextHash(object.getClass(), site));
            }
        }
    }

    /** Prepares an object that all runs share, so that it carries nothing from one run to the next. */
    public static void beforeShare(@Nullable Object object, int field) {
        if (object instanceof Class || object instanceof Enum) {
            beforeHash(object);
        } else if (object != null) {
            ObjectHeaders.assignHash(object, field);
            RandomHooks.share(object);
        }
    }

    /**
     * Returns the salt from which the JDK's immutable sets and maps derive their iteration order. It is
     * also fixed in a static initializer, which may copy a set into a list.
     */
    public static long salt(long real) {
        return Task.running() != null ? SALT : real;
    }

    /** Returns the direction in which the JDK's immutable sets and maps iterate. */
    public static boolean reverse(boolean real) {
        return Task.running() != null || real;
    }

    /** Sorts methods or constructors, which HotSpot orders by the addresses of their names. */
    public static void sort(Executable[] members) {
        Arrays.sort(members, BY_SIGNATURE);
    }
}
