package io.clusterjar.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Journal;
import io.clusterjar.LocalClient;
import io.clusterjar.ReshardProgress;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import org.junit.jupiter.api.Test;

/** The deprecated names behave like their replacements. */
@SuppressWarnings("deprecation")
class RenamedMethodsTest {
    @Test
    void shouldKeepTheOldNamesOfStandaloneMethods() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                LocalClient client = redis.client()) {
            Journal journal = redis.journal();
            client.set("cart", "book");

            assertThat(redis.master()).isSameAs(redis.initialMaster());
            assertThat(redis.master().historyId())
                    .hasSize(40)
                    .isEqualTo(redis.master().replicationId());
            assertThat(journal.entries().get(0).words()).containsExactly("SET", "cart", "book");
            assertThat(journal.forgotten()).isEqualTo(journal.droppedCount());
            assertThatThrownBy(() -> redis.await().masterNamed("mymaster")).hasMessageContaining("masterOf(key)");
        }
    }

    @Test
    void shouldKeepTheOldNamesOfClusterMethods() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().replicasPerMaster(1).start();
                Resharding migration = cluster.reshard("a").to(cluster.masterOf("b"), ReshardStep.OPENED)) {
            migration.goOn(ReshardStep.ALL_MOVED);

            assertThat(cluster.nodes()).hasSize(6);
            assertThat(migration.step()).isEqualTo(ReshardStep.ALL_MOVED);
        }
        assertThat(new ReshardProgress(1, 5, 0))
                .extracting(ReshardProgress::of, ReshardProgress::total)
                .containsOnly(5);
    }

    @Test
    void shouldFindASentinelMasterByEitherMethod() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().start()) {
            ClusterNode old = redis.masterOf("mymaster");
            assertThat(redis.atOneMoment(() -> redis.sentinel(0).masterOf("mymaster")))
                    .containsSame(old);
            assertThat(redis.await().masterOf("mymaster").isKnown()).isSameAs(old);
            old.crash();

            redis.await().fastForward().masterNamed("mymaster").isNot(old);

            assertThat(redis.masterNamed("mymaster")).isNotSameAs(old).isSameAs(redis.masterOf("mymaster"));
        }
    }
}
