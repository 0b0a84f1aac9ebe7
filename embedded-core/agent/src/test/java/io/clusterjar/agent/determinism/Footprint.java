package io.clusterjar.agent.determinism;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;

/** What the JVM holds after a full collection, in which it also counts the reachable objects of some classes. */
record Footprint(
        int threads,
        long loaders,
        int classes,
        long processes,
        long springContexts,
        long eventLoops,
        long heapMb,
        long directBytes) {

    static Footprint measure() throws JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        return new Footprint(
                ManagementFactory.getThreadMXBean().getThreadCount(),
                instances(histogram, "io.clusterjar.agent.internal.loader.ApplicationLoader"),
                ManagementFactory.getClassLoadingMXBean().getLoadedClassCount(),
                instances(histogram, "io.clusterjar.agent.internal.process.SimProcess"),
                instances(histogram, "org.springframework.context.annotation.AnnotationConfigApplicationContext"),
                instances(histogram, "io.netty.channel.nio.NioIoHandler"),
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
                ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .sum());
    }

    /** Adds up the lines {@code rank: instances bytes name}, of which there is one per class loader. */
    private static long instances(String histogram, String className) {
        return histogram
                .lines()
                .map(line -> line.trim().split("\\s+"))
                .filter(columns -> columns.length > 3 && columns[3].equals(className))
                .mapToLong(columns -> Long.parseLong(columns[1]))
                .sum();
    }
}
