package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.BusMessageType;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.Moment;
import io.clusterjar.NodeClock;
import io.clusterjar.NodeState;
import io.clusterjar.Plane;
import io.clusterjar.RedisError;
import io.clusterjar.RequestPattern;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the contract of every {@code Fault}: it is listed, described, and healed individually or by {@code healAll()}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FaultContractTest {
    private EmbeddedCluster cluster;

    record FaultCase(String description, Function<EmbeddedCluster, Fault> inject) {
        @Override
        public String toString() {
            return description;
        }
    }

    private static Stream<FaultCase> deeds() {
        return Stream.of(
                new FaultCase("isolate node-1", each -> each.network().isolate(each.node(0))),
                new FaultCase(
                        "isolate node-1 mode=reset planes=bus",
                        each -> each.network().isolate(each.node(0), Cut.RESET.on(Plane.BUS))),
                new FaultCase("partition node-1 node-2", each -> each.network().partition(each.node(0), each.node(1))),
                new FaultCase(
                        "latency all rest latency=1ms",
                        each -> each.network().allLinks().latency(Duration.ofMillis(1))),
                new FaultCase(
                        "hold-messages all all types=ping",
                        each -> each.network().messages(BusMessageType.PING).hold()),
                new FaultCase(
                        "drop-messages all all types=ping",
                        each -> each.network().messages(BusMessageType.PING).drop()),
                new FaultCase("tcp-retries retries=3", each -> each.network().tcpRetries(3)),
                new FaultCase("pause node-1", each -> each.node(0).pause()),
                new FaultCase("pause node-1", each -> each.node(0).pause(Duration.ofHours(1))),
                new FaultCase("crash node-1", each -> each.node(0).crash()),
                new FaultCase(
                        "crash node-1 powerLoss=true", each -> each.node(0).crash(CrashMode.POWER_LOSS)),
                new FaultCase("fail-fsync node-2", each -> each.node(1).disk().failFsync()),
                new FaultCase("full-disk node-2", each -> each.node(1).disk().full()),
                new FaultCase(
                        "slow-disk node-2 duration=1ms",
                        each -> each.node(1).disk().slow(Duration.ofMillis(1))),
                new FaultCase(
                        "skew node-1 offset=5h", each -> each.node(0).clock().skew(Duration.ofHours(5))),
                new FaultCase(
                        "drift node-1 rate=1.5", each -> each.node(0).clock().drift(1.5)),
                new FaultCase("speed factor=20", each -> each.clock().speed(20)),
                new FaultCase("freeze", each -> each.clock().freeze()),
                new FaultCase(
                        "request node-1 commands=GET key=k error=LOADING",
                        each -> each.when(RequestPattern.command("GET").key("k").on(each.node(0)))
                                .answerError(RedisError.LOADING)),
                new FaultCase(
                        "request all access=writes nth=2 crash=before-reply",
                        each -> each.when(RequestPattern.writes().nth(2)).crashNode(Moment.BEFORE_REPLY)));
    }

    @BeforeAll
    void start() {
        cluster = EmbeddedCluster.builder().masters(3).start();
    }

    @BeforeEach
    void reset() {
        cluster.reset();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private void assertHealthy() {
        assertThat(cluster.faults()).isEmpty();
        assertThat(cluster.describe()).contains("active faults: none");
        assertThat(cluster.nodes()).allMatch(ClusterNode::isRunning);
        assertThat(cluster.node(0).clock().skew()).isZero();
        assertThat(cluster.node(0).clock().drift()).isEqualTo(1);
        assertThat(cluster.clock().speed()).isEqualTo(1);
        assertThat(cluster.clock().isFrozen()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("deeds")
    void shouldBeListedAndHealedAloneWhenItIsClosed(FaultCase faultCase) {
        Fault fault = faultCase.inject().apply(cluster);

        assertThat(fault.isActive()).isTrue();
        assertThat(fault.description()).contains(faultCase.description());
        assertThat(cluster.faults()).containsExactly(fault.description());
        assertThat(cluster.describe()).contains("active faults:\n  " + fault.description());

        fault.close();
        fault.close();

        assertThat(fault.isActive()).isFalse();
        assertHealthy();
    }

    @Test
    void shouldBeHealthyAfterHealAll() {
        List<Fault> faults = new ArrayList<>();
        deeds().skip(9).forEach(faultCase -> faults.add(faultCase.inject().apply(cluster)));
        deeds().limit(7).forEach(faultCase -> faults.add(faultCase.inject().apply(cluster)));
        cluster.node(1).pause();
        cluster.node(2).stop();
        assertThat(cluster.faults()).contains("pause node-2", "node-3 is down", "crash node-1");

        cluster.healAll();

        assertThat(faults).noneMatch(Fault::isActive);
        assertHealthy();
    }

    @Test
    void shouldBeInactiveWhenReplacedByTheSameKind() {
        NodeClock clock = cluster.node(0).clock();
        Fault first = clock.skew(Duration.ofHours(5));
        Fault second = clock.skew(Duration.ofHours(-1));

        first.close();

        assertThat(first.isActive()).isFalse();
        assertThat(second.isActive()).isTrue();
        assertThat(clock.skew()).isEqualTo(Duration.ofHours(-1));
        assertThat(clock.skew(Duration.ZERO).isActive()).isFalse();
        assertHealthy();
    }

    @Test
    void shouldBeInactiveWhenHealedByOtherMeans() {
        Fault pause = cluster.node(0).pause();
        cluster.node(0).resume();
        Fault crash = cluster.node(1).crash();
        assertThat(cluster.node(1).crash()).isSameAs(crash);
        cluster.node(1).restart();
        Fault dead = cluster.node(2).pause();
        cluster.node(2).crash();

        assertThat(List.of(pause, crash, dead)).noneMatch(Fault::isActive);
        assertThat(cluster.faults()).containsExactly("crash node-3");
        dead.close();
        assertThat(cluster.node(2).state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void shouldStayInactiveWhenItsNodeIsStoppedOrPausedAgain() {
        ClusterNode node = cluster.node(0);
        Fault crash = node.crash();
        node.restart();
        node.stop();

        assertThat(crash.isActive()).isFalse();
        assertThat(cluster.faults()).containsExactly("node-1 is down");
        crash.close();
        assertThat(node.state()).isEqualTo(NodeState.DOWN);

        node.restart();
        node.pause(Duration.ofSeconds(30));
        node.resume();
        cluster.node(1).clock().skew(Duration.ofHours(1));
        Fault second = node.pause();
        cluster.clock().advance(Duration.ofSeconds(31));
        assertThat(second.isActive()).isTrue();

        node.crash();
        node.restart();
        Fault third = node.pause();
        second.close();
        assertThat(third.isActive()).isTrue();
        assertThat(second.isActive()).isFalse();
    }

    @Test
    void shouldStayFrozenWhenItsSpeedIsChanged() {
        Fault freeze = cluster.clock().freeze();
        Fault speed = cluster.clock().speed(50);
        var then = cluster.clock().now();

        speed.close();

        assertThat(cluster.clock().isFrozen()).isTrue();
        assertThat(cluster.clock().now()).isEqualTo(then);
        freeze.close();
        cluster.await().until("time passes", () -> cluster.clock().now().isAfter(then));
    }

    @Test
    void shouldRecordOneFaultWhenACutHasOptions() {
        try (Fault cut = cluster.network()
                .isolate(cluster.node(0), Cut.RESET.on(Plane.BUS, Plane.CLIENT).oneWay())) {
            assertThat(cut.description()).isEqualTo("isolate node-1 mode=reset oneWay=true planes=client,bus");
        }

        assertThat(cluster.timeline().jsonLines().lines().filter(line -> line.contains("fault-begun")))
                .hasSize(1);
    }

    @Test
    void shouldRejectEmptyOrAmbiguousEndpoints() {
        ClusterNode node = cluster.node(0);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.network().link(node, node))
                .withMessageContaining("node-1 is on both sides");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.network().isolate())
                .withMessageContaining("must name at least one endpoint");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.clientView("node-1"))
                .withMessage("name=node-1 is already the name of a node");
        for (String everybody : List.of("clients", "in-jvm")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.clientView(everybody))
                    .withMessage("name=" + everybody + " is reserved for clients without a view");
        }
    }

    @Test
    void shouldNameTheStateWhenANodeCannotBePaused() {
        cluster.node(0).pause();
        cluster.node(1).crash();

        assertThatThrownBy(cluster.node(0)::pause).hasMessageEndingWith("is already paused");
        assertThatThrownBy(cluster.node(1)::pause).hasMessageEndingWith("is not running");
    }

    @Test
    void shouldRejectAnOverlongPauseWithoutPausing() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.node(0).pause(ChronoUnit.FOREVER.getDuration()))
                .withMessageStartingWith("duration=");
        assertHealthy();
    }

    @Test
    void shouldRejectWaitingInsideAtOneMoment() {
        for (Runnable wait : List.<Runnable>of(
                () -> cluster.await().clusterOk(),
                () -> cluster.clock().advance(Duration.ofSeconds(1)),
                cluster::close)) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> cluster.queryAtomically(() -> {
                        wait.run();
                        return true;
                    }))
                    .withMessageMatching(".*(cannot wait inside|Cannot close the deployment from).*");
        }
        assertThat(cluster.node(0).execute("PING")).isEqualTo("PONG");
    }
}
