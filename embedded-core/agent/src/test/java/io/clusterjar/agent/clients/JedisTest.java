package io.clusterjar.agent.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.access.Handles;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Workloads;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.report.FindingSections;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;

class JedisTest {
    private static final ApplicationWorkload COUNTER = Workloads.of(JedisApp.class);

    @ParameterizedTest
    @EnumSource
    void shouldRecoverWhenTheMasterCrashes(DeploymentType type) {
        Deployments.assertRecovers(type, COUNTER.instances(2));
    }

    @Test
    void shouldConnectToAnnouncedHostNames() {
        Deployments.assertUsesHostNames(COUNTER);
    }

    /** Borrows the only connection of a pool twice, and then leaves it idle. */
    public static final class Borrowing implements Application {
        @Override
        public void start(Instance instance) throws InterruptedException {
            ConnectionPoolConfig config = new ConnectionPoolConfig();
            config.setMaxTotal(1);
            config.setMaxWait(Duration.ofSeconds(5));
            RedisClient jedis = RedisClient.builder()
                    .hostAndPort(HostAndPort.from(instance.redis().nodes().get(0)))
                    .poolConfig(config)
                    .build();
            instance.run().thread("blocker", () -> jedis.blpop(8, "queue"));
            Thread.sleep(1_000);

            assertThatThrownBy(jedis::ping).hasMessageContaining("Could not get a resource from the pool");
            assertThat(instance.run().nowMs()).isBetween(6_000L, 6_100L);
            assertThat(jedis.ping()).isEqualTo("PONG");
            assertThat(instance.run().nowMs()).isBetween(8_000L, 8_200L);

            assertThat(jedis.getPool().getNumIdle()).isOne();
            Thread.sleep(95_000); // every 30 s, the pool evicts connections that have been idle for a minute
            assertThat(jedis.getPool().getNumIdle()).isZero();
            instance.run().reached("evicted");
        }
    }

    @Test
    void shouldWaitForAndEvictPooledConnectionsInVirtualTime() {
        Simulation simulation = Deployments.of(DeploymentType.STANDALONE)
                .duration(Duration.ofMinutes(2))
                .workload(Workloads.of(Borrowing.class));

        for (long seed = 1; seed <= 2; seed++) { // the evictor's thread is static
            SeedResult result = simulation.runSeed(seed, FaultPlan.parse(""));

            Deployments.assertPassed(result);
            assertThat(result.probes()).contains("evicted");
        }
    }

    /** Retries an increment, and records what the report of a failed test would say. */
    public static final class Incrementing implements Application {
        @Override
        public void start(Instance instance) throws InterruptedException {
            RedisClusterClient jedis = RedisClusterClient.create(
                    HostAndPort.from(instance.redis().nodes().get(0)));
            jedis.get("b");
            Thread.sleep(1_500);
            assertThat(jedis.incr("b")).isEqualTo(2);
            Deployment deployment = Handles.deployment(instance.run().deployment());
            instance.run().reached(FindingSections.of(deployment, "").toString());
        }
    }

    @Test
    void shouldNameTheInstanceWhoseRetryExecutedTwice() {
        SeedResult result = Simulation.of(EmbeddedCluster.builder().recordRequests(true))
                .duration(Duration.ofSeconds(10))
                .workload(Workloads.of(Incrementing.class))
                .runSeed(1, FaultPlan.parse("@1s+3s pause master(b)"));

        Deployments.assertPassed(result);
        assertThat(String.join("\n", result.probes())).contains("1 command was executed twice", "INCR b  from app-1");
    }
}
