package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.internal.fault.spec.FaultTable;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ActiveFaultTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1);
    private final ClusterNode a = cluster.node(0);
    private final ClusterNode b = cluster.node(1);
    private final Set<Kind> checked = EnumSet.noneOf(Kind.class);

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Checks a fault's entry, and that closing the entry heals the fault. */
    private void check(Fault fault, Kind kind, String sides) {
        ActiveFault active = fault instanceof ActiveFault listed
                ? listed
                : cluster.activeFault(fault).orElseThrow();
        assertThat(active.kind()).isEqualTo(kind);
        assertThat(active.sideA() + " " + active.sideB())
                .as("sides of %s", kind)
                .isEqualTo(sides);
        assertThat(active.description()).isEqualTo(fault.description());
        assertThat(cluster.activeFaults()).contains(active);
        active.close();
        assertThat(cluster.activeFault(fault)).isEmpty();
        checked.add(kind);
    }

    private Fault inject(String text) {
        return cluster.inject(FaultSpec.parse(text));
    }

    @Test
    void shouldSuggestACutWhenTheBandwidthIsZero() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.network().allLinks().bandwidth(0))
                .withMessageContainingAll("bytesPerSecond=0", "1 or more", "cut(..)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> inject("bandwidth all rest bytesPerSecond=0"))
                .withMessageContaining("cut(..)");
    }

    @Test
    void shouldReportKindAndSidesWhenAnyFaultIsInjected() {
        Network network = cluster.network();
        Network.Link link = network.link(a, cluster.clientView("app"));
        String both = "[node-1] [app]";
        String one = "[node-1] []";
        check(cluster.reshard("b").to(b, ReshardStep.OPENED), Kind.MIGRATION, "[node-2] []");
        check(network.partition(a, b), Kind.PARTITION, "[node-1] [node-2]");
        check(network.isolate(a, b), Kind.ISOLATE, "[node-1, node-2] []");
        check(link.cut(CutMode.HOLD), Kind.CUT, both);
        check(network.repliesToClients().latency(SECOND), Kind.LATENCY, "[] [" + ActiveFault.ALL_CLIENTS + "]");
        check(network.allLinks().loss(0.1), Kind.LOSS, "[] []");
        check(link.bandwidth(1), Kind.BANDWIDTH, both);
        check(link.flaky(SECOND, SECOND), Kind.FLAKY, both);
        check(link.slice(1, SECOND), Kind.SLICE, both);
        check(link.closeAfter(1), Kind.CLOSE_AFTER, both);
        check(link.dropIdle(SECOND), Kind.DROP_IDLE, both);
        check(network.messages().from(a).hold(), Kind.HOLD_MESSAGES, one);
        check(network.messages().to(a).drop(), Kind.DROP_MESSAGES, "[] [node-1]");
        check(network.messages().duplicate(), Kind.DUPLICATE_MESSAGES, "[] []");
        check(cluster.when(RequestPattern.anyRequest()).answerOk(), Kind.REQUEST, "[] []");
        check(network.tcpRetries(5), Kind.TCP_RETRIES, "[] []");
        check(a.pause(), Kind.PAUSE, one);
        check(a.disk().failFsync(), Kind.FAIL_FSYNC, one);
        check(a.disk().full(), Kind.FULL_DISK, one);
        check(a.disk().slow(SECOND), Kind.SLOW_DISK, one);
        check(a.clock().skew(SECOND), Kind.SKEW, one);
        check(a.clock().drift(1.1), Kind.DRIFT, one);
        check(a.crash(), Kind.CRASH, one);
        check(a.restartAtNewAddress(b), Kind.ADDRESS, "[node-1, node-2] []");
        check(a.holdLoading(LoadCause.RESTART), Kind.LOADING, one);
        check(inject("damage-file node-1 mode=missing file=nodes.conf"), Kind.DAMAGE_FILE, one);
        check(inject("lose-disk node-1"), Kind.LOSE_DISK, one);
        check(inject("rollback-disk node-1"), Kind.ROLLBACK_DISK, one);
        check(inject("drop-open node-1 client(app)"), Kind.DROP_OPEN, both);

        assertThat(EnumSet.complementOf(EnumSet.copyOf(checked)))
                .filteredOn(kind -> FaultTable.of(kind).target() != Target.OPERATION)
                .containsExactly(Kind.SPEED, Kind.FREEZE, Kind.CHAOS);
    }

    @Test
    void shouldListClockFaultsAndChaosWhenInRealTime() {
        try (EmbeddedCluster real =
                EmbeddedCluster.builder().masters(3).replicas(1).start()) {
            List<Fault> faults = List.of(
                    real.clock().freeze(),
                    real.clock().speed(2),
                    real.chaos(ChaosSpec.of(FaultMix.standard()).speed(1)));

            assertThat(faults)
                    .extracting(fault -> real.activeFault(fault).orElseThrow().kind())
                    .containsExactly(Kind.FREEZE, Kind.SPEED, Kind.CHAOS);
            assertThat(faults).allMatch(fault -> cluster.activeFault(fault).isEmpty());
        }
    }

    @Test
    void shouldListOldestFirstAndNotReuseIdsWhenReset() {
        a.pause();
        cluster.clock().advance(SECOND);
        cluster.network().partition(a, b, Cut.HOLD.on(Plane.BUS).oneWay());

        List<ActiveFault> faults = cluster.activeFaults();

        assertThat(faults).extracting(ActiveFault::id).containsExactly(1L, 2L);
        assertThat(faults).extracting(ActiveFault::isOneWay).containsExactly(false, true);
        assertThat(faults).extracting(ActiveFault::planes).containsExactly(Set.of(), Set.of(Plane.BUS));
        assertThat(faults.get(1).startTime())
                .isEqualTo(faults.get(0).startTime().plus(SECOND))
                .isEqualTo(cluster.timeline().now());
        cluster.reset();
        assertThat(cluster.activeFaults()).isEmpty();
        assertThat(cluster.activeFault(a.pause()).orElseThrow().id()).isEqualTo(3);
        assertThat(cluster.isClosed()).isFalse();
        cluster.close();
        assertThat(cluster.isClosed()).isTrue();
        assertThat(cluster.activeFaults()).isEmpty();
    }

    @Test
    void shouldExposeSpecificTypeWhenFaultHasOne() {
        HeldMessages held = cluster.network().messages().hold();
        cluster.clock().advance(SECOND.multipliedBy(2));

        ActiveFault active = cluster.activeFault(held).orElseThrow();

        assertThat(active.as(HeldMessages.class).orElseThrow().held())
                .isPositive()
                .isEqualTo(held.held());
        assertThat(active.as(Resharding.class)).isEmpty();
    }
}
