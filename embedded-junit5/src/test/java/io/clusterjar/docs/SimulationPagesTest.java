package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.check.History;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.LossContract;
import io.clusterjar.check.SetChecker;
import io.clusterjar.junit5.SimulatedCluster;
import io.clusterjar.junit5.SimulatedJedis;
import io.clusterjar.simulation.Probe;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Shrunk;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.WritesBesideNodes;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import io.clusterjar.simulation.plan.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/** Runs the snippets of the simulation pages, and checks their fault plans and tables against the code. */
class SimulationPagesTest {
    private static final String GETTING_STARTED = "getting-started/simulation.md";
    private static final String FAULT_PLANS = "reference/fault-plans.md";
    private static final Pattern WEIGHT_ROW = Pattern.compile("(?m)^\\| (\\d) \\| (.*)$");
    private static final Pattern STEP = Pattern.compile("@\\d[\\w.]*\\+\\d[\\w.]* (?:=\"[^\"\\n]*\"|[^`\"'\\n])+");

    /** Fails on purpose, so only the test below runs it. */
    static class CounterCase {
        @SimulatedCluster(faults = "standard", seeds = "1..30", duration = "5m")
        void shouldCountEachVisitOnce(Run run, RedisClusterClient jedis) {
            for (int visits = 1; !run.isOver(); visits++) {
                try {
                    long counted = jedis.incr("visits");
                    assertTrue(counted <= visits, "counted " + counted + " of " + visits + " visits");
                } catch (JedisException e) {
                    run.reached("visit-refused");
                }
                run.sleep(Duration.ofSeconds(1));
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldReportWhatThePageShowsWhenTheFailingSeedIsShrunk() throws IOException {
        String message = EngineTestKit.engine("junit-jupiter")
                .selectors(DiscoverySelectors.selectClass(CounterCase.class))
                .configurationParameter("clusterjar.seed", "24")
                .configurationParameter("clusterjar.shrink", "true")
                .execute()
                .testEvents()
                .failed()
                .stream()
                .findFirst()
                .flatMap(event ->
                        event.getRequiredPayload(TestExecutionResult.class).getThrowable())
                .orElseThrow()
                .getMessage();

        for (String shown :
                List.of("counted 18 of 17 visits", "@15.61s+6.341s pause node-3", "@30ms+3.17s pause node-3")) {
            assertThat(message).contains(shown);
            assertThat(page(GETTING_STARTED)).contains(shown);
        }
    }

    @Tag("slow")
    @Test
    void shouldReplayAndShrinkWhenASeedFails() {
        Simulation simulation = Simulation.of(
                        EmbeddedCluster.builder().masters(3).replicas(1))
                .faults(FaultMix.standard())
                .duration(Duration.ofMinutes(5))
                .workload(run -> run.thread("visitor", () -> {
                    try (RedisClusterClient jedis = SimulatedJedis.cluster(run)) {
                        new CounterCase().shouldCountEachVisitOnce(run, jedis);
                    }
                }));

        SeedResult failure = simulation.runSeed(24);
        SeedResult replayed = simulation.replay(failure.replayLine());
        Shrunk shrunk = simulation.shrink(failure);

        assertThat(failure.passed()).isFalse();
        assertThat(replayed).isEqualTo(failure);
        assertThat(shrunk.after().plan().steps()).hasSize(1);
        assertThat(simulation.runSeed(24, shrunk.after().plan()).passed()).isFalse();
    }

    @Test
    void shouldParseEveryFaultPlanWhenThePagesShowOne() throws IOException {
        List<String> plans = STEP.matcher(page(GETTING_STARTED) + page(FAULT_PLANS) + page("guides/tests/recipes.md"))
                .results()
                .map(match -> match.group())
                .toList();

        assertThat(plans).hasSizeGreaterThan(10);
        plans.forEach(plan -> FaultPlan.parse(plan).check(new Topology(3, 1, 15_000)));
    }

    @Test
    void shouldListEveryKindAndInvariantWhenThePagesHaveTables() throws IOException {
        Map<FaultMix.Kind, Integer> listed = new EnumMap<>(FaultMix.Kind.class);
        WEIGHT_ROW.matcher(page(FAULT_PLANS)).results().forEach(row -> {
            for (MatchResult name : Pattern.compile("`([a-z-]+)`")
                    .matcher(row.group(2))
                    .results()
                    .toList()) {
                FaultMix.parse("standard " + name.group(1) + "=99").weights().forEach((kind, weight) -> {
                    if (weight == 99) {
                        listed.put(kind, Integer.valueOf(row.group(1)));
                    }
                });
            }
        });
        assertThat(listed).isEqualTo(FaultMix.standard().weights());
        assertThat(page("reference/invariants-and-checkers.md"))
                .contains(Stream.concat(Invariants.all().stream(), Invariants.ofSentinels().stream())
                        .map(invariant -> "| `" + invariant.name() + "` |")
                        .toList());
    }

    @Test
    void shouldEqualItsTextFormWhenAMixIsBuiltInJava() throws IOException {
        FaultMix mix = FaultMix.standard().perMinute(12).weight(FaultMix.Kind.CRASH, 0);

        assertThat(FaultSource.parse("standard perMinute=12 crash=0")).isEqualTo(mix);
        assertThat(page(FAULT_PLANS)).contains("standard perMinute=12 crash=0");
    }

    @Tag("slow")
    @Test
    void shouldExcuseLostWritesWhenAMasterIsIsolated() {
        Duration nodeTimeout = Duration.ofSeconds(5);
        Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(nodeTimeout))
                .faults(FaultPlan.parse("@1s+15s isolate node-1"))
                .duration(Duration.ofSeconds(20))
                .workload(new WritesBesideNodes())
                .invariants(Invariants.lostWritesAreExcused(LossContract.of(nodeTimeout)))
                .probes(Probe.reached("elected"))
                .run()
                .assertPassed();
    }

    @SimulatedCluster(seeds = "1")
    void shouldKeepMembersWhenTheyWereAcknowledged(SimulatedClient client, History history) {
        client.sadd("orders", "order-1");
        client.sadd("orders", "order-2");
        client.smembers("orders");

        new SetChecker().check(history).orThrow();
    }

    @Test
    void shouldRepeatTheTraceWhenTheSeedIsTheSame() {
        Simulation simulation =
                Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1)).faults(FaultMix.standard());
        assertEquals(simulation.runSeed(7).traceHash(), simulation.runSeed(7).traceHash());
    }

    private static String page(String name) throws IOException {
        return Files.readString(
                Path.of("").toAbsolutePath().resolveSibling("docs").resolve(name));
    }
}
