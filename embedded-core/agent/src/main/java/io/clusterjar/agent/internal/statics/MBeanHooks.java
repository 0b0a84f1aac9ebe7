package io.clusterjar.agent.internal.statics;

import io.clusterjar.agent.internal.entropy.ManagementHooks;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.CompilationMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.OperatingSystemMXBean;
import java.lang.management.PlatformManagedObject;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadMXBean;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

/**
 * Gives each process its own platform MBean server. In the JVM's server, the names of two instances would collide, and
 * the connection pools of a killed process would stay reachable for ever.
 */
public final class MBeanHooks {
    private static final List<Class<? extends PlatformManagedObject>> BEAN_TYPES = List.of(
            RuntimeMXBean.class,
            OperatingSystemMXBean.class,
            MemoryMXBean.class,
            ThreadMXBean.class,
            ClassLoadingMXBean.class,
            CompilationMXBean.class,
            MemoryPoolMXBean.class,
            GarbageCollectorMXBean.class,
            BufferPoolMXBean.class);

    private MBeanHooks() {}

    public static MBeanServer platformServer() {
        Task task = Task.current();
        return task == null
                ? ManagementFactory.getPlatformMBeanServer()
                : task.process().attachment(MBeanServer.class, MBeanHooks::create);
    }

    private static MBeanServer create(SimProcess process) {
        Map<ObjectName, PlatformManagedObject> beans = new LinkedHashMap<>();
        for (var type : BEAN_TYPES) { // before leave(), which would reveal the real pools and collectors
            for (PlatformManagedObject bean : ManagementHooks.getPlatformMXBeans(type)) {
                beans.put(bean.getObjectName(), bean);
            }
        }
        Task task = Task.leave();
        try {
            MBeanServer server = MBeanServerFactory.newMBeanServer();
            for (var bean : beans.entrySet()) {
                server.registerMBean(bean.getValue(), bean.getKey());
            }
            return server;
        } catch (JMException e) {
            throw new IllegalStateException("Cannot create the MBean server of " + process.name(), e);
        } finally {
            Task.reenter(task);
        }
    }
}
