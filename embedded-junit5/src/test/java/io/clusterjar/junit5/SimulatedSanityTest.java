package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SanityCheck;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.RedisClusterClient;

/** The verdicts over all seeds of a test. */
class SimulatedSanityTest {
    /** Only the tests below run these. */
    static class Cases {
        @SimulatedCluster(faults = "@5s+1s pause node-1", seeds = "1..2")
        void endsEarly(RedisClusterClient jedis) {
            assertThat(jedis.incr("visits")).isOne();
        }

        @SimulatedCluster(faults = "@5s+1s pause node-1", seeds = "1..2", waive = SanityCheck.FAULTS)
        void waived(RedisClusterClient jedis) {
            endsEarly(jedis);
        }

        @SimulatedCluster(seeds = "1", masters = 1, replicas = 0, duration = "1s")
        void leaks(RedisClusterClient jedis, Run run) {
            for (int request = 1; request <= 9; request++) {
                jedis.pipelined().incr("visits");
                assertThat(request).isLessThanOrEqualTo(8);
            }
        }
    }

    private static List<String> failuresOf(String name, String seed) {
        Method method = Stream.of(Cases.class.getDeclaredMethods())
                .filter(it -> it.getName().equals(name))
                .findFirst()
                .orElseThrow();
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter("clusterjar.timeline.directory", "none")
                .configurationParameters(seed.isEmpty() ? Map.of() : Map.of("clusterjar.seed", seed))
                .selectors(selectMethod(Cases.class, method))
                .execute()
                .testEvents()
                .assertStatistics(it -> it.aborted(0).skipped(0))
                .failed()
                .map(event -> event.getTestDescriptor().getDisplayName() + ": "
                        + event.getRequiredPayload(TestExecutionResult.class)
                                .getThrowable()
                                .orElseThrow())
                .toList();
    }

    @Test
    void shouldFailTheLastSeedUnlessTheCheckIsWaivedOrASeedIsReplayed() {
        assertThat(failuresOf("endsEarly", "")).singleElement().asString().contains("seed 2: ", "No fault met");
        assertThat(failuresOf("endsEarly", "2")).isEmpty();
        assertThat(failuresOf("waived", "")).isEmpty();
    }

    @Test
    void shouldBlockTheNinthConnectionOfAPool() {
        assertThat(failuresOf("leaks", "")).singleElement().asString().contains("All 8 connections");
    }

    @SimulatedCluster(seeds = "1", masters = 1, replicas = 0)
    void shouldPassAConnectionToAThreadThatWaitsForThePool(RedisClusterClient jedis, Run run) {
        for (int i = 0; i < 9; i++) {
            run.thread("consumer-" + i, () -> jedis.blpop(10, "jobs"));
        }
        run.sleep(Duration.ofSeconds(1));

        assertThat((String) run.cluster().node(0).execute("INFO", "clients")).contains("blocked_clients:8");
        assertThat(jedis.incr("visits")).isOne();
        assertThat(run.nowMs()).isGreaterThanOrEqualTo(10_000);
    }
}
