package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.process.ThreadIds;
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
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * A platform MXBean that reports a healthy, lightly loaded machine to simulated threads, and the real one to others.
 * Figures are selected by name, because the interfaces depend on the JDK and the operating system. A number that is not
 * listed is zero. Immutable: the values of setters belong to the calling process.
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

    /** The values that one process has set. */
    private static final class Settings {
        final Map<String, Object> values = new HashMap<>();

        static Map<String, Object> of(Task task) {
            return task.process().attachment(Settings.class, _ -> new Settings()).values;
        }

        /** Returns the same key for a getter and its setter. */
        static String key(Class<?> bean, String accessor) {
            return bean.getName() + "." + accessor.substring(accessor.startsWith("is") ? 2 : 3);
        }
    }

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
            if (name.startsWith("resetPeak")) {
                return null;
            }
            if (name.startsWith("set") && arguments != null && arguments.length == 1) {
                set(task, method, arguments[0]);
                return null;
            }
            if (name.equals("getThreadInfo") && arguments != null) {
                if (arguments[0] instanceof long[] ids) {
                    arguments[0] = Arrays.stream(ids)
                            .map(id -> ThreadIds.real(task, id))
                            .toArray();
                } else if (arguments[0] instanceof Long id) {
                    arguments[0] = ThreadIds.real(task, id);
                }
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

    private static void set(Task task, Method setter, Object value) {
        if (setter.getName().endsWith("Threshold")
                && value instanceof Long bytes
                && (bytes < 0 || bytes > USAGE.getMax())) {
            throw new IllegalArgumentException("threshold=" + bytes + " must be from 0 to " + USAGE.getMax());
        }
        Settings.of(task).put(Settings.key(setter.getDeclaringClass(), setter.getName()), value);
    }

    private static boolean isExceeded(Task task, String thresholdGetter) {
        return Settings.of(task).get(Settings.key(MemoryPoolMXBean.class, thresholdGetter)) instanceof Long bytes
                && bytes > 0
                && USAGE.getUsed() >= bytes;
    }

    /** Returns null if the real bean answers. */
    private @Nullable Object figure(Task task, Method method, Object @Nullable [] arguments)
            throws MalformedObjectNameException {
        if (method.getName().startsWith("get") || method.getName().startsWith("is")) {
            Object value = Settings.of(task).get(Settings.key(method.getDeclaringClass(), method.getName()));
            if (value != null) {
                return value;
            }
        }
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
            case "getAllThreadIds" -> new long[] {ThreadIds.simulated(task, task.thread())};
            case "isUsageThresholdSupported", "isCollectionUsageThresholdSupported" -> true;
            case "isUsageThresholdExceeded" -> isExceeded(task, "getUsageThreshold");
            case "isCollectionUsageThresholdExceeded" -> isExceeded(task, "getCollectionUsageThreshold");
            case "isThreadCpuTimeEnabled", "isThreadAllocatedMemoryEnabled" -> true;
            case "isVerbose", "isThreadContentionMonitoringEnabled" -> false;
            case "getObjectName" -> objectName();
            default -> null;
        };
    }

    private long number(Task task, String getter) {
        return switch (getter) {
            case "getPid" -> HostHooks.pid((RuntimeMXBean) real);
            case "getUsageThresholdCount" -> isExceeded(task, "getUsageThreshold") ? 1 : 0;
            case "getAvailableProcessors", "getParallelism" -> HostHooks.PROCESSORS;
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

    private @Nullable ObjectName objectName() throws MalformedObjectNameException {
        return switch (real) {
            case MemoryPoolMXBean _ -> new ObjectName("java.lang:type=MemoryPool,name=" + POOL);
            case BufferPoolMXBean _ -> new ObjectName("java.nio:type=BufferPool,name=" + name());
            case MemoryManagerMXBean _ -> new ObjectName("java.lang:type=GarbageCollector,name=" + COLLECTOR);
            default -> null;
        };
    }

    private @Nullable String name() {
        return switch (real) {
            case RuntimeMXBean runtime -> HostHooks.runtimeName(runtime);
            case MemoryPoolMXBean _ -> POOL;
            case BufferPoolMXBean _ -> "direct";
            case MemoryManagerMXBean _ -> COLLECTOR;
            default -> null;
        };
    }
}
