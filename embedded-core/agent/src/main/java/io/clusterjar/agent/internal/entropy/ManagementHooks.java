package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.CompilationMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryManagerMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.OperatingSystemMXBean;
import java.lang.management.PlatformManagedObject;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replaces the beans of {@link ManagementFactory} with {@link SimulatedBean}s. */
public final class ManagementHooks {
    private static final String PACKAGE = "java/lang/management/";

    private ManagementHooks() {}

    static void register(Rules rules) {
        for (String kind : List.of("Runtime", "OperatingSystem", "Memory", "Thread", "ClassLoading", "Compilation")) {
            redirect(rules, "get" + kind + "MXBean", "()L" + PACKAGE + kind + "MXBean;");
        }
        for (String kind : List.of("MemoryPool", "MemoryManager", "GarbageCollector")) {
            redirect(rules, "get" + kind + "MXBeans", "()Ljava/util/List;");
        }
        redirect(rules, "getPlatformMXBean", "(Ljava/lang/Class;)L" + PACKAGE + "PlatformManagedObject;");
        redirect(rules, "getPlatformMXBeans", "(Ljava/lang/Class;)Ljava/util/List;");
    }

    private static void redirect(Rules rules, String name, String descriptor) {
        rules.redirect(PACKAGE + "ManagementFactory." + name + descriptor, ManagementHooks.class, name);
    }

    public static RuntimeMXBean getRuntimeMXBean() {
        return getPlatformMXBeans(RuntimeMXBean.class).getFirst();
    }

    public static OperatingSystemMXBean getOperatingSystemMXBean() {
        return getPlatformMXBeans(OperatingSystemMXBean.class).getFirst();
    }

    public static MemoryMXBean getMemoryMXBean() {
        return getPlatformMXBeans(MemoryMXBean.class).getFirst();
    }

    public static ThreadMXBean getThreadMXBean() {
        return getPlatformMXBeans(ThreadMXBean.class).getFirst();
    }

    public static ClassLoadingMXBean getClassLoadingMXBean() {
        return getPlatformMXBeans(ClassLoadingMXBean.class).getFirst();
    }

    public static @Nullable CompilationMXBean getCompilationMXBean() {
        return getPlatformMXBean(CompilationMXBean.class);
    }

    public static List<MemoryPoolMXBean> getMemoryPoolMXBeans() {
        return getPlatformMXBeans(MemoryPoolMXBean.class);
    }

    public static List<MemoryManagerMXBean> getMemoryManagerMXBeans() {
        return getPlatformMXBeans(MemoryManagerMXBean.class);
    }

    public static List<GarbageCollectorMXBean> getGarbageCollectorMXBeans() {
        return getPlatformMXBeans(GarbageCollectorMXBean.class);
    }

    public static <T extends PlatformManagedObject> @Nullable T getPlatformMXBean(Class<T> type) {
        List<T> beans = getPlatformMXBeans(type);
        return beans.isEmpty() ? null : beans.getFirst();
    }

    /** Returns at most one bean to a process, because the number of pools and collectors depends on the JVM. */
    public static <T extends PlatformManagedObject> List<T> getPlatformMXBeans(Class<T> type) {
        boolean isSimulated = Task.current() != null;
        Task task = Task.leave(); // only the first call initializes the JDK's beans
        try {
            List<T> beans = new ArrayList<>();
            for (T real : ManagementFactory.getPlatformMXBeans(type)) {
                if (beans.isEmpty() || !isSimulated) {
                    beans.add(type.cast(SimulatedBean.of(real)));
                }
            }
            return beans;
        } finally {
            Task.reenter(task);
        }
    }
}
