package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.LocalClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica that loads its snapshot is online and good, but has none of the data yet. */
class LoadingReplicaTest {
    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void shouldCountAsGoodButNotAsReplicatedWhileItLoads(String diskless) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .minReplicasToWrite(1)
                .config("min-replicas-max-lag", "2")
                .config("repl-diskless-sync", diskless)
                .startStepped(1)) {
            ClusterNode master = redis.initialMaster();
            ClusterNode replica = redis.node(1);
            Fault loading = replica.holdLoading(LoadCause.FULL_SYNC);

            for (long second = 1; second <= 10; second++) {
                redis.clock().advance(Duration.ofSeconds(1));
                assertThat(master.execute("INCR", "n")).isEqualTo(second);
            }
            assertThat(master.execute("INFO", "replication"))
                    .asString()
                    .containsPattern("state=online,offset=0,lag=[01]");
            assertThat((List<?>) ((List<?>) master.execute("ROLE")).get(2)).hasSize(1);
            try (LocalClient client = master.client()) {
                client.set("k", "v");
                assertThat(client.execute("WAIT", "1", "100")).isEqualTo(0L);
            }
            assertThat(redis.isReplicated()).isFalse();
            assertThat(redis.isConverged()).isFalse();

            Fault pause = replica.pause(); // It sends no more newlines.
            redis.clock().advance(Duration.ofSeconds(4));
            assertThatThrownBy(() -> master.execute("INCR", "n")).hasMessageContaining("NOREPLICAS");
            pause.close();
            loading.close();
            redis.await().converged();

            assertThat(replica.execute("GET", "n")).isEqualTo("10");
        }
    }
}
