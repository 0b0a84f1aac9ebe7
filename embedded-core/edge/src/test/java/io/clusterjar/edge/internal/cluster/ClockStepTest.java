package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.edge.TieredSource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Steps the wall clocks of a site in virtual time. */
class ClockStepTest {
    @Tag("slow")
    @ParameterizedTest
    @TieredSource(value = "-3600", addsLong = "3600")
    void shouldFailOverInTheUsualTimeWhenTheClockStepsAroundACrash(long stepSeconds) {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            site.cluster.nodes().forEach(node -> node.clock().skew(Duration.ofSeconds(stepSeconds)));
            site.run(1000);
            site.crash(0, CrashMode.POWER_LOSS);
            site.run(3000);
            site.cluster.nodes().forEach(node -> node.clock().skew(Duration.ofSeconds(2 * stepSeconds)));
            site.run(1000);
            assertThat(SimulatedSite.view(site.nodes(1).get(0))).doesNotContain("fail");

            site.run(16_000);

            assertThat(site.cluster.masters())
                    .as(site::describe)
                    .filteredOn(node -> node.isRunning() && !node.slots().isEmpty() && node.isClusterOk())
                    .hasSize(3);
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepEveryLinkWhenOneMachineStepsBackAndForth() {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            List<String> before = synchronisations(site);

            for (int step = 0; step < 20; step++) {
                Duration offset = Duration.ofHours(step % 2 == 0 ? 1 : -1);
                site.nodes(1).forEach(node -> node.clock().skew(offset));
                site.run(530);
            }

            assertThat(synchronisations(site)).as(site::describe).isEqualTo(before);
        }
    }

    private static List<String> synchronisations(SimulatedSite site) {
        return site.cluster.nodes().stream()
                .flatMap(node -> String.valueOf(node.execute("INFO")).lines())
                .filter(line -> line.matches("(sync_|role|master_link_status|connected_slaves).*"))
                .toList();
    }

    @Test
    void shouldExpireKeysByTheWallClock() {
        try (SimulatedSite site = SimulatedSite.formed(1, 0)) {
            ClusterNode node = site.nodes(0).get(0);
            node.execute("SET", "session", "1", "EX", "60");
            assertThat(node.keyCount()).isOne();

            node.clock().skew(Duration.ofSeconds(90));
            site.run(1000);

            assertThat(node.keyCount()).isZero();
            assertThat(String.valueOf(node.execute("CLIENT", "LIST"))).doesNotContainPattern("(age|idle)=(-|9\\d)");
        }
    }
}
