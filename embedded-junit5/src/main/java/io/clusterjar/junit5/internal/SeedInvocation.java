package io.clusterjar.junit5.internal;

import io.clusterjar.access.simulation.ProgressLog;
import io.clusterjar.access.simulation.TestVerdict;
import io.clusterjar.frameworks.DefaultRecording;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** One test of a simulated method: a seed or a replay line. */
public final class SeedInvocation implements TestTemplateInvocationContext {
    private final String name;
    private final SimulationRequest request;
    private final TestVerdict verdict;
    private final Consumer<Boolean> progress;
    private final Function<Simulation, PreparedRun> preparer;
    private final Function<SeedInvocation, Extension> runner;

    private SeedInvocation(
            String name,
            SimulationRequest request,
            TestVerdict verdict,
            Consumer<Boolean> progress,
            Function<Simulation, PreparedRun> preparer,
            Function<SeedInvocation, Extension> runner) {
        this.name = name;
        this.request = request;
        this.verdict = verdict;
        this.progress = progress;
        this.preparer = preparer;
        this.runner = runner;
    }

    /**
     * Returns the tests that the annotation and the seed and replay settings select.
     *
     * @param runner creates the extension that runs one test
     */
    public static Stream<TestTemplateInvocationContext> all(
            SimulationRequest request, ExtensionContext context, Function<SeedInvocation, Extension> runner) {
        JupiterVersion.requireSupported();
        Optional<String> line = SimulatedSeeds.setting(context, SimulatedSeeds.REPLAY_PARAMETER);
        if (line.isPresent()) {
            String replayLine = line.get();
            return Stream.of(new SeedInvocation(
                    "replay",
                    request,
                    new TestVerdict(0),
                    _ -> {},
                    simulation -> simulation.prepare(replayLine),
                    runner));
        }
        List<Long> seeds = seeds(request, context);
        boolean overridden =
                SimulatedSeeds.setting(context, SimulatedSeeds.SEED_PARAMETER).isPresent();
        TestVerdict verdict = new TestVerdict(overridden ? 0 : seeds.size());
        ProgressLog log = new ProgressLog(context.getRequiredTestClass().getSimpleName() + "."
                + context.getRequiredTestMethod().getName());
        Consumer<Boolean> progress = passed -> log.onSeed(passed, seeds.size());
        return seeds.stream()
                .map(seed -> new SeedInvocation(
                        "seed " + seed, request, verdict, progress, simulation -> simulation.prepare(seed), runner));
    }

    private static List<Long> seeds(SimulationRequest request, ExtensionContext context) {
        try {
            return SimulatedSeeds.setting(context, SimulatedSeeds.SEED_PARAMETER)
                    .map(text -> SimulatedSeeds.parse(SimulatedSeeds.SEED_PARAMETER, text))
                    .orElseGet(() -> SimulatedSeeds.parse("seeds", request.seeds()));
        } catch (IllegalArgumentException e) {
            throw request.invalid(e);
        }
    }

    public SimulationRequest request() {
        return request;
    }

    /** Fails the last seed of the method if the seeds together have missed a probe or a sanity check. */
    public void onPassed(PreparedRun run, SeedResult result) {
        verdict.onPassed(run, result);
    }

    /** Starts the deployment of this test's run. */
    public PreparedRun prepare(Simulation simulation, ExtensionContext context) {
        try {
            boolean records = DefaultRecording.isEnabled(
                    context.getConfigurationParameter(DefaultRecording.PROPERTY).orElse(null));
            PreparedRun prepared = preparer.apply(simulation);
            if (records) {
                DefaultRecording.enable(prepared.run().deployment());
            }
            return prepared;
        } catch (IllegalArgumentException e) {
            throw request.invalid(e);
        }
    }

    @Override
    public String getDisplayName(int invocationIndex) {
        return name;
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        TestWatcher watcher = new TestWatcher() {
            @Override
            public void testSuccessful(ExtensionContext context) {
                progress.accept(true);
            }

            @Override
            public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
                progress.accept(true);
            }

            @Override
            public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
                progress.accept(false);
            }
        };
        return List.of(runner.apply(this), watcher);
    }
}
