package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.deployment.NodeGauge;
import io.clusterjar.internal.deployment.OperationalState;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OperationalStateTest {
    private static OperationalState stateOf(ClusterNode node) {
        return OperationalState.of(Handles.server(node));
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "PROCESS"})
    void shouldReportTheSameOnEachEngineWhenAMasterCrashes(NodeEngine engine) {
        if (engine == NodeEngine.PROCESS) {
            RealRedis.require(RealServer.REDIS_7_0);
        }
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).engine(engine).start()) {
            ClusterNode master = redis.initialMaster();
            ClusterNode replica = redis.replicas().get(0);
            assertThat(stateOf(master).isWritable()).isTrue();
            assertThat(NodeGauge.MEMORY_USED.valueIn(stateOf(master))).isPositive();
            assertThat(stateOf(replica).isLinkUp()).isTrue();
            assertThat(stateOf(replica).lagBytes()).isPresent();

            master.crash();
            redis.await()
                    .untilAsserted(() -> assertThat(stateOf(replica).isLinkUp()).isFalse());
            assertThat(stateOf(master).outage()).contains("is stopped");
            assertThat(NodeGauge.KEYS.valueIn(stateOf(master))).isNaN();
            assertThat(stateOf(replica).outage()).isEmpty();
            assertThat(stateOf(replica).lagBytes()).isEmpty();
            assertThat(stateOf(replica).dataAgeMs()).isPresent();
        }
    }

    @Test
    void shouldAgeReplicatedDataOnlyWhileTheMasterIsSilent() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).startStepped(1)) {
            ClusterNode replica = redis.replicas().get(0);
            redis.clock().advance(Duration.ofHours(1));
            assertThat(NodeGauge.DATA_AGE.valueIn(stateOf(replica))).isBetween(0.0, 11.0);

            redis.initialMaster().pause();
            redis.clock().advance(Duration.ofSeconds(40));
            assertThat(stateOf(replica).isLinkUp()).isTrue();
            assertThat(NodeGauge.DATA_AGE.valueIn(stateOf(replica))).isBetween(40.0, 51.0);

            redis.clock().advance(Duration.ofSeconds(60));
            assertThat(stateOf(replica).isLinkUp()).isFalse();
            assertThat(NodeGauge.DATA_AGE.valueIn(stateOf(replica))).isBetween(100.0, 111.0);
        }
    }
}
