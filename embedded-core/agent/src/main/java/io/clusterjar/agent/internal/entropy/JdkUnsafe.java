package io.clusterjar.agent.internal.entropy;

import static java.lang.invoke.MethodType.methodType;

import io.clusterjar.agent.internal.boot.JdkAccess;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

/** The few operations of the JDK's internal {@code Unsafe} that this package needs. */
final class JdkUnsafe {

    private static final MethodHandle OFFSET =
            find("objectFieldOffset", methodType(long.class, Class.class, String.class));
    private static final MethodHandle GET_LONG = find("getLong", methodType(long.class, Object.class, long.class));
    private static final MethodHandle SWAP_LONG =
            find("compareAndSetLong", methodType(boolean.class, Object.class, long.class, long.class, long.class));
    private static final MethodHandle GET_INT = find("getInt", methodType(int.class, Object.class, long.class));
    private static final MethodHandle PUT_INT =
            find("putInt", methodType(void.class, Object.class, long.class, int.class));
    private static final MethodHandle GET = find("getReference", methodType(Object.class, Object.class, long.class));
    private static final MethodHandle PUT =
            find("putReference", methodType(void.class, Object.class, long.class, Object.class));
    private static final MethodHandle PUT_BOOLEAN =
            find("putBoolean", methodType(void.class, Object.class, long.class, boolean.class));

    private JdkUnsafe() {}

    static long offset(String className, String field) {
        try {
            return (long) OFFSET.invokeExact(Class.forName(className, false, null), field);
        } catch (Throwable e) {
            throw new IllegalStateException("This JDK does not have the field " + className + "." + field, e);
        }
    }

    static long getLong(Object object, long offset) {
        try {
            return (long) GET_LONG.invokeExact(object, offset);
        } catch (Throwable e) {
            throw asError(e);
        }
    }

    static boolean compareAndSetLong(Object object, long offset, long expected, long value) {
        try {
            return (boolean) SWAP_LONG.invokeExact(object, offset, expected, value);
        } catch (Throwable e) {
            throw asError(e);
        }
    }

    static int getInt(Object object, long offset) {
        try {
            return (int) GET_INT.invokeExact(object, offset);
        } catch (Throwable e) {
            throw asError(e);
        }
    }

    static void putInt(Object object, long offset, int value) {
        try {
            PUT_INT.invokeExact(object, offset, value);
        } catch (Throwable e) {
            throw asError(e);
        }
    }

    static @Nullable Object get(Object object, long offset) {
        try {
            return (Object) GET.invokeExact(object, offset);
        } catch (Throwable e) {
            throw asError(e);
        }
    }

    static void put(Object object, long offset, Object value) {
        try {
            PUT.invokeExact(object, offset, value);
        } catch (Throwable e) {
            throw asError(e);
        }
    }

    static void putBoolean(Object object, long offset, boolean value) {
        try {
            PUT_BOOLEAN.invokeExact(object, offset, value);
        } catch (Throwable e) {
            throw asError(e);
        }
    }

    /** The operations throw nothing themselves, but the JVM can run out of stack or memory in any call. */
    private static Error asError(Throwable thrown) {
        return thrown instanceof Error error ? error : new InternalError(thrown);
    }

    private static MethodHandle find(String name, MethodType type) {
        try {
            Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
            MethodHandles.Lookup lookup = JdkAccess.lookupIn(unsafe);
            return lookup.bind(
                    lookup.findStaticVarHandle(unsafe, "theUnsafe", unsafe).get(), name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This JDK does not have the method Unsafe." + name, e);
        }
    }
}
