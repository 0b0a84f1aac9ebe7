package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ActiveFault;
import io.clusterjar.ChaosSpec;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.HeldMessages;
import io.clusterjar.MessageFault;
import io.clusterjar.RequestFault;
import io.clusterjar.Twemproxy;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The selectors, results and errors of {@code RedisDeployment.inject}. */
class InjectSpecTest {
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1);

    @AfterEach
    void close() {
        cluster.close();
    }

    private Fault inject(String text) {
        return cluster.inject(FaultSpec.parse(text));
    }

    @Test
    void shouldListResolvedNamesAndOneFaultForEachNode() {
        Fault pause = inject("pause replicas");
        inject("latency master(b) node-2,node-3 latency=1ms");

        assertThat(cluster.activeFaults())
                .extracting(fault -> fault.spec().toString())
                .containsExactly(
                        "pause node-4", "pause node-5", "pause node-6", "latency node-1 node-2,node-3 latency=1ms");
        pause.close();
        assertThat(cluster.faults()).hasSize(1);
    }

    @Test
    void shouldReturnTheTypeOfTheJavaMethod() {
        assertThat(inject("hold-messages")).isInstanceOf(HeldMessages.class);
        assertThat(inject("drop-messages")).isInstanceOf(MessageFault.class);
        assertThat(inject("request reply=ok")).isInstanceOf(RequestFault.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash node-1,node-9                | node-9 does not exist; the deployment has [node-1, node-2,
            isolate client(shop)               | client(shop) does not exist
            request client=shop reply=ok       | client(shop) does not exist
            pause sentinels                    | node=sentinels matches nothing
            partition node-1 masters           | node-1 is on both sides
            address node-1 successor=node-1    | successor=node-1 must be another node
            request commands=GTE reply=ok      | command=GTE is not a known command
            move node-4 from=0                 | node=node-4 matches nothing that move applies to
            wipe node-1                        | wipe node-1 has no effect: it needs a replica that is up
            dns node-1 fail=true               | dns needs the machines of an EdgeSite
            dns node-1                         | dns has no effect without delay= or fail=true
            ring masters                       | ring masters has no effect: it needs at least four nodes
            move node-1 from=0                 | has no effect: it needs another master that has keys
            """)
    void shouldThrowAndChangeNothingWhenAFaultCannotApply(String text, String message) {
        assertThatThrownBy(() -> inject(text))
                .isInstanceOfAny(IllegalArgumentException.class, ClusterjarException.class)
                .hasMessageContaining(message);
        assertThat(cluster.faults()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ring all", "config node-1 name=save value=\"60 1\"", "wipe node-6", "move node-2 from=0"})
    void shouldEndAnOperationWhenHealedByIdOrWithAllOthersOrReset(String text) {
        Object save = cluster.node(0).execute("CONFIG", "GET", "save");
        for (int way = 0; way < 3; way++) {
            cluster.node(0).execute("SET", "b", "1");
            Fault fault = inject(text);
            ActiveFault listed = cluster.activeFault(fault).orElseThrow();

            List.<Runnable>of(listed::close, cluster::healAll, cluster::reset)
                    .get(way)
                    .run();

            cluster.await().fastForward().until("the repair", () -> !fault.isActive());
            cluster.await().fastForward().converged();
            assertThat(cluster.faults()).isEmpty();
            assertThat(cluster.node(0).execute("CONFIG", "GET", "save")).isEqualTo(save);
            cluster.reset();
        }
    }

    @Test
    void shouldInjectAndRepairOperationsWhenInRealTime() {
        try (EmbeddedCluster real =
                EmbeddedCluster.builder().masters(3).replicas(1).start()) {
            real.node(0).execute("SET", "b", "1");
            String lostId = real.node(5).id();

            for (String text : List.of("move node-2 from=0", "wipe node-6")) {
                Fault fault = real.inject(FaultSpec.parse(text));
                fault.close();
                real.await().fastForward().until("the repair", () -> !fault.isActive());
            }

            assertThat(real.node(1).execute("GET", "b")).isEqualTo("1");
            assertThat(real.node(5).id()).isNotEqualTo(lostId);
            assertThat(real.node(5).isMaster()).isFalse();
        }
    }

    @Test
    void shouldSelectNodesByNameWhenOneHasBeenRemoved() {
        cluster.removeNode(cluster.node("node-4"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.chaos(FaultPlan.parse("@0s+1s pause node-4")))
                .withMessageContaining("node-4 does not exist");
        try (Fault plan = cluster.chaos(FaultPlan.parse("@0s+1s pause node-6"))) {
            cluster.clock().advance(Duration.ofMillis(1));
            assertThat(cluster.faults()).containsExactly(plan.description(), "pause node-6");
        }
    }

    @Test
    void shouldGenerateOnlyExistingNodesWhenOneHasBeenRemoved() {
        cluster.removeNode(cluster.node("node-4"));
        cluster.addReplica(cluster.node(0));
        ChaosSpec pauses = ChaosSpec.of(FaultMix.of(FaultMix.Kind.SKEW).perMinute(200));

        assertThat(cluster.chaos(pauses).plan().toString()).contains("node-7").doesNotContain("node-4");
    }

    @Test
    void shouldTargetAProxyAndRejectClusterFaultsWhenStandalone() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            Fault fault = redis.proxy(Twemproxy.defaults()).pause();
            FaultSpec spec = redis.activeFault(fault).orElseThrow().spec();
            fault.close();

            assertThat(redis.inject(spec).description()).isEqualTo("pause twemproxy-1");
            assertThatThrownBy(() -> redis.inject(FaultSpec.parse("drop-messages")))
                    .hasMessage("drop-messages needs a cluster, but this deployment is not one");
        }
    }
}
