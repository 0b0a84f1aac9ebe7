package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EdgeMetricsTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();

    @TempDir
    Path directory;

    private double gauge(String name) {
        return registry.get("clusterjar." + name)
                .tag("machine", "shop-1")
                .gauge()
                .value();
    }

    private double reason(String code) {
        return registry.get("clusterjar.reason.active")
                .tag("code", code)
                .gauge()
                .value();
    }

    @Test
    void shouldWorkAsTheManualShows() {
        List<EdgeEvent> alerts = new CopyOnWriteArrayList<>();
        try (EdgeRedis edge = EdgeRedis.builder(directory).listener(alerts::add).start()) {
            new EdgeMetrics(edge).bindTo(registry);

            EdgeHealth health = edge.health();
            Duration age = health.replicatedDataAge().orElse(Duration.ZERO);
            boolean usable = health.isReady() && age.toHours() < 24;
            boolean needsSpace = health.reasonCodes().contains("DISK_FULL");

            assertThat(usable).isTrue();
            assertThat(needsSpace).isEqualTo(reason("DISK_FULL") == 1);
            assertThat(registry.get("clusterjar.writable").gauge().value()).isOne();
        }
        assertThat(alerts)
                .extracting(EdgeEvent::type)
                .containsExactly(EdgeEvent.Type.NODE_STARTED, EdgeEvent.Type.NODE_STOPPED);
    }

    @Test
    void shouldFollowTheLinkOfAReplica() throws Exception {
        RecordedEvents events = new RecordedEvents();
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EdgeRedis edge = EdgeRedis.builder(directory)
                        .name("shop-1")
                        .replicaOf(Upstream.at("127.0.0.1", central.port()))
                        .listener(events)
                        .start()) {
            new EdgeMetrics(edge).bindTo(registry);
            events.next(EdgeEvent.Type.LINK_UP);
            assertThat(gauge("replication.link.up")).isOne();
            assertThat(gauge("replication.lag")).isZero();
            assertThat(gauge("writable")).isZero();
            assertThat(gauge("certificate.expiry")).isNaN();
            assertThat(reason("REPLICA_BEHIND")).isZero();
            assertThat(gauge("aof.error")).isZero();
            assertThat(gauge("disk.free")).isPositive().isLessThan(gauge("disk.total"));
            assertThat(gauge("rdb.last.save")).isGreaterThan(1e9);

            central.initialMaster().crash();
            events.next(EdgeEvent.Type.LINK_DOWN);
            assertThat(gauge("replication.link.up")).isZero();
            assertThat(gauge("replication.lag")).isNaN();
            assertThat(reason("REPLICA_BEHIND")).isOne();
            assertThat(gauge("replication.age")).isNotNegative();
        }
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void shouldRegisterTheMBeansOfTwoInstancesWithOneNameUntilClose() throws Exception {
        ObjectName all = new ObjectName("io.clusterjar.edge:machine=twin*,*");
        try (EdgeRedis first =
                        EdgeRedis.builder(directory.resolve("a")).name("twin").start();
                EdgeRedis second =
                        EdgeRedis.builder(directory.resolve("b")).name("twin").start()) {
            first.machine().monitor().addGauge("queue.depth", "events", "Waiting events", () -> 7);
            ObjectName machine = new ObjectName("io.clusterjar.edge:type=Machine,machine=twin");
            ObjectName node = new ObjectName("io.clusterjar.edge:type=Node,machine=twin-2,node=node-1");

            assertThat(jmx.queryNames(all, null)).hasSize(4);
            assertThat(jmx.getMBeanInfo(machine).getAttributes())
                    .extracting(MBeanAttributeInfo::getName)
                    .containsExactly("Live", "Ready", "Reasons", "ReasonCodes", "CertificateExpiry", "QueueDepth");
            assertThat(jmx.getAttribute(machine, "Ready"))
                    .isEqualTo(second.health().isReady());
            assertThat(jmx.getAttribute(machine, "QueueDepth")).isEqualTo(7.0);
            assertThat(jmx.getAttribute(node, "Writable")).isEqualTo(1.0);
        }
        assertThat(jmx.queryNames(all, null)).isEmpty();
    }

    @Test
    void shouldQuoteANameThatJmxReserves() throws Exception {
        try (EdgeRedis edge = EdgeRedis.builder(directory).name("a,b=*").start()) {
            ObjectName name = new ObjectName("io.clusterjar.edge:type=Machine,machine=" + ObjectName.quote("a,b=*"));
            assertThat(jmx.getAttribute(name, "Live")).isEqualTo(edge.health().isLive());
        }
    }

    @Test
    @Tag("slow")
    void shouldRunWithoutMicrometer() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            if (!String.valueOf(path.getFileName()).startsWith("micrometer")) {
                urls.add(path.toUri().toURL());
            }
        }
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(new URL[0]), ClassLoader.getPlatformClassLoader())) {
            assertThat(loader.getResource("io/micrometer/core/instrument/Gauge.class"))
                    .isNull();
            Class<?> type = loader.loadClass(EdgeRedis.class.getName());
            Object builder = type.getMethod("builder", Path.class).invoke(null, directory);
            try (AutoCloseable edge =
                    (AutoCloseable) builder.getClass().getMethod("start").invoke(builder)) {
                assertThat(type.getMethod("health").invoke(edge)).hasToString("ready");
            }
        }
    }
}
