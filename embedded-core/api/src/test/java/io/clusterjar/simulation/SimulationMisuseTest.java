package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.access.Handles;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.check.Scene;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.FaultStep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Error messages for workloads that misuse the simulation API. */
class SimulationMisuseTest {
    private static final Duration ENDLESS = Duration.ofSeconds(Long.MAX_VALUE);

    private static Simulation simulation(Consumer<Run> workload) {
        return Simulation.of(EmbeddedCluster.builder().masters(1))
                .workload(workload::accept)
                .duration(Duration.ofSeconds(5));
    }

    private static String violation(Consumer<Run> workload) {
        return simulation(workload)
                .runSeed(1)
                .violation()
                .map(InvariantViolation::toString)
                .orElse("");
    }

    private static String violationInTask(Consumer<Run> task) {
        return violation(run -> run.schedule(Duration.ofSeconds(1), () -> task.accept(run)));
    }

    @Test
    void shouldFailWhenTheNetworkItselfFails() {
        SeedResult result = simulation(
                        run -> Handles.deployment(run.cluster()).launcher().after(Duration.ofSeconds(1), () -> {
                            throw new IllegalStateException("as if a segment was lost");
                        }))
                .runSeed(1);

        assertThat(result.violatedAt()).isEqualTo(Duration.ofSeconds(1));
        assertThat(result.report())
                .contains("seed 1 violates simulation-works: a network task or test timer failed:")
                .contains("as if a segment was lost")
                .contains(result.replayLine());
    }

    // ---- Blocking calls where blocking is not allowed

    @Test
    void shouldSuggestAFixWhenATaskWaitsForACommand() {
        String remedy = " here: scheduled tasks, callbacks, conditions and invariants must not block; use "
                + "executeAsync(..).thenAccept(..) or run.thread(name, body)";

        assertThat(violationInTask(run -> run.client("c").set("k", "v"))).contains("c cannot wait for SET" + remedy);
        assertThat(violationInTask(run -> run.client("c").waitFor("k", 1, Duration.ofSeconds(1))))
                .contains("c cannot wait for WAIT" + remedy);
        assertThat(violationInTask(run -> run.client("c").await(new CompletableFuture<>())))
                .contains("c cannot wait for a future" + remedy);
    }

    @Test
    void shouldSendNothingWhenATaskWaitsForACommand() {
        List<Object> found = new ArrayList<>();

        simulation(run -> run.schedule(Duration.ofSeconds(1), () -> {
                    assertThatThrownBy(() -> run.client("c").set("k", "v")).isInstanceOf(IllegalStateException.class);
                    var _ = run.client("c").executeAsync("GET", "k").thenAccept(found::add);
                }))
                .run()
                .assertPassed();

        assertThat(found).hasSize(1).containsOnlyNulls();
    }

    @Test
    void shouldSuggestAFixWhenATaskAdvancesTime() {
        String remedy = "Cannot wait inside a task, callback, condition or invariant, because virtual time does not"
                + " advance until it returns. Wait on a simulated thread: run.thread(name, body)";

        assertThat(violationInTask(run -> run.sleep(Duration.ofSeconds(1)))).contains(remedy);
        assertThat(violationInTask(run -> run.await(() -> false, Duration.ofSeconds(1))))
                .contains(remedy);
        assertThat(violationInTask(run -> run.cluster().clock().advance(Duration.ofSeconds(1))))
                .contains(remedy);
        assertThat(violationInTask(run -> run.cluster().await().until("never", () -> false)))
                .contains(remedy);
    }

    @Test
    void shouldFailWhenAConditionOrAnInvariantBlocksOnAClient() {
        assertThat(violation(run -> run.thread(
                        "t", () -> run.await(() -> "v".equals(run.client("c").get("k")), Duration.ofSeconds(2)))))
                .contains("c cannot wait for GET here: scheduled tasks, callbacks, conditions and invariants");
        assertThat(simulation(run -> run.schedule(
                                Duration.ofSeconds(1),
                                () -> run.cluster().node(0).crash()))
                        .invariants(new BlockingInvariant())
                        .runSeed(1)
                        .violation()
                        .orElseThrow())
                .hasMessageContaining("c cannot wait for GET here");
    }

    @Test
    void shouldAllowClientCallsInAnAwaitedConditionOnASimulatedThread() {
        assertThat(simulation(run -> run.thread("t", () -> {
                            run.schedule(
                                    Duration.ofSeconds(1),
                                    () -> run.cluster().node(0).execute("SET", "k", "v"));
                            run.cluster()
                                    .await()
                                    .until(
                                            "it is there",
                                            () -> "v".equals(run.client("c").get("k")));
                        }))
                        .runSeed(1)
                        .violation())
                .isEmpty();
    }

    private static final class BlockingInvariant implements Invariant {
        @Override
        public String name() {
            return "asks-a-client";
        }

        @Override
        public Watch begin(Scene scene) {
            return new Watch() {
                @Override
                public void onChange() {
                    ((Run) scene).client("c").get("k");
                }
            };
        }
    }

    @Test
    void shouldNameTheNodeAndItsAddressWhenACommandGotNoReply() {
        assertThat(violation(run -> run.thread("t", () -> {
                    SimulatedClient client = run.client("c");
                    client.get("k");
                    run.cluster().network().isolate(run.cluster().node(0));
                    client.get("k");
                })))
                .contains("c: GET k was sent to node-1 (127.255.255.255:3811), but no reply arrived within 2s");
    }

    // ---- Invalid arguments

    @Test
    void shouldRejectInvalidArgumentsOfARun() {
        assertThat(violation(run -> run.schedule(Duration.ofMillis(-1), () -> {})))
                .contains("delay=-1ms must not be negative");
        assertThat(violation(run -> run.schedule(ENDLESS, () -> {})))
                .contains("delay=")
                .contains("exceeds the limit of 50 years");
        assertThat(violation(run -> run.thread("t", () -> run.sleep(ENDLESS))))
                .contains("exceeds the limit of 50 years");
        assertThat(violation(run -> run.thread("t", () -> run.await(() -> true, ENDLESS))))
                .contains("exceeds the limit of 50 years");
        assertThat(violation(run -> run.client("c").timeout(ENDLESS))).contains("exceeds the limit of 50 years");
        assertThat(violation(run -> run.fail(null, null))).contains("NullPointerException: invariant");
        assertThat(violation(run -> run.fail("x", null))).contains("NullPointerException: message");
        assertThat(violation(run -> run.fail(" ", "x"))).contains("invariant=\" \" must not be blank");
        assertThat(violation(run -> run.reached(null))).contains("NullPointerException: probe");
        assertThat(violation(run -> run.cluster().node(0).clock().skew(ENDLESS.negated())))
                .contains("difference=")
                .contains("exceeds the limit of 50 years");
        assertThat(violation(run -> run.thread("t", () -> run.cluster().clock().advance(ENDLESS))))
                .contains("duration=106751991167300d15h30m7s exceeds the limit of 50 years");
        assertThat(violation(run -> run.cluster().network().allLinks().latency(ENDLESS)))
                .contains("latency=106751991167300d15h30m7s exceeds the limit of 50 years");
    }

    @Test
    void shouldRefuseAStepWhenItWouldBeginAfterTheEnd() {
        Simulation late = simulation(run -> {}).faults(FaultPlan.parse("@5000+10 crash node-1"));

        assertThatThrownBy(late::run)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("step=@5s+10ms crash node-1 would never start: the fault phase ends after 5s");
        assertThatThrownBy(() -> late.runSeed(1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> late.prepare(1)).isInstanceOf(IllegalArgumentException.class);
        assertThat(late.duration(Duration.ofMillis(5001)).runSeed(1).probes()).contains("fault-crash");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cut node-1 node-1", "cut all all planes=BUS", "bridge client(c) client(c)"})
    void shouldRefuseAStepWhenBothItsSidesAreTheSame(String fault) {
        assertThatThrownBy(simulation(run -> {}).faults(FaultPlan.parse("@1+10 " + fault))::run)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(
                        "step=@1ms+10ms " + FaultSpec.parse(fault) + " has no effect: both sides are the same");
    }

    @Test
    void shouldSuggestAFixWhenTheStepsOfAReplayLineWereEdited() {
        Simulation simulation = simulation(run -> {});
        String line =
                simulation.runSeed(1, FaultPlan.parse("@1+10 crash node-1")).replayLine();

        assertThatThrownBy(() -> simulation.replay(line.replace("+10ms", "+11ms")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("was changed")
                .hasMessageContaining("runSeed(seed, FaultPlan.parse(steps))");
    }

    @Test
    void shouldRejectOutOfRangeDurations() {
        Simulation simulation = simulation(run -> {});

        assertThatThrownBy(() -> simulation.duration(ENDLESS))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("exceeds the limit of 50 years");
        assertThatThrownBy(() -> simulation.duration(Duration.ofNanos(1)))
                .hasMessage("duration=0.000001ms must be 1ms or more");
        assertThatThrownBy(() -> simulation.duration(Duration.ofDays(-1)))
                .hasMessage("duration=-1d must not be negative");
        assertThatThrownBy(() -> simulation.convergence(ENDLESS)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new FaultStep(ENDLESS, Duration.ZERO, FaultSpec.parse("pause all")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at=106751991167300d15h30m7s exceeds the limit of 50 years");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "skew all by=2000000000000",
                "slow all rest latency=2000000000000000 jitter=0",
                "flaky all rest up=2000000000000 down=0",
                "disk all kind=SLOW by=2000000000000"
            })
    void shouldRejectAFaultWhenItsDurationExceedsTheLimit(String fault) {
        assertThatThrownBy(() -> FaultSpec.parse(fault))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("exceeds the limit of 50 years");
    }

    @Test
    void shouldRefuseADirectoryWhenDisksAreSimulated(@TempDir Path directory) {
        EmbeddedClusterBuilder spec = EmbeddedCluster.builder().masters(1).directory(directory);

        assertThatThrownBy(() -> Simulation.of(spec))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("A simulation uses simulated disks; remove directory(..) from the builder");
    }
}
