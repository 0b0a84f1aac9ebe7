package io.clusterjar.api.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.testing.RealServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real server counts its good replicas once per second, so {@code converged()} must ask the master. */
@Tag("slow")
class RealGoodReplicasTest {
    private static EmbeddedRedis startProcesses() {
        return ProcessCrashTest.startWith(
                RealServer.REDIS_7_2,
                () -> EmbeddedRedis.builder()
                        .replicas(1)
                        .minReplicasToWrite(1)
                        .config("min-replicas-max-lag", "2")
                        .engine(NodeEngine.PROCESS)
                        .start());
    }

    private static EmbeddedRedis attachTo(ClusterNode master) {
        return EmbeddedRedis.builder().replicas(1).external(master.address()).start();
    }

    private static Fault pauseAReplicaUntil(String masterInfo, RedisDeployment redis) {
        Fault pause = redis.node(1).pause();
        redis.await()
                .until(
                        "the master reports " + masterInfo,
                        () -> String.valueOf(redis.node(0).execute("INFO", "replication"))
                                .contains(masterInfo));
        return pause;
    }

    /** Pauses the replica of {@code owner} until the master refuses writes, and then waits through {@code waiter}. */
    private static void assertWritesAfterAPause(RedisDeployment owner, RedisDeployment waiter) {
        Fault pause = pauseAReplicaUntil("min_slaves_good_slaves:0", owner);
        String report = owner.describe();
        pause.close();

        waiter.await().converged();

        assertThat(owner.node(0).execute("SET", "k", "v")).isEqualTo("OK");
        assertThat(report).contains("NOREPLICAS: good replicas 0, required 1");
    }

    @Test
    void shouldAcceptAWriteWhenProcessesHaveConverged() {
        try (EmbeddedRedis redis = startProcesses()) {
            assertWritesAfterAPause(redis, redis);
        }
    }

    @Test
    void shouldAcceptAWriteWhenExternalServersHaveConverged() {
        try (EmbeddedRedis owner = startProcesses();
                EmbeddedRedis external = attachTo(owner.node(0))) {
            assertWritesAfterAPause(owner, external);
        }
    }

    @Tag("long")
    @Test
    void shouldAcceptAWriteWhenExternalServersForbidConfigGet() {
        try (EmbeddedRedis owner = startProcesses();
                EmbeddedRedis external = attachTo(owner.node(0))) {
            owner.node(0).execute("ACL", "SETUSER", "default", "-config|get");
            assertWritesAfterAPause(owner, external);
        }
    }

    @Test
    void shouldResetWhenATestHasLeftTheRequiredReplicaDown() {
        try (EmbeddedRedis redis = startProcesses()) {
            redis.node(0).execute("SET", "k", "v");
            redis.node(1).crash();

            redis.reset();

            assertThat(redis.node(0).execute("SETNX", "k", "v")).isEqualTo(1L);
            assertThat(redis.node(0).execute("CONFIG", "GET", "min-replicas-to-write"))
                    .isEqualTo(List.of("min-replicas-to-write", "1"));
        }
    }

    @Tag("long")
    @Test
    void shouldResetAClusterWhenATestHasLeftARequiredReplicaPaused() {
        try (EmbeddedCluster cluster = ProcessCrashTest.startWith(
                RealServer.REDIS_7_2,
                () -> EmbeddedCluster.builder()
                        .masters(1)
                        .replicas(2)
                        .minReplicasToWrite(2)
                        .config("min-replicas-max-lag", "2")
                        .engine(NodeEngine.PROCESS)
                        .start())) {
            cluster.node(0).execute("SET", "k", "v");
            pauseAReplicaUntil("min_slaves_good_slaves:1", cluster);

            cluster.reset();

            assertThat(cluster.node(0).execute("SETNX", "k", "v")).isEqualTo(1L);
        }
    }

    @Test
    void shouldNameTheCauseWhenProcessesHaveTooFewReplicas() {
        try (EmbeddedRedis redis = startProcesses()) {
            redis.node(0).execute("CONFIG", "SET", "min-replicas-to-write", "2");

            assertThatThrownBy(
                            () -> redis.await().atMost(Duration.ofMillis(200)).converged())
                    .hasMessageContainingAll("has 1 of the 2 replicas", "required 2");
        }
    }
}
