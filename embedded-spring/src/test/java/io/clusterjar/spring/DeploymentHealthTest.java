package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the health and the meters of replicas and of nodes that cannot write. */
class DeploymentHealthTest {
    private final Logger nodeLog = Logger.getLogger("io.clusterjar.node");

    @BeforeEach
    void hideExpectedWarnings() {
        nodeLog.setFilter(line -> !line.getMessage().contains("AOF"));
    }

    @AfterEach
    void showWarnings() {
        nodeLog.setFilter(null);
    }

    private static double gauge(RedisDeployment deployment, String name, ClusterNode node) {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new NodeMeters(deployment).bindTo(registry);
        return registry.get("clusterjar." + name)
                .tag("node", node.name())
                .gauge()
                .value();
    }

    private static String status(RedisDeployment deployment) {
        return DeploymentHealth.of(deployment).status();
    }

    @Test
    void shouldBeUpOnAReplicaOfAnOutsideMasterOnceItHasData() {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EmbeddedRedis local = EmbeddedRedis.builder().start()) {
            ClusterNode replica = local.initialMaster();
            central.initialMaster().pause();
            replica.execute("REPLICAOF", "127.0.0.1", String.valueOf(central.port()));
            assertThat(status(local)).isEqualTo("DOWN");

            central.initialMaster().resume();
            local.await()
                    .untilAsserted(() -> assertThat(gauge(local, "replication.link.up", replica))
                            .isOne());
            assertThat(status(local)).isEqualTo("UP");
            assertThat(gauge(local, "replication.lag", replica)).isZero();

            central.initialMaster().crash();
            local.await()
                    .untilAsserted(() -> assertThat(gauge(local, "replication.link.up", replica))
                            .isZero());
            assertThat(status(local)).isEqualTo("UP");
            assertThat(gauge(local, "replication.lag", replica)).isNaN();
            assertThat(gauge(local, "replication.age", replica)).isNotNegative();

            replica.execute("CONFIG", "SET", "replica-serve-stale-data", "no");
            assertThat(status(local)).isEqualTo("DOWN");
        }
    }

    @Test
    void shouldBeDownWhenTheOwnMasterIsDownOrLacksReplicas() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start()) {
            redis.initialMaster().execute("CONFIG", "SET", "min-replicas-to-write", "1");
            assertThat(status(redis)).isEqualTo("UP");
            redis.initialMaster().execute("CONFIG", "SET", "min-replicas-to-write", "2");
            assertThat(status(redis)).isEqualTo("DOWN");
            redis.initialMaster().crash();
            assertThat(status(redis)).isEqualTo("DOWN");
        }
    }

    @Test
    void shouldBeDownWhileAStandaloneMasterCannotWriteItsAof() {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config("appendonly", "yes").start()) {
            assertDownWhileTheDiskIsFull(redis, redis.initialMaster());
        }
    }

    @Test
    void shouldBeDownWhileOneMasterOfAClusterCannotWriteItsAof() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).config("appendonly", "yes").start()) {
            assertDownWhileTheDiskIsFull(cluster, cluster.masterOf("a"));
        }
    }

    private static void assertDownWhileTheDiskIsFull(RedisDeployment deployment, ClusterNode master) {
        Fault full = master.disk().full();
        master.execute("SET", "a", "1");

        deployment.await().untilAsserted(() -> assertThat(status(deployment)).isEqualTo("DOWN"));
        assertThat(DeploymentHealth.of(deployment).nodes())
                .containsEntry("reasons", master.name() + ": cannot write the AOF: No space left on device");
        assertThat(gauge(deployment, "aof.error", master)).isOne();
        assertThat(gauge(deployment, "writable", master)).isZero();

        full.close();
        deployment.await().untilAsserted(() -> assertThat(status(deployment)).isEqualTo("UP"));
    }
}
