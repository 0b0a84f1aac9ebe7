package io.clusterjar.api.await;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.frameworks.DataCleanup;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the time from a crash to the promotion with the real servers' times, which the manual lists. */
class FailoverTimesTest {
    private static final int SEEDS = Integer.getInteger("clusterjar.test.seeds", 15);
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(5);

    @ParameterizedTest
    @CsvSource({"REDIS_7_2, 19.5, 22.5", "VALKEY_9_1, 21, 23.5"})
    void shouldTakeAsLongAsTheRealServerWhenAMasterCrashes(ServerVersion version, double lowest, double highest) {
        double[] seconds = IntStream.rangeClosed(1, SEEDS)
                .mapToDouble(seed -> secondsOfFirstFailover(version, seed))
                .sorted()
                .toArray();

        assertThat(seconds[SEEDS / 2]).as("median").isBetween(lowest, highest);
    }

    private static double secondsOfFirstFailover(ServerVersion version, int seed) {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().version(version).replicas(1).startStepped(seed)) {
            cluster.clock().advance(Duration.ofMillis(12_000 + seed * 730L % 10_000));
            ClusterNode master = cluster.masterOf("k");
            Instant crashed = cluster.clock().now();
            master.crash();
            cluster.await().masterOf("k").isNot(master);
            return secondsSince(crashed, cluster);
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS_7_2, 20, 21.5", "REDIS_8_8, 20, 21.5", "VALKEY_9_1, 5, 16"})
    void shouldWaitByVersionWhenTheWinnerOfAnElectionStandsAgain(ServerVersion version, double lowest, double highest) {
        try (EmbeddedCluster cluster = startWithShortTimeout(version)) {
            Instant won = failOverAndBack(cluster);
            ClusterNode master = cluster.masterOf("k");

            master.crash();
            cluster.await().masterOf("k").isNot(master);

            assertThat(secondsSince(won, cluster)).isBetween(lowest, highest);
        }
    }

    @Test
    void shouldFailOverAtOnceWhenTheLastElectionBelongsToAnEarlierTest() {
        try (EmbeddedCluster cluster = startWithShortTimeout(ServerVersion.REDIS_7_2)) {
            var _ = failOverAndBack(cluster);
            cluster.clock().advance(SHORT_TIMEOUT.dividedBy(2)); // Gossip spreads the new roles.
            DataCleanup.healAndFlush(cluster);
            ClusterNode replica = cluster.replicaOf("k");

            replica.execute("CLUSTER", "FAILOVER");

            cluster.await().atMost(Duration.ofSeconds(1)).masterOf("k").is(replica);
        }
    }

    private static EmbeddedCluster startWithShortTimeout(ServerVersion version) {
        return EmbeddedCluster.builder()
                .version(version)
                .replicas(1)
                .nodeTimeout(SHORT_TIMEOUT)
                .startStepped(1);
    }

    /** Returns the time at which the replica won its election. */
    private static Instant failOverAndBack(EmbeddedCluster cluster) {
        ClusterNode master = cluster.masterOf("k");
        Fault crash = master.crash();
        ClusterNode winner = cluster.await().masterOf("k").isNot(master);
        Instant won = cluster.clock().now();
        crash.close();
        cluster.clock().advance(SHORT_TIMEOUT);
        master.execute("CLUSTER", "FAILOVER");
        cluster.await().node(winner).isReplicaOf(master);
        return won;
    }

    private static double secondsSince(Instant start, RedisDeployment redis) {
        return Duration.between(start, redis.clock().now()).toMillis() / 1000.0;
    }
}
