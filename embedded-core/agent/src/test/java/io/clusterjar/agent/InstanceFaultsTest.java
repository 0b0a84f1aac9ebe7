package io.clusterjar.agent;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.Scene;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Shrunk;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.Selector;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs plans and mixes against real instances. */
class InstanceFaultsTest {
    private static final ApplicationWorkload TICKER = Workloads.of(Ticker.class).instances(2);
    private static final Simulation STANDALONE = Simulation.of(EmbeddedRedis.builder());

    /** Reports each tick that its clock does not show one second after the last. It fails if the gap exceeds 30 s. */
    static final class Ticker implements Application {
        @Override
        public void start(Instance instance) {
            instance.run()
                    .reached(instance.name() + " starts at " + instance.run().nowMs() / 1000);
            new Thread(() -> tick(instance), "ticker").start();
        }

        private static void tick(Instance instance) {
            while (true) {
                long wallMs = System.currentTimeMillis();
                long startNs = System.nanoTime();
                instance.run().sleep(ofSeconds(1));
                long seconds = Math.round((System.currentTimeMillis() - wallMs) / 1000.0);
                if (seconds != 1) {
                    instance.run().reached(instance.name() + " sees " + seconds + "s");
                }
                if (System.nanoTime() - startNs > ofSeconds(30).toNanos()) {
                    throw new IllegalStateException("the lease has expired");
                }
            }
        }
    }

    @Test
    void shouldPauseRestartAndSkewOnlyTheNamedInstance() {
        SeedResult result = STANDALONE.workload(TICKER).runSeed(1, FaultPlan.parse("""
                @2500ms+9500ms pause client(app-1)
                @20500ms+5s skew client(app-2) offset=-8s
                @30s+3s crash client(app-2)
                @40s+9s pause client(app-1)
                @42s+1s crash client(app-1)
                """));

        assertThat(result.violation()).isEmpty();
        assertThat(result.probes())
                .filteredOn(probe -> probe.startsWith("app-"))
                .containsExactlyInAnyOrder(
                        "app-1 starts at 0",
                        "app-2 starts at 0",
                        "app-1 sees 10s",
                        "app-2 sees -7s",
                        "app-2 sees 9s",
                        "app-2 starts at 33",
                        "app-1 starts at 43");
    }

    @Tag("slow")
    @Test
    void shouldFindShrinkAndReplayAPauseThatOutlastsALeaseWhenTheMixIsStandard() {
        Simulation simulation = STANDALONE
                .workload(TICKER)
                .faults(FaultMix.standard())
                .duration(ofSeconds(120))
                .seeds("1..12");

        SeedResult failure = simulation.run().failures().get(0);
        Shrunk shrunk = simulation.shrink(failure);

        assertThat(failure.remark()).isEmpty();
        assertThat(shrunk.after().plan().steps()).hasSize(1);
        String paused = shrunk.after().plan().steps().get(0).fault().arguments().values().stream()
                .filter(Selector.class::isInstance)
                .flatMap(side -> ((Selector) side).clientNames().stream())
                .findFirst()
                .orElseThrow();
        assertThat(shrunk.after().report()).contains("pause client(" + paused + ")", paused + " running last error: ");
        assertThat(simulation.replay(shrunk.after().replayLine())).isEqualTo(shrunk.after());
        assertThat(shrunk.simulation().timelineOf(shrunk.after()).jsonLines())
                .containsPattern("\"kind\":\"violation\",\"lane\":\"" + paused + "\".*the lease has expired");
    }

    /** Sends a number that differs in each run, and fails. */
    static final class Leaky implements Application {
        @Override
        public void start(Instance instance) throws IOException {
            int number = instance.run()
                    .shared(AtomicInteger.class, AtomicInteger::new)
                    .incrementAndGet();
            String[] address = instance.redis().nodes().get(0).split(":", 2);
            try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]))) {
                socket.getOutputStream().write(("ECHO " + number + "\r\n").getBytes(StandardCharsets.UTF_8));
                instance.run()
                        .fail(
                                "echo",
                                "the reply starts with "
                                        + socket.getInputStream().read());
            }
        }
    }

    /** Passes one counter to all runs. */
    private record SharedCounter(String name, AtomicInteger counter) implements Invariant {
        @Override
        public Watch begin(Scene scene) {
            scene.shared(AtomicInteger.class, () -> counter);
            return new Watch() {};
        }
    }

    @Test
    void shouldShowTheFirstDifferentWriteWhenStateSurvivesARun() {
        Simulation simulation = STANDALONE
                .workload(Workloads.of(Leaky.class))
                .invariants(new SharedCounter("counter", new AtomicInteger()));

        SeedResult result = simulation.runSeed(1);

        assertThat(result.report())
                .containsPattern("first:  [0-9.]+s app-1 \\[main] writes 8 bytes \"ECHO 1")
                .containsPattern("second: [0-9.]+s app-1 \\[main] writes 8 bytes \"ECHO 2");
        assertThatThrownBy(() -> simulation.shrink(result)).hasMessageContaining("cannot be shrunk");
    }

    /** Increments a counter with Lettuce after 20 s, and reports the reply. */
    static final class Counter implements Application {
        @Override
        public void start(Instance instance) {
            Run run = instance.run();
            RedisClusterClient client = RedisClusterClient.create(instance.redis().nodes().stream()
                    .map(node -> RedisURI.create("redis://" + node + "?timeout=30s"))
                    .toList());
            client.setOptions(ClusterClientOptions.builder()
                    .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                            .disableAllAdaptiveRefreshTriggers()
                            .enablePeriodicRefresh(
                                    Boolean.parseBoolean(instance.properties().get("refresh")))
                            .refreshPeriod(ofSeconds(5))
                            .build())
                    .build());
            RedisClusterCommands<String, String> redis = client.connect().sync();
            run.sleep(ofSeconds(20));
            try {
                run.reached("count " + redis.incr("visits"));
            } catch (RedisException e) {
                run.reached("unreachable");
            }
            client.shutdown();
        }
    }

    @Test
    @Tag("slow")
    void shouldExposeLettuceToTheFaultsThatTheStandardMixAdds() {
        ApplicationWorkload counter = Workloads.of(Counter.class);
        Simulation cluster = Simulation.of(EmbeddedCluster.builder().masters(3)).workload(counter);
        FaultPlan moved = FaultPlan.parse("@1s+0s address master(visits) permanent=true");
        FaultPlan lost = FaultPlan.parse("@1s+30s request all access=writes client=app-1 nth=1 drop=before-reply");

        Logger lettuce = Logger.getLogger("io.lettuce");
        Level level = lettuce.getLevel();
        lettuce.setLevel(Level.OFF);
        try {
            assertThat(cluster.runSeed(1, moved).probes()).contains("unreachable");
            assertThat(cluster.workload(counter.property("refresh", "true"))
                            .runSeed(1, moved)
                            .probes())
                    .contains("count 1");
            assertThat(cluster.runSeed(1, lost).probes()).contains("count 2");
        } finally {
            lettuce.setLevel(level);
        }
    }
}
