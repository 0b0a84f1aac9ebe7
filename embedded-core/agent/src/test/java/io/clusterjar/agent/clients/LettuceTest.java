package io.clusterjar.agent.clients;

import static io.clusterjar.agent.DeploymentType.CLUSTER;
import static io.clusterjar.agent.DeploymentType.SENTINEL;
import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static io.clusterjar.agent.clients.Deployments.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LostWrite;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Workloads;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.testing.Tier;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SocketOptions.KeepAliveOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Also runs with Lettuce 6.8 and Netty 4.1. */
class LettuceTest {
    private static final ApplicationWorkload COUNTER = Workloads.of(LettuceApp.class);

    private static StatefulRedisClusterConnection<String, String> connect(Instance instance) {
        LettuceApp.silenceLogs();
        return RedisClusterClient.create(LettuceApp.uris(instance.redis(), RedisURI.DEFAULT_TIMEOUT_DURATION))
                .connect();
    }

    private static Simulation simulate(Class<? extends Application> application, Duration duration) {
        return Deployments.of(CLUSTER).duration(duration).workload(Workloads.of(application));
    }

    static List<Arguments> typesAndApis() {
        List<Arguments> all = List.of(
                arguments(CLUSTER, "sync"),
                arguments(SENTINEL, "async"),
                arguments(STANDALONE, "reactive"),
                arguments(CLUSTER, "async"),
                arguments(CLUSTER, "reactive"),
                arguments(SENTINEL, "sync"),
                arguments(SENTINEL, "reactive"),
                arguments(STANDALONE, "sync"),
                arguments(STANDALONE, "async"));
        return all.subList(0, Tier.select(1, 3, all.size()));
    }

    @ParameterizedTest
    @MethodSource("typesAndApis")
    void shouldRecoverWhenTheMasterCrashes(DeploymentType type, String api) {
        Deployments.assertRecovers(type, COUNTER.property(LettuceApp.API, api));
    }

    @Test
    void shouldConnectToAnnouncedHostNames() {
        Deployments.assertUsesHostNames(COUNTER);
    }

    /** Makes four attempts with the default timeout of 60 s. */
    public static final class Retrying implements Application {
        @Override
        public void start(Instance instance) throws InterruptedException {
            RedisClusterCommands<String, String> redis = connect(instance).sync();
            redis.get("b");
            Thread.sleep(2_000);

            long startNs = System.nanoTime();
            int attempts = 0;
            for (boolean done = false; !done && attempts < 4; attempts++) {
                try {
                    done = redis.incr("b") > 0;
                } catch (RedisCommandTimeoutException e) {
                    assertThat(e).hasMessageContaining("1 minute");
                }
            }
            instance.run().reached(attempts + " attempts in " + Duration.ofNanos(System.nanoTime() - startNs));
        }
    }

    @Test
    @Tag("slow")
    void shouldSpendExactlyFourMinutesOnFourAttemptsWhenPartitioned() {
        Simulation simulation = simulate(Retrying.class, Duration.ofSeconds(245));

        for (long seed = 1; seed <= Tier.select(1, 1, 3); seed++) {
            SeedResult result = simulation.runSeed(seed, FaultPlan.parse("@1s+244s isolate client(app-1)"));

            assertPassed(result);
            assertThat(result.probes()).contains("4 attempts in PT4M");
        }
    }

    /** Gives up on three increments while their master is down. */
    public static final class GivingUp implements Application {
        @Override
        public void start(Instance instance) throws InterruptedException {
            StatefulRedisClusterConnection<String, String> connection = connect(instance);
            connection.setTimeout(Duration.ofMillis(300));
            connection.sync().incr("b");
            Thread.sleep(1_500);
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> connection.sync().incr("b")).isInstanceOf(RedisCommandTimeoutException.class);
            }

            Thread.sleep(10_000);
            instance.run()
                    .reached("before the restart: " + connect(instance).sync().get("b"));
            Thread.sleep(40_000);
            instance.run()
                    .reached("after the restart: " + connect(instance).sync().get("b"));
        }
    }

    @Test
    @Tag("slow")
    void shouldExecuteTimedOutCommandsWhenTheirNodeReturns() {
        SeedResult result =
                simulate(GivingUp.class, Duration.ofMinutes(1)).runSeed(1, FaultPlan.parse("@1s+15s crash master(b)"));

        assertPassed(result);
        assertThat(result.probes()).contains("before the restart: 1", "after the restart: 4");
    }

    /** Reports when keepalive probes end an idle connection. */
    public static final class KeepingAlive implements Application {
        @Override
        public void start(Instance instance) {
            LettuceApp.silenceLogs();
            KeepAliveOptions keepAlive = KeepAliveOptions.builder()
                    .enable()
                    .idle(Duration.ofSeconds(10))
                    .interval(Duration.ofSeconds(2))
                    .count(3)
                    .build();
            String port = instance.redis().nodes().get(0).split(":", -1)[1];
            RedisClient client = RedisClient.create("redis://localhost:" + port);
            client.setOptions(ClientOptions.builder()
                    .socketOptions(SocketOptions.builder().keepAlive(keepAlive).build())
                    .build());
            StatefulRedisConnection<String, String> connection = client.connect();

            instance.run().await(() -> !connection.isOpen(), Duration.ofSeconds(30));
            instance.run().reached("closed after " + instance.run().nowMs() / 1000 + "s");
        }
    }

    @Test
    @Tag("slow")
    void shouldApplyKeepAliveOptions() {
        SeedResult result = simulate(KeepingAlive.class, Duration.ofSeconds(30))
                .runSeed(1, FaultPlan.parse("@1s+29s isolate client(app-1)"));

        assertPassed(result);
        assertThat(result.probes()).contains("closed after 17s"); // idle time counts from the fault
    }

    public static final class UsingTls implements Application {
        @Override
        public void start(Instance instance) {
            LettuceApp.silenceLogs();
            RedisClient.create("rediss://" + instance.redis().nodes().get(0)).connect();
        }
    }

    @Tag("slow")
    @Test
    void shouldRefuseTls() {
        SeedResult result = simulate(UsingTls.class, Duration.ofSeconds(1)).runSeed(1, FaultPlan.parse(""));

        assertThat(result.violation().orElseThrow()).hasMessageContaining("of app-1 started a TLS handshake");
        assertThat(result.remark()).as("the second run fails alike").isEmpty();
    }

    /** Writes to a master that is cut off from the other nodes. */
    public static final class WritingToMinority implements Application {
        @Override
        public void start(Instance instance) throws InterruptedException {
            Run run = instance.run();
            RedisClusterCommands<String, String> redis = connect(instance).sync();
            redis.set("b", "replicated");
            Thread.sleep(1_500);
            redis.set("b", "lost");

            run.await(run::isOver, run.duration());
            run.deployment().await().fastForward().converged();
            for (LostWrite write : run.deployment().lostWrites()) {
                run.reached(write.client() + " lost " + write.request());
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldAttributeALostWriteToItsInstance() {
        SeedResult result = Simulation.of(EmbeddedCluster.builder()
                        .replicas(1)
                        .nodeTimeout(Duration.ofSeconds(2))
                        .recordRequests(true))
                .duration(Duration.ofSeconds(15))
                .workload(Workloads.of(WritingToMinority.class))
                .runSeed(1, FaultPlan.parse("@1s+10s isolate master(b),client(app-1)"));

        assertPassed(result);
        assertThat(result.probes())
                .filteredOn(probe -> probe.contains(" lost "))
                .containsExactly("app-1 lost SET b lost");
    }
}
