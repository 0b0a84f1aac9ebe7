package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.Fault;
import io.clusterjar.Plane;
import io.clusterjar.ServerVersion;
import io.clusterjar.edge.TieredSource;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Restarts, adds and removes machines in virtual time. */
class MembershipSimulationTest {
    private static final int KEYS = 50;

    @ParameterizedTest
    @Tag("slow")
    @TieredSource(
            value = "3, 2, 0",
            addsLong = {"3, 1, 0", "3, 1, 12000", "2, 1, 12000"})
    void shouldKeepAllSlotsServedAndAllWritesInARollingRestart(int machines, int replicas, long pauseMs)
            throws InterruptedException {
        try (SimulatedSite site = SimulatedSite.formed(machines, replicas)) {
            for (int machine = 0; machine < machines; machine++) {
                write(site, "round" + machine);

                assertThat(site.close(machine)).as(site::describe).isEmpty();

                assertKeys(site, "round" + machine);
                site.start(machine, false);
                site.run(pauseMs);
                site.cluster.await().clusterOk();
            }
            site.awaitPlacement(machines);
            assertKeys(site, "round" + (machines - 1));
        }
    }

    @Tag("slow")
    @Test
    void shouldNotWaitForAHandoverWhenTheReplicaIsDown() throws InterruptedException {
        try (SimulatedSite site = SimulatedSite.formed(3, 1)) {
            site.crash(1, CrashMode.PROCESS);

            assertThat(site.close(0)).isEmpty();

            assertThat(site.nodes(0).get(0).slots()).isNotEmpty();
        }
    }

    @Tag("slow")
    @Test
    void shouldGiveUpTheHandoverAtItsLimitWhenTheReplicaCannotSynchronise() throws InterruptedException {
        try (SimulatedSite site = SimulatedSite.formed(3, 1)) {
            site.cluster
                    .network()
                    .links(site.nodes(0), site.nodes(1))
                    .on(Plane.REPLICATION)
                    .cut(CutMode.RESET);
            site.run(100);

            assertThat(site.close(0)).isEqualTo("a replica of slots 0-5460 to be in sync");
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepTheDataWhenAMasterReturnsAtOnceWithoutItsDisk() {
        try (SimulatedSite site = SimulatedSite.formed(3, 1)) {
            write(site, "value");
            site.cluster.await().replicated();
            Fault slowBus = site.cluster.network().allLinks().on(Plane.BUS).latency(Duration.ofSeconds(1));

            site.crash(0, CrashMode.PROCESS);
            site.start(0, true);
            site.run(3000);
            slowBus.close();

            site.awaitPlacement(3);
            assertKeys(site, "value");
        }
    }

    @ParameterizedTest
    @TieredSource(
            value = "1, true",
            addsLong = {"1, false", "2, false", "0, false"})
    @Tag("slow")
    void shouldAddAndRemoveAMachineThatTheOthersDoNotList(int replicas, boolean crashed) {
        try (SimulatedSite site = new SimulatedSite(7, 4, 3, replicas, ServerVersion.REDIS_7_2)) {
            IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
            site.awaitPlacement(3);
            write(site, "value");
            site.start(3, false);

            site.resize(0, 3, true);

            site.awaitPlacement(4);
            assertKeys(site, "value");

            if (crashed) {
                site.crash(1, CrashMode.PROCESS);
            }
            site.resize(0, 1, false);
            site.crash(1, CrashMode.PROCESS);

            site.awaitPlacement(3);
            assertKeys(site, "value");
        }
    }

    @Test
    void shouldRefuseToRemoveAMachineWhenTooFewWouldRemain() {
        try (SimulatedSite site = SimulatedSite.formed(2, 1)) {
            assertThatThrownBy(() -> site.resize(0, 1, false))
                    .hasMessage("Cannot remove the machine 127.0.0.1:7002: replicas=1 needs 2 machines, and 1 would"
                            + " remain");
        }
    }

    private static void write(SimulatedSite site, String value) {
        for (int i = 0; i < KEYS; i++) {
            assertThat(site.cluster.masterOf("key" + i).execute("SET", "key" + i, value))
                    .isEqualTo("OK");
        }
    }

    private static void assertKeys(SimulatedSite site, String value) {
        for (int i = 0; i < KEYS; i++) {
            assertThat(site.cluster.masterOf("key" + i).execute("GET", "key" + i))
                    .isEqualTo(value);
        }
    }
}
