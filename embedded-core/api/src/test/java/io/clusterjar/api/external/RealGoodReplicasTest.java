package io.clusterjar.api.external;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.testing.RealServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real server counts its good replicas once per second, so {@code converged()} must ask the master. */
@Tag("slow")
class RealGoodReplicasTest {
    private static EmbeddedRedis startProcesses() {
        return ProcessCrashTest.startWith(RealServer.REDIS_7_2, () -> EmbeddedRedis.builder()
                .replicas(1)
                .minReplicasToWrite(1)
                .config("min-replicas-max-lag", "2")
                .engine(NodeEngine.PROCESS)
                .start());
    }

    private static EmbeddedRedis attachTo(ClusterNode master) {
        return EmbeddedRedis.builder().replicas(1).external(master.address()).start();
    }

    /** Pauses the replica of {@code owner} until the master refuses writes, and then waits through {@code waiter}. */
    private static void assertWritesAfterAPause(RedisDeployment owner, RedisDeployment waiter) {
        Fault pause = owner.node(1).pause();
        owner.await().until("the master refuses writes", () -> String.valueOf(
                        owner.node(0).execute("INFO", "replication"))
                .contains("min_slaves_good_slaves:0"));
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

    @Test
    void shouldAcceptAWriteWhenExternalServersForbidConfigGet() {
        try (EmbeddedRedis owner = startProcesses();
                EmbeddedRedis external = attachTo(owner.node(0))) {
            owner.node(0).execute("ACL", "SETUSER", "default", "-config|get");
            assertWritesAfterAPause(owner, external);
        }
    }

    @Test
    void shouldReturnWhenProcessesHaveTooFewReplicas() {
        try (EmbeddedRedis redis = startProcesses()) {
            redis.node(0).execute("CONFIG", "SET", "min-replicas-to-write", "2");

            redis.await().converged();

            assertThat(redis.describe()).contains("required 2");
        }
    }
}
