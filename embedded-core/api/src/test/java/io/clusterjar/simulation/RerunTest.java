package io.clusterjar.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.access.Handles;
import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.internal.simulation.app.TraceComparison;
import io.clusterjar.internal.simulation.app.TraceLog;
import io.clusterjar.runtime.RunTrace;
import io.clusterjar.runtime.TraceEvent;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.simulation.plan.FaultPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RerunTest {
    private static final Simulation SIMULATION = Simulation.of(EmbeddedRedis.builder())
            .duration(ofSeconds(5))
            .faults(FaultPlan.parse("@1s+1s pause client(app-2); @1s+1s skew client(app-2) offset=1s"));

    private final AtomicInteger leaked = new AtomicInteger();

    /** Returns an application that writes a request after 3 s, and then fails. */
    private static FakeApp failing(Supplier<String> request) {
        return new FakeApp(run -> run.schedule(ofSeconds(3), () -> {
            byte[] bytes = request.get().getBytes(UTF_8);
            VirtualTimeRuntime.of(
                            Handles.deployment(run.deployment()).launcher().runtime())
                    .trace()
                    .bytes("app-1", "worker", "writes", bytes, 0, bytes.length);
            run.fail("charges", "charged twice");
        }));
    }

    @Test
    void shouldRunTwiceWithoutARemarkWhenAFailureIsDeterministic() {
        FakeApp app = failing(() -> "GET a");

        assertThat(SIMULATION.workload(app).runSeed(1).remark()).isEmpty();
        assertThat(app.started).isEqualTo(2);
        assertThat(app.ended).isEqualTo(2);
        assertThat(app.calls).doesNotContain("stop");
    }

    @Test
    void shouldReportAnInterruptInsteadOfADifference() {
        Simulation simulation = SIMULATION.workload(failing(() -> {
            if (leaked.incrementAndGet() == 2) {
                Thread.currentThread().interrupt();
            }
            return "GET " + leaked;
        }));

        Throwable thrown = catchThrowable(() -> simulation.runSeed(1));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(thrown).hasMessageStartingWith("Interrupted").cause().hasMessageContaining("charged twice");
    }

    @Test
    void shouldReportTheFirstDifferenceWhenStateSurvivesARun() {
        Simulation simulation = SIMULATION.workload(failing(() -> "GET " + leaked.incrementAndGet() + "\r\n"));

        SimulationResult result = simulation.run();

        assertThat(result.report())
                .contains("failing seeds that ran differently when repeated: 1", "the seed is nondeterministic")
                .containsSubsequence(
                        "both:   2.000000000s app-2 [supervisor] resumed 0\n",
                        "first:  3.000000000s app-1 [worker] writes 7 bytes \"GET 1\\r\\n\"\n",
                        "second: 3.000000000s app-1 [worker] writes 7 bytes \"GET 2\\r\\n\"\n");
        assertThat(simulation.replay(result.failures().get(0).replayLine()).report())
                .contains("\"GET 3", "\"GET 4", "the replay differs");
        try (PreparedRun prepared = simulation.prepare(1)) {
            assertThat(Reruns.play(
                                    simulation,
                                    prepared,
                                    failing(() -> "GET x"),
                                    failing(() -> "GET y"),
                                    violation -> true)
                            .report())
                    .contains("\"GET x", "\"GET y");
        }
    }

    @Test
    void shouldShowTheFirstDifferingBytesWhenAWriteIsLong() {
        FakeApp app =
                failing(() -> "HSET " + "x".repeat(5000) + " free=" + leaked.incrementAndGet() + "y".repeat(5000));

        assertThat(SIMULATION.workload(app).runSeed(1).remark().orElseThrow())
                .containsSubsequence("first: ", "\"HSET x", "at offset 4971", "free=1y", "second: ", "free=2y")
                .hasSizeLessThan(2000);
    }

    @ParameterizedTest
    @CsvSource({"0, at offset", "1, too long to keep"})
    void shouldKeepLongWritesUpToALimit(int excessWrites, String expected) {
        TraceLog log = new TraceLog(100, 100);
        TraceComparison comparison = new TraceComparison(log, 0);
        int writes = TraceLog.MAX_LONG_DATA_BYTES / RunTrace.MAX_DATA_BYTES + excessWrites;

        for (Consumer<TraceEvent> observer : List.of(log, comparison)) {
            try (VirtualTimeRuntime runtime = new VirtualTimeRuntime(1)) {
                runtime.trace().observe(observer);
                byte[] data = new byte[RunTrace.MAX_DATA_BYTES];
                for (int i = 1; i <= writes; i++) {
                    data[data.length - 1] = (byte) (i == writes ? leaked.incrementAndGet() : 0);
                    runtime.trace().bytes("app-1", "main", "writes", data, 0, data.length);
                }
            }
        }

        assertThat(comparison.describe()).contains(expected);
    }

    @Test
    void shouldKeepTheFailureWhenTheSecondRunPasses() {
        SeedResult result = SIMULATION
                .workload(new FakeApp(run -> run.schedule(ofSeconds(3), () -> {
                    if (leaked.incrementAndGet() == 1) {
                        run.fail("charges", "charged twice");
                    }
                })))
                .runSeed(1);

        assertThat(result.passed()).isFalse();
        assertThat(result.report())
                .contains("the first run violated charges after 3s, and the second, in a new class loader, passed");
    }

    @ParameterizedTest
    @CsvSource({"0", "2", "3"})
    void shouldRefuseToShrinkWhenRunsDifferFromSomeRunOn(int stableRuns) {
        Simulation simulation =
                SIMULATION.workload(failing(() -> "GET " + Math.max(stableRuns, leaked.incrementAndGet())));
        SeedResult failure = simulation.runSeed(1);

        assertThatThrownBy(() -> simulation.shrink(failure))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("seed=1 cannot be shrunk", "nondeterministic", "first difference");
    }

    @Test
    void shouldCompareAndDumpRunsWhenAsked() {
        Simulation stable = SIMULATION.workload(failing(() -> "GET a"));
        Simulation unstable = SIMULATION.workload(failing(() -> "GET " + leaked.incrementAndGet()));
        List<String> lines = new ArrayList<>();

        Reruns.dump(stable, 1, lines::add);

        assertThat(lines)
                .last()
                .asString()
                .matches("3.000000000s app-1 \\[worker] writes 5 bytes \"GET a\" #[0-9a-f]+");
        assertThat(Reruns.firstDifference(stable, 1)).isEmpty();
        assertThat(Reruns.firstDifference(unstable, 1).orElseThrow()).contains("\"GET 1\"", "\"GET 2\"");
    }

    /** Each digit is an event. The log keeps two events in full, and four hashes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            123456 | 193456 | first:  0.000000000s app-1 [main] runs 2
            123456 | 123956 | first:  another event, too late in the run to be kept
            123456 | 123496 | the first 4 events are identical, and later ones are not compared
            1      | 12     | first:  ended
            12     | 1      | second: ended
            12     | 12     | all 2 events of the instances are identical
            """)
    void shouldDescribeWhatIsKnownWhenTheLogIsAtItsLimit(String first, String second, String expected) {
        TraceLog log = new TraceLog(2, 4);
        TraceComparison comparison = new TraceComparison(log, 0);

        trace(first, log);
        trace(second, comparison);

        assertThat(comparison.describe()).contains(expected);
    }

    private static void trace(String events, Consumer<TraceEvent> observer) {
        try (VirtualTimeRuntime runtime = new VirtualTimeRuntime(1)) {
            RunTrace trace = runtime.trace();
            trace.observe(observer);
            events.chars().forEach(digit -> trace.event("app-1", "main", "runs", digit - '0'));
        }
    }
}
