package io.clusterjar.agent.internal.entropy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.management.ObjectName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineFiguresTest {
    private static final ProcessProbe PROBE = new ProcessProbe();

    /** The expected values are constants, so they hold for every machine and JDK. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            heap            | [1073741824, 1073741824, 805306368, 268435456]
            operatingSystem | [2, 0.1, 8589934592, 4294967296]
            pools           | [[Simulated Heap 268435456], [Simulated GC 0]]
            counters        | [0, 1, 1]
            uptime          | [true, true]
            fileStore       | [107374182400, 53687091200, 53687091200]
            """)
    void shouldReportTheSimulatedMachine(String figures, String expected) {
        assertThat(PROBE.call(1, Figures.class, figures, "app-1")).containsExactly(expected);
    }

    static class Figures {
        static Object heap() {
            Runtime jvm = Runtime.getRuntime();
            return List.of(
                    jvm.maxMemory(),
                    jvm.totalMemory(),
                    jvm.freeMemory(),
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }

        static Object operatingSystem() throws Exception {
            var system = ManagementFactory.getOperatingSystemMXBean();
            ObjectName name = system.getObjectName();
            return List.of(
                    system.getAvailableProcessors(),
                    OperatingSystemMXBean.class.getMethod("getCpuLoad").invoke(system),
                    ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                            .getTotalMemorySize(),
                    ManagementFactory.getPlatformMBeanServer().getAttribute(name, "FreePhysicalMemorySize"));
        }

        static Object pools() {
            return List.of(
                    ManagementFactory.getMemoryPoolMXBeans().stream()
                            .map(pool -> pool.getName() + " " + pool.getUsage().getUsed())
                            .toList(),
                    ManagementFactory.getGarbageCollectorMXBeans().stream()
                            .map(gc -> gc.getName() + " " + gc.getCollectionCount())
                            .toList());
        }

        static Object counters() {
            return List.of(
                    ManagementFactory.getClassLoadingMXBean().getLoadedClassCount(),
                    ManagementFactory.getThreadMXBean().getThreadCount(),
                    ManagementFactory.getThreadMXBean().getAllThreadIds().length);
        }

        static Object uptime() throws InterruptedException {
            var jvm = ManagementFactory.getRuntimeMXBean();
            long startMs = jvm.getStartTime();
            Thread.sleep(500); // virtual time
            long uptimeMs = jvm.getUptime();
            return List.of(uptimeMs >= 500, Math.abs(System.currentTimeMillis() - startMs - uptimeMs) <= 1);
        }

        static Object fileStore() throws Exception {
            var disk = Files.getFileStore(Path.of("."));
            return List.of(disk.getTotalSpace(), disk.getUsableSpace(), disk.getUnallocatedSpace());
        }
    }
}
