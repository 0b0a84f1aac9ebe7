package io.clusterjar.agent.calls;

import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.InstanceDownException;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.agent.Workloads;
import io.clusterjar.agent.clients.Deployments;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

class CallFaultTest {
    private static Object ask(Run run, String... command) {
        return run.deployment().masters().get(0).execute(command);
    }

    @SimulatedApplication(
            value = Counter.class,
            deployment = STANDALONE,
            seeds = "1",
            faults = "@0s+1m call clients action=crash pattern=\"incr *\" nth=2 duration=3s")
    void shouldKillBetweenTwoCallsAndIgnoreTheStartUp(Instance app, Run run) {
        app.execute(() -> Counter.visit(1));

        assertThatThrownBy(() -> app.execute(() -> Counter.visit(2))).isInstanceOf(InstanceDownException.class);

        assertThat(ask(run, "TTL", "visits:2")).isEqualTo(-1L);
        assertThat(run.await(app::isRunning, ofSeconds(2))).isFalse();
        assertThat(run.await(app::isRunning, ofSeconds(2))).isTrue();
    }

    @SimulatedApplication(
            value = Counter.class,
            deployment = STANDALONE,
            instances = 2,
            seeds = "1",
            faults = "@0s+20s call client(app-2) action=pause")
    void shouldPauseOnlyTheNamedInstanceUntilTheStepEnds(Instances apps, Run run) {
        apps.get("app-1").execute(() -> Counter.visit(1));
        assertThat(run.nowMs()).isLessThan(1000);

        apps.get("app-2").execute(() -> Counter.visit(2));

        assertThat(run.nowMs()).isBetween(20_000L, 21_000L);
        assertThat(ask(run, "TTL", "visits:2")).isEqualTo(600L);
    }

    @SimulatedApplication(
            value = Counter.class,
            deployment = STANDALONE,
            seeds = "1",
            faults =
                    "@0s+1m call clients action=drop-request pattern=*:1 reset=true; @0s+1m call clients action=drop-reply pattern=*:2")
    void shouldExecuteADroppedCallOnlyWhenItsReplyIsLost(Instance app, Run run) {
        assertThatThrownBy(() -> app.execute(() -> Counter.visit(1))).hasMessageContaining("Connection reset");
        assertThatThrownBy(() -> app.execute(() -> Counter.visit(2))).hasMessageContaining("end of stream");

        assertThat(ask(run, "KEYS", "visits:*")).isEqualTo(List.of("visits:2"));
        assertThat(run.deployment().activeFaults()).isEmpty();
    }

    @SimulatedApplication(
            value = Counter.class,
            deployment = STANDALONE,
            instances = 2,
            seeds = "1",
            faults = "@0s+1m call clients action=crash pattern=\"POST http://app-2:8080/visits*\"")
    void shouldInterruptTheHttpCallOfAnInstanceButNotOfTheTest(Instances apps, Run run) throws IOException {
        assertThat(Counter.post("app-2")).isEqualTo(204);

        assertThatThrownBy(() -> apps.get("app-1").call(() -> Counter.post("app-2")))
                .isInstanceOf(InstanceDownException.class);

        assertThat(ask(run, "GET", "visits:0")).isEqualTo("2");
    }

    @Tag("slow")
    @SimulatedApplication(
            value = Counter.class,
            deployment = STANDALONE,
            seeds = "1",
            faults = "@0s+1m call clients action=drop-reply; @0s+1m call clients action=drop-reply nth=2")
    void shouldLetLettuceResendACommandAndCountItForEveryStep(Instance app) {
        assertThat(app.call(() -> Counter.shared().incr("sales"))).isEqualTo(3);
    }

    static final class Idle implements Application {
        @Override
        public void start(Instance instance) {}
    }

    @SimulatedApplication(
            value = Idle.class,
            nodeTimeout = "2s",
            seeds = "1..2",
            duration = "15s",
            faults = "@0s+10s call clients action=failover pattern=\"SET order paid\"")
    void shouldLoseTheAcknowledgedWriteInAFailover(Instances apps, Instance app, EmbeddedCluster cluster) {
        ClusterNode master = cluster.masterOf("order");
        app.execute(() -> {
            try (Jedis jedis = new Jedis(master.host(), master.port())) {
                jedis.set("order", "open");
                assertThat(jedis.waitReplicas(1, 0)).isEqualTo(1);
                assertThat(jedis.set("order", "paid")).isEqualTo("OK");
            }
        });

        apps.awaitRecovery();

        assertThat(cluster.masterOf("order")).isNotEqualTo(master);
        assertThat(cluster.masterOf("order").execute("GET", "order")).isEqualTo("open");
    }

    static final class Visits implements Scenario {
        @Override
        public void run(Instances apps) {
            Run run = apps.run();
            for (int i = 0; !run.isOver(); i++) {
                int user = i;
                try {
                    apps.any().execute(() -> Counter.visit(user));
                } catch (InstanceDownException e) {
                    assertThat(ask(run, "TTL", "visits:" + user)).isNotEqualTo(-1L);
                }
                run.sleep(ofSeconds(1));
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldShrinkARandomPlanToOneStepThatNamesTheCall() {
        Simulation simulation = Deployments.of(STANDALONE)
                .faults(FaultMix.of(FaultMix.Kind.CALL_CRASH, FaultMix.Kind.APP_SKEW)
                        .perMinute(30))
                .workload(Workloads.of(Counter.class).instances(2).scenario(Visits.class));

        SeedResult shrunk = simulation.shrink(simulation.runSeed(1), 20).after();

        assertThat(shrunk.plan().steps())
                .singleElement()
                .asString()
                .contains("call clients action=crash pattern=INCR*visits:*");
        assertThat(shrunk.replayLine()).doesNotContain("\"");
        SeedResult replayed = simulation.replay(shrunk.replayLine());
        assertThat(replayed.traceHash()).isEqualTo(shrunk.traceHash());
        assertThat(replayed.report()).containsPattern("app-. \\[call-\\d+] INCR visits:\\d+ -> 1 \\(fault: crash\\)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            call node-1 action=crash                    | must be application instances
            call client(app-9) action=crash             | the instances are [app-1]
            call clients action=failover                | has no replicas
            call clients action=drop-reply duration=1s  | duration does not apply
            call clients action=pause seed=1 pattern=x  | cannot be combined
            """)
    void shouldRefuseAStepThatCannotWork(String fault, String message) {
        Simulation simulation = Deployments.of(STANDALONE).workload(Workloads.of(Idle.class));

        assertThatThrownBy(() -> simulation.runSeed(1, FaultPlan.parse("@1s+1s " + fault)))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"application", "application perMinute=6.0 crash=0 call-failover=0"})
    void shouldPrintTheMixAsItWasWritten(String text) {
        assertThat(FaultSource.parse(text)).hasToString(text);
    }
}
