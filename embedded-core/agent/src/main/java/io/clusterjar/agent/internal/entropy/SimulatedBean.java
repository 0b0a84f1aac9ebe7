package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.process.Task;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.MemoryManagerMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.management.PlatformManagedObject;
import java.lang.management.RuntimeMXBean;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A platform MXBean that reports a healthy, lightly loaded machine to simulated threads, and the real one to others.
 * Figures are selected by name, because the interfaces depend on the JDK and the operating system. A number that is not
 * listed is zero. Immutable.
 */
final class SimulatedBean implements InvocationHandler {
    private static final long MEMORY_BYTES = 8L << 30;
    private static final long MAX_DESCRIPTORS = 65_536;
    private static final double CPU_LOAD = 0.1;
    private static final String POOL = "Simulated Heap";
    private static final String COLLECTOR = "Simulated GC";
    private static final MemoryUsage USAGE = new MemoryUsage(
            0, HostHooks.HEAP_BYTES - HostHooks.FREE_HEAP_BYTES, HostHooks.HEAP_BYTES, HostHooks.HEAP_BYTES);

    private final PlatformManagedObject real;

    private SimulatedBean(PlatformManagedObject real) {
        this.real = real;
    }

    /** Returns a proxy with all exported interfaces of the bean. */
    static Object of(PlatformManagedObject real) {
        Set<Class<?>> interfaces = new LinkedHashSet<>();
        for (Class<?> type = real.getClass(); type != null; type = type.getSuperclass()) {
            for (Class<?> implemented : type.getInterfaces()) {
                if (implemented.getModule().isExported(implemented.getPackageName())) {
                    interfaces.add(implemented);
                }
            }
        }
        return Proxy.newProxyInstance(
                SimulatedBean.class.getClassLoader(), interfaces.toArray(new Class<?>[0]), new SimulatedBean(real));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        String name = method.getName();
        if (name.equals("equals")) {
            return Objects.requireNonNull(arguments)[0] instanceof Proxy other
                    && Proxy.getInvocationHandler(other) instanceof SimulatedBean bean
                    && bean.real.equals(real);
        }
        if (name.equals("hashCode")) {
            return 0;
        }
        Task task = Task.current();
        if (task != null) {
            if (name.endsWith("NotificationListener") || name.equals("getLastGcInfo")) {
                return null; // The JVM's collections are no events of the run.
            }
            Object figure = figure(task, method, arguments);
            if (figure != null) {
                return figure;
            }
        }
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /** Returns null if the real bean answers. */
    private @Nullable Object figure(Task task, Method method, Object @Nullable [] arguments) {
        Class<?> type = method.getReturnType();
        if (type == long.class) {
            return number(task, method.getName());
        }
        if (type == int.class) {
            return (int) number(task, method.getName());
        }
        if (type == double.class) {
            return CPU_LOAD;
        }
        if (type == MemoryUsage.class) {
            return USAGE;
        }
        if (type == long[].class && arguments != null && arguments[0] instanceof long[] threadIds) {
            return new long[threadIds.length];
        }
        return switch (method.getName()) {
            case "getName" -> name();
            case "getType" -> MemoryType.HEAP;
            case "getMemoryPoolNames" -> new String[] {POOL};
            case "getMemoryManagerNames" -> new String[] {COLLECTOR};
            case "getAllThreadIds" -> new long[0];
            case "isUsageThresholdSupported", "isCollectionUsageThresholdSupported" -> false;
            default -> null;
        };
    }

    private long number(Task task, String getter) {
        return switch (getter) {
            case "getPid" -> HostHooks.pid((RuntimeMXBean) real);
            case "getAvailableProcessors" -> HostHooks.PROCESSORS;
            case "getTotalMemorySize", "getTotalPhysicalMemorySize" -> MEMORY_BYTES;
            case "getFreeMemorySize", "getFreePhysicalMemorySize", "getCommittedVirtualMemorySize" -> MEMORY_BYTES / 2;
            case "getMaxFileDescriptorCount" -> MAX_DESCRIPTORS;
            case "getThreadCount", "getPeakThreadCount", "getTotalStartedThreadCount" -> 1;
            case "getStartTime" ->
                TimeUnit.NANOSECONDS.toMillis(ProcessStart.of(task.process()).wallTimeNs());
            case "getUptime" -> TimeUnit.NANOSECONDS.toMillis(uptimeNs(task));
            case "getProcessCpuTime", "getCurrentThreadCpuTime", "getCurrentThreadUserTime" ->
                (long) (CPU_LOAD * uptimeNs(task));
            default -> 0;
        };
    }

    private static long uptimeNs(Task task) {
        task.pacing().onClockRead();
        return task.process().nanoTime() - ProcessStart.of(task.process()).nanoTime();
    }

    private @Nullable String name() {
        if (real instanceof RuntimeMXBean runtime) {
            return HostHooks.runtimeName(runtime);
        }
        if (real instanceof MemoryPoolMXBean) {
            return POOL;
        }
        if (real instanceof BufferPoolMXBean) {
            return "direct";
        }
        return real instanceof MemoryManagerMXBean ? COLLECTOR : null;
    }
}
