package io.clusterjar.agent.internal.process;

import static java.lang.invoke.MethodType.methodType;

import io.clusterjar.agent.internal.boot.JdkAccess;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/** Operations on real threads that bypass both the agent's hooks and the overrides of a subclass. Thread-safe. */
public final class JdkThreads {
    private static final MethodHandle START;
    private static final MethodHandle START_UNLOCKED;
    private static final MethodHandle WAKE_INTERRUPTED;
    private static final MethodHandle PARK;
    private static final MethodHandle UNPARK;
    private static final MethodHandle EXECUTE;
    private static final MethodHandle ADD;
    private static final MethodHandle REMOVE;
    private static final MethodHandle INHERIT_BINDINGS;
    private static final MethodHandle CLOSE_SCOPES;
    private static final ThreadGroup VIRTUAL_GROUP;
    private static final VarHandle CONTAINER;
    private static final VarHandle SCOPES;
    private static final VarHandle INTERRUPTED;
    private static final VarHandle ID;
    private static final VarHandle OWNER;

    static {
        try {
            MethodHandles.Lookup thread = JdkAccess.lookupIn(Thread.class);
            START = thread.findSpecial(Thread.class, "start", methodType(void.class), Thread.class);
            START_UNLOCKED = thread.findVirtual(Thread.class, "start0", methodType(void.class));
            WAKE_INTERRUPTED = thread.findVirtual(Thread.class, "interrupt0", methodType(void.class));
            INTERRUPTED = thread.findVarHandle(Thread.class, "interrupted", boolean.class);
            ID = thread.findVarHandle(Thread.class, "tid", long.class);
            Class<?> container = Class.forName("jdk.internal.vm.ThreadContainer");
            Class<?> scope = Class.forName("jdk.internal.vm.StackableScope");
            MethodHandles.Lookup vm = JdkAccess.lookupIn(container);
            MethodType erased = methodType(void.class, Object.class, Thread.class);
            ADD = vm.findVirtual(container, "add", methodType(void.class, Thread.class))
                    .asType(erased);
            REMOVE = vm.findVirtual(container, "remove", methodType(void.class, Thread.class))
                    .asType(erased);
            CLOSE_SCOPES = vm.findStatic(scope, "popAll", methodType(void.class));
            INHERIT_BINDINGS = thread.unreflect(Thread.class.getDeclaredMethod("inheritScopedValueBindings", container))
                    .asType(methodType(void.class, Thread.class, Object.class));
            CONTAINER = thread.unreflectVarHandle(Thread.class.getDeclaredField("container"));
            SCOPES = thread.unreflectVarHandle(Thread.class.getDeclaredField("headStackableScopes"));
            VIRTUAL_GROUP = Objects.requireNonNull(
                    Thread.ofVirtual().unstarted(() -> {}).getThreadGroup());
            OWNER = JdkAccess.lookupIn(AbstractOwnableSynchronizer.class)
                    .findVarHandle(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread", Thread.class);
            EXECUTE = JdkAccess.lookupIn(ForkJoinTask.class)
                    .unreflect(ForkJoinTask.class.getDeclaredMethod("doExec"))
                    .asType(methodType(void.class, ForkJoinTask.class));
            Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
            MethodHandles.Lookup misc = JdkAccess.lookupIn(type);
            Object unsafe = misc.findStaticVarHandle(type, "theUnsafe", type).get();
            PARK = misc.bind(unsafe, "park", methodType(void.class, boolean.class, long.class));
            UNPARK = misc.bind(unsafe, "unpark", methodType(void.class, Object.class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot access the JDK's threads", e);
        }
    }

    private JdkThreads() {}

    /** Links the calls that hooks make, because linking inside a hook could call that hook again. */
    public static void link() {
        Thread self = Thread.currentThread();
        id(self);
        unpark(self);
        park(false, 1);
        Task.current();
        Task.of(self);
        TaskExit.throwIfAbandoned();
        WaitQueues.leave(null);
    }

    /**
     * Starts a thread.
     *
     * @param locked true if a suspended task holds the thread's monitor, which {@link Thread#start} would wait for
     */
    static void start(Thread thread, boolean locked) {
        try {
            (locked ? START_UNLOCKED : START).invokeExact(thread);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Does what {@code Thread.start(ThreadContainer)} does before the thread starts. */
    public static void enterContainer(Thread thread, Object container) {
        try {
            ADD.invokeExact(container, thread);
            try {
                INHERIT_BINDINGS.invokeExact(thread, container);
            } catch (RuntimeException e) {
                REMOVE.invokeExact(container, thread);
                throw e;
            }
            CONTAINER.setVolatile(thread, container);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Closes the open scopes of the calling thread and leaves its container, as the JDK would without control. */
    static void leaveContainer() {
        Thread thread = Thread.currentThread();
        try {
            try {
                if ((Object) SCOPES.getVolatile(thread) != null) {
                    CLOSE_SCOPES.invokeExact();
                }
            } finally {
                SCOPES.setVolatile(thread, (Object) null);
                Object container = (Object) CONTAINER.getAndSet(thread, (Object) null);
                if (container != null) {
                    REMOVE.invokeExact(container, thread);
                }
            }
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static ThreadGroup virtualThreadGroup() {
        return VIRTUAL_GROUP;
    }

    /** Parks the calling thread until an epoch millisecond, or for nanoseconds. Zero nanoseconds mean no timeout. */
    public static void park(boolean absolute, long time) {
        try {
            PARK.invokeExact(absolute, time);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    public static void unpark(Object thread) {
        try {
            UNPARK.invokeExact(thread);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static void interrupt(Thread thread) {
        setInterrupted(thread);
        try {
            WAKE_INTERRUPTED.invokeExact(thread);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Sets the interrupt status of a thread that is not waiting. */
    static void setInterrupted(Thread thread) {
        INTERRUPTED.setVolatile(thread, true);
    }

    /** Runs a task as a pool's worker does. Unlike {@code invoke}, it does not wait for a pending completion. */
    public static void execute(ForkJoinTask<?> work) {
        try {
            EXECUTE.invokeExact(work);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Returns the real thread ID. */
    static long id(Thread thread) {
        return (long) ID.get(thread);
    }

    /** Returns the owner of the lock that a thread parks on, or null if the blocker has none. */
    public static @Nullable Thread owner(@Nullable Object blocker) {
        return blocker instanceof AbstractOwnableSynchronizer lock ? (Thread) OWNER.getVolatile(lock) : null;
    }

    /** Returns true if the blocker belongs to a reentrant lock without an exclusive owner. */
    static boolean isFreeLock(@Nullable Object blocker) {
        return blocker instanceof AbstractOwnableSynchronizer
                && blocker.getClass().getName().startsWith("java.util.concurrent.locks.Reentrant")
                && owner(blocker) == null;
    }

    public static RuntimeException unchecked(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        return thrown instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(thrown);
    }
}
