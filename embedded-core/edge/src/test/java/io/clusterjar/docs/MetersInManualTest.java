package io.clusterjar.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.edge.EdgeMetrics;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.Manual;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a machine publishes each gauge, metric and MBean attribute of the manual. Spring shares the gauges. */
class MetersInManualTest {
    private static final Manual METERS =
            Manual.page("docs/guides/edge/edge-operations.md").section("Meters");

    /** {@code clusterjar_site} is a function library. */
    private static final String METRIC = "\\b(clusterjar_(?!site\\b)[a-z_]+)";

    private static EmbeddedRedis central;
    private static EdgeRedis edge;
    private static int httpPort;

    /** Starts a machine to which every documented gauge applies. */
    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        central = EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).tls().start();
        Upstream upstream =
                Upstream.at("127.0.0.1", central.port()).tls(central.tls().caCertificate());
        httpPort = FreePorts.next();
        edge = EdgeRedis.builder(directory.resolve("data"))
                .name("manual")
                .http("127.0.0.1", httpPort)
                .backups(directory.resolve("backups"), Duration.ofHours(1), 1)
                .replicaOf(upstream)
                .outbox(upstream, "events")
                .start();
        central.await()
                .until(
                        "the replica is in sync",
                        () -> edge.health().replicatedDataAge().isPresent());
    }

    @AfterAll
    static void stop() {
        edge.close();
        central.close();
    }

    @Test
    void shouldRegisterEveryGauge() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new EdgeMetrics(edge).bindTo(registry);
        List<String> nodeGauges = Manual.page("docs/reference/properties.md")
                .section("Health and meters")
                .find("`(?:clusterjar)?(\\.[a-z.]+)`(?=[^|\n]*\\| Gauge \\|)");

        assertThat(registry.getMeters())
                .extracting(meter -> meter.getId().getName())
                .containsAll(METERS.find("`(clusterjar\\.[a-z.]+)`"))
                .containsAll(
                        nodeGauges.stream().map(suffix -> "clusterjar" + suffix).toList());
    }

    @Test
    void shouldServeEveryMetric() throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + httpPort + "/metrics");
        try (InputStream in = uri.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {

            assertThat(new String(in.readAllBytes(), UTF_8).lines())
                    .map(line -> line.replaceFirst("\\{.*", ""))
                    .containsAll(Manual.read().find(METRIC))
                    .containsAll(
                            Manual.page("samples/edge-deployment/alerts.yaml").find(METRIC));
        }
    }

    @Test
    void shouldRegisterEveryMBeanWithItsAttributes() throws JMException {
        for (String row : METERS.find("(?m)^\\| `(type=.*)")) {
            String keys = row.substring(0, row.indexOf('`')).replace("NAME", "manual");
            ObjectName bean = new ObjectName("io.clusterjar.edge:" + keys);

            assertThat(ManagementFactory.getPlatformMBeanServer()
                            .getMBeanInfo(bean)
                            .getAttributes())
                    .extracting(MBeanAttributeInfo::getName)
                    .containsAll(new Manual(row).find("`([A-Z]\\w+)`"));
        }
    }
}
