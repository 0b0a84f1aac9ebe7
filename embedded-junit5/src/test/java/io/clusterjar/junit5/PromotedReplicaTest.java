package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LostWrite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks which replica the explanation of a lost write names. */
class PromotedReplicaTest {
    private final EmbeddedRedis redis =
            EmbeddedRedis.builder().replicas(2).recordRequests(true).startStepped(1);
    private final ClusterNode master = redis.node(0);

    @AfterEach
    void close() {
        redis.close();
    }

    private void assertThatALossNamesTheLastNode() {
        redis.await().converged();
        redis.network().isolate(master);
        master.execute("SET", "lock", "a");
        redis.node(2).execute("REPLICAOF", "NO", "ONE");
        master.crash();

        assertThat(redis.lostWrites())
                .extracting(LostWrite::explanation)
                .containsExactly("node-3 took over before it had received the write");
    }

    @Test
    void shouldNameThePromotedReplicaAfterAReset() {
        redis.reset();

        assertThatALossNamesTheLastNode();
    }

    @Test
    void shouldNameThePromotedReplicaAfterAnotherPromotionWasUndone() {
        redis.node(1).execute("REPLICAOF", "NO", "ONE");
        redis.node(1).execute("REPLICAOF", "127.0.0.1", String.valueOf(master.port()));

        assertThatALossNamesTheLastNode();
    }
}
