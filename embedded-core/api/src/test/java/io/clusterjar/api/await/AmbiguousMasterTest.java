package io.clusterjar.api.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The master of a key or slot in a deployment that does not distribute keys. */
class AmbiguousMasterTest {
    static List<Function<EmbeddedRedis, ClusterNode>> lookups() {
        return List.of(
                redis -> redis.findMasterOf("key").orElseThrow(),
                redis -> redis.await().masterOf("key").isKnown(),
                redis -> redis.await().masterOfSlot(1).isKnown());
    }

    @ParameterizedTest
    @MethodSource("lookups")
    void shouldFailWhenThereAreSeveralIndependentMasters(Function<EmbeddedRedis, ClusterNode> lookup) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().masters(2).startStepped(1)) {
            redis.await().converged();
            redis.node(0).crash();

            assertThatThrownBy(() -> lookup.apply(redis))
                    .isInstanceOf(ClusterjarException.class)
                    .hasMessageContainingAll("2 independent masters", "Select a node by its name");
        }
    }

    @ParameterizedTest
    @MethodSource("lookups")
    void shouldFailWhileTheOldMasterRunsBesideAPromotedReplica(Function<EmbeddedRedis, ClusterNode> lookup) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).startStepped(1)) {
            assertThat(lookup.apply(redis)).isSameAs(redis.node(0));

            redis.node(1).execute("REPLICAOF", "NO", "ONE");
            assertThatThrownBy(() -> lookup.apply(redis))
                    .isInstanceOf(ClusterjarException.class)
                    .hasMessageContaining("[node-1, node-2] are masters");

            redis.node(0).crash();
            assertThat(lookup.apply(redis)).isSameAs(redis.node(1));
        }
    }

    @Test
    void shouldFailForASlotWhenSentinelsMonitorSeveralMasters() {
        try (EmbeddedSentinel redis =
                EmbeddedSentinel.builder().masters("a", "b").startStepped(1)) {
            assertThat(redis.await().masterOf("b").isKnown()).isSameAs(redis.node(1));

            assertThatThrownBy(() -> redis.await().masterOfSlot(1).isKnown())
                    .isInstanceOf(ClusterjarException.class)
                    .hasMessageContaining("Use masterNamed(name)");
        }
    }
}
