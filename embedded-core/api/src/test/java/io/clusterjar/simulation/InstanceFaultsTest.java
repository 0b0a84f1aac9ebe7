package io.clusterjar.simulation;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.ChaosSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.OldAddress;
import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.check.Invariants;
import io.clusterjar.internal.simulation.app.AppInstance;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.FaultStep;
import io.clusterjar.simulation.plan.Selector;
import io.clusterjar.simulation.plan.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InstanceFaultsTest {
    private static final Simulation STANDALONE =
            Simulation.of(EmbeddedRedis.builder()).duration(ofSeconds(20));
    private static final Simulation CLUSTER =
            Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1));

    private static AppInstance first(Run run) {
        return AppWorkload.instancesOf(run).named("app-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @1s+2s pause client(app-1)                                     | 1000 pause, 3000 resume
            @1s+9s pause client(app-1) duration=1s                         | 1000 pause, 2000 resume
            @1s+2s crash client(app-1)                                     | 1000 kill, 3000 start
            @1s+2s skew client(app-1) offset=-7s                           | 1000 skew -7, 3000 skew 0
            @1s+2s pause node-1,client(app-1)                              | 1000 pause, 3000 resume
            @1s+1m pause client(app-1)                                     | 1000 pause, 20000 resume
            @1s+1m crash client(app-1)                                     | 1000 kill, 20000 start
            @1s+5s pause client(app-1); @2s+1s pause client(app-1)         | 1000 pause, 6000 resume
            @1s+5s pause client(app-1); @2s+1s crash client(app-1)         | 1000 pause, 2000 kill, 3000 start
            @1s+5s crash client(app-1); @2s+1s pause client(app-1)         | 1000 kill, 6000 start
            @1s+5s crash client(app-1); @2s+1s crash client(app-1)         | 1000 kill, 6000 start
            @1s+2s skew client(app-1) offset=1s; @2s+5s skew client(app-1) offset=2s | 1000 skew 1, 2000 skew 2, 7000 skew 0
            """)
    void shouldMakeOnlyValidTransitionsWhenFaultsOverlapOrOutlastTheRun(String plan, String calls) {
        FakeApp app = new FakeApp(Workload.NONE);

        STANDALONE.faults(FaultPlan.parse(plan)).workload(app).run().assertPassed();

        assertThat(String.join(", ", app.calls).replace(" app-1", "")).isEqualTo(calls + ", stop");
        assertThat(List.of(app.started, app.ended)).containsExactly(1, 1);
    }

    @Test
    void shouldAcceptAnInstanceWhenThePlanIsBuiltInJava() {
        FaultSpec crash = FaultSpec.of(Kind.CRASH, Map.of("node", Selector.client("app-2")));
        FaultPlan plan = FaultPlan.NONE.with(ofSeconds(1), ofSeconds(2), crash);
        FakeApp app = new FakeApp(Workload.NONE);

        STANDALONE.workload(app).faults(plan).run().assertPassed();

        assertThat(app.calls).containsExactly("1000 app-2 kill", "3000 app-2 start", "stop");
        assertThat(FaultPlan.parse(plan.inOneLine())).isEqualTo(plan);
    }

    @Test
    void shouldRestartOnceWhenAnInstanceExits() {
        FakeApp app = new FakeApp(run -> {
            run.schedule(ofSeconds(1), () -> first(run).exited("no connection"));
            run.schedule(ofSeconds(10), () -> first(run).exited("no connection"));
            run.schedule(ofSeconds(11), () -> first(run).restart());
            run.schedule(ofSeconds(12), () -> first(run).kill());
        });

        STANDALONE.workload(app).run().assertPassed();

        assertThat(app.calls)
                .containsExactly(
                        "6000 app-1 start", "11000 app-1 start", "12000 app-1 kill", "20000 app-1 start", "stop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pause client(c)", "crash node-1,client(c)", "skew client(c) offset=1s"})
    void shouldRejectTheFaultWhenTheClientIsNotAnInstance(String fault) {
        FaultPlan plan = FaultPlan.parse("@1s+1s " + fault);
        String message = "client(c) is not an application instance";

        assertThatThrownBy(() -> STANDALONE.faults(plan).run())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("step=@1s+1s " + fault, message, "only in a simulation of an application");
        assertThatThrownBy(() -> STANDALONE.workload(new FakeApp(Workload.NONE)).runSeed(1, plan))
                .hasMessageContainingAll(message, "the instances are [app-1, app-2]");
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            redis.clientView("c");
            assertThatThrownBy(() -> redis.inject(FaultSpec.parse(fault))).hasMessageContaining(message);
            assertThatThrownBy(() -> redis.chaos(ChaosSpec.of(plan))).hasMessageContaining(message);
            assertThat(redis.activeFaults()).isEmpty();
        }
    }

    @Test
    void shouldRejectAPowerLossWhenTheTargetIsAnInstance() {
        assertThatThrownBy(() -> FaultSpec.parse("crash client(app-1) powerLoss=true"))
                .hasMessageContaining("powerLoss=true applies only to nodes");
    }

    @Test
    void shouldShowTheInstancesInTheReportAndTheTimelineWhenARunFails() {
        Simulation simulation = STANDALONE
                .faults(FaultPlan.parse(
                        "@1s+1s crash client(app-1); @3s+1m pause client(app-2); @3s+1m skew client(app-1) offset=5s"))
                .workload(new FakeApp(run ->
                        run.schedule(ofSeconds(5), () -> FakeApp.failIn(run, "app-1", "charges", "charged twice"))));

        SeedResult result = simulation.runSeed(1);

        assertThat(result.report())
                .contains(
                        "instances:",
                        "app-1 running restarts 1 skew 5s last error: charges: charged twice",
                        "app-2 paused");
        List<String> lines = simulation.timelineOf(result).jsonLines().lines().toList();
        for (String kind : List.of("started", "crashed", "clock-skewed", "node-fault", "violation")) {
            assertThat(lines).anyMatch(line -> line.contains("\"kind\":\"" + kind + '"') && line.contains("\"app-1\""));
        }
    }

    @Test
    void shouldShrinkAndReplayWhenAPauseFromTheStandardMixCausesTheFailure() {
        Simulation simulation = STANDALONE
                .faults(FaultMix.standard().perMinute(30))
                .seeds("1..5")
                .workload(new FakeApp(run -> run.thread("check", () -> {
                    if (run.await(() -> first(run).state() == AppInstance.State.PAUSED, run.duration())) {
                        run.fail("runs", "app-1 is paused");
                    }
                })));

        Shrunk shrunk = simulation.shrink(simulation.run().failures().get(0));

        assertThat(shrunk.before().plan().steps()).hasSizeGreaterThan(1);
        assertThat(shrunk.after().plan().steps())
                .extracting(step -> step.fault().toString())
                .containsExactly("pause client(app-1)");
        assertThat(simulation.replay(shrunk.after().replayLine())).isEqualTo(shrunk.after());
    }

    @Test
    void shouldHitInstancesInEveryWayWhenTheMixIsStandard() {
        List<FaultStep> steps = stepsOf(FaultMix.standard());

        assertThat(steps)
                .anyMatch(step -> step.fault().toString().equals("pause client(app-1)")
                        && step.lasting().compareTo(ofSeconds(30)) > 0);
        for (String pattern : List.of(
                "crash client\\(app-2\\)",
                "skew client.*",
                "isolate client.*mode=reset",
                "isolate node.*,client.*",
                "partition client.*",
                "latency client.*",
                "loss client.*",
                "partition all client.*oneWay=true",
                "request .*client=app-.*drop=before-reply",
                "address master.*permanent=true")) {
            assertThat(steps)
                    .as(pattern)
                    .anyMatch(step -> step.fault().toString().matches(pattern));
        }
    }

    private static List<FaultStep> stepsOf(FaultMix mix) {
        Simulation simulation = CLUSTER.faults(mix).workload(new FakeApp(Workload.NONE));
        return LongStream.rangeClosed(1, 200)
                .boxed()
                .flatMap(seed -> simulation.planOf(seed).steps().stream())
                .toList();
    }

    @Test
    void shouldGenerateThePlansOfOtherWorkloadsWhenTheInstanceKindsAreOff() {
        FaultMix off =
                FaultMix.parse("standard app-pause=0 app-crash=0 app-skew=0 app-network=0 app-reply=0 app-topology=0");
        List<FaultStep> expected = new ArrayList<>();
        for (long seed = 1; seed <= 200; seed++) {
            expected.addAll(FaultMix.standard()
                    .plan(seed, new Topology(3, 1, 15_000), Duration.ofMinutes(1))
                    .steps());
        }

        assertThat(stepsOf(off)).isEqualTo(expected);
    }

    @Test
    void shouldConvergeAtTheNewAddressWhenAMoveIsPermanent() {
        try (PreparedRun prepared = CLUSTER.duration(ofSeconds(5))
                .invariants(Invariants.all())
                .faults(FaultPlan.parse("@1s+1m address node-1 permanent=true"))
                .prepare(1)) {
            EmbeddedCluster cluster = prepared.run().cluster();
            int original = cluster.node(0).port();

            assertThat(prepared.play(Workload.NONE).violation()).isEmpty();
            assertThat(cluster.node(0).port()).isNotEqualTo(original);
        }
    }

    @Test
    void shouldKeepASecondMasterWhenAPermanentMoveIsShrunk() {
        Simulation simulation = CLUSTER.duration(ofSeconds(1))
                .faults(FaultPlan.parse("@0s+0s address node-1 permanent=true"))
                .workload(new FakeApp(run -> {
                    int port = run.cluster().node(0).port();
                    run.schedule(
                            Duration.ofMillis(10),
                            () -> assertThat(run.cluster().node(0).port()).isEqualTo(port));
                }));

        assertThat(simulation.shrink(simulation.runSeed(1)).after().replayLine())
                .contains("size=2x0:");
    }

    @Test
    void shouldReturnToTheOriginalAddressOnlyAtAResetWhenAMoveIsPermanent() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).startStepped(1)) {
            int original = cluster.node(0).port();
            var _ = cluster.inject(FaultSpec.parse("address node-1 permanent=true"));
            int moved = cluster.node(0).port();
            cluster.healAll();
            assertThat(cluster.activeFaults()).isEmpty();
            cluster.node(0).restartAtNewAddress(OldAddress.REFUSED).close();
            assertThat(cluster.node(0).port()).isEqualTo(moved).isNotEqualTo(original);

            cluster.reset();

            assertThat(cluster.node(0).port()).isEqualTo(original);
        }
    }
}
