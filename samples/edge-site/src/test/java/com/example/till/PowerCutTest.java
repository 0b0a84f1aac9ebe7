package com.example.till;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.EdgeSite;
import io.clusterjar.edge.Upstream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cuts the power of a site whose machines run in this JVM. A power cut discards all file data without an fsync. */
class PowerCutTest {
    private EmbeddedRedis headOffice;
    private EdgeSite site;

    @BeforeEach
    void start(@TempDir Path directory) {
        headOffice = EmbeddedRedis.builder().start();
        EdgeRedisBuilder options = EdgeRedis.builder(directory)
                .port(7110)
                .peers("127.0.0.1:7110", "127.0.0.1:7120", "127.0.0.1:7130") // the test replaces these with free ports
                .outbox(Upstream.at("127.0.0.1", headOffice.port()), "sales");
        site = EdgeSite.start(options);
        till(0).setStock("tea", 3);
    }

    @AfterEach
    void stop() {
        site.close();
        headOffice.close();
    }

    @Test
    void shouldKeepAndReportEverySaleWhenTheShopLosesPowerWhileOffline() {
        Fault offline = headOffice.node(0).crash();
        assertThat(till(0).sell("tea", "sale-1")).isTrue();
        assertThat(till(1).sell("tea", "sale-2")).isTrue();

        cutPower(site.deployment().nodes());
        site.restart(1); // machine 0 does not come back
        site.restart(2);
        site.deployment().clock().advance(Duration.ofMinutes(1)); // skips the wait for the missing machine

        assertThat(till(2).stock("tea")).isEqualTo(1);
        offline.close();
        awaitReportedSales("sale-1", "sale-2");
    }

    @Test
    void shouldCountARepeatedSaleOnceWhenEachMachineLosesPowerInTurn() {
        for (int machine = 0; machine < 3; machine++) {
            String sale = "sale-" + machine;
            assertThat(till(machine).sell("tea", sale)).isTrue();

            cutPower(site.nodes(machine));
            site.deployment().clock().advance(Duration.ofSeconds(15)); // skips the failover

            Till next = till((machine + 1) % 3);
            assertThat(next.sell("tea", sale)).isTrue();
            assertThat(next.stock("tea")).isEqualTo(2 - machine);
            site.restart(machine);
            site.awaitPlacement();
        }

        assertThat(till(0).sell("tea", "sale-3")).as("a fourth sale").isFalse();
        awaitReportedSales("sale-0", "sale-1", "sale-2");
    }

    private Till till(int machine) {
        return new Till(site.machine(machine).client());
    }

    private static void cutPower(List<ClusterNode> nodes) {
        nodes.forEach(node -> node.crash(CrashMode.POWER_LOSS));
    }

    private void awaitReportedSales(String... ids) {
        headOffice.await().untilAsserted(() -> assertThat(reportedSales()).containsExactly(ids));
    }

    private List<String> reportedSales() {
        List<String> ids = new ArrayList<>();
        for (Object entry : (List<?>) headOffice.node(0).execute("XRANGE", "sales", "-", "+")) {
            List<?> fields = (List<?>) ((List<?>) entry).get(1);
            ids.add((String) fields.get(fields.indexOf("sale") + 1));
        }
        return ids;
    }
}
