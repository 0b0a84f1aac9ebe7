package io.clusterjar.agent.internal.statics;

import io.clusterjar.agent.internal.entropy.ManagementHooks;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;

/**
 * Gives each process its own platform MBean server. In the JVM's server, the names of two instances would collide, and
 * the connection pools of a killed process would stay reachable for ever.
 */
public final class MBeanHooks {

    private MBeanHooks() {}

    public static MBeanServer platformServer() {
        Task task = Task.current();
        return task == null
                ? ManagementFactory.getPlatformMBeanServer()
                : task.process().attachment(MBeanServer.class, MBeanHooks::create);
    }

    private static MBeanServer create(SimProcess process) {
        Task task = Task.leave();
        try {
            MBeanServer server = MBeanServerFactory.newMBeanServer();
            for (PlatformManagedObject bean : List.of(
                    ManagementHooks.getRuntimeMXBean(),
                    ManagementHooks.getOperatingSystemMXBean(),
                    ManagementHooks.getMemoryMXBean(),
                    ManagementHooks.getThreadMXBean())) {
                server.registerMBean(bean, bean.getObjectName());
            }
            return server;
        } catch (JMException e) {
            throw new IllegalStateException("Cannot create the MBean server of " + process.name(), e);
        } finally {
            Task.reenter(task);
        }
    }
}
