package io.clusterjar.junit5.internal;

import io.clusterjar.access.simulation.RequiredProbes;
import io.clusterjar.frameworks.DefaultRecording;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** One test of a simulated method: a seed or a replay line. */
public final class SeedInvocation implements TestTemplateInvocationContext {
    private final String name;
    private final SimulationRequest request;
    private final RequiredProbes probes;
    private final Function<Simulation, PreparedRun> preparer;
    private final Function<SeedInvocation, Extension> runner;

    private SeedInvocation(
            String name,
            SimulationRequest request,
            RequiredProbes probes,
            Function<Simulation, PreparedRun> preparer,
            Function<SeedInvocation, Extension> runner) {
        this.name = name;
        this.request = request;
        this.probes = probes;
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
                    "replay", request, new RequiredProbes(0), simulation -> simulation.prepare(replayLine), runner));
        }
        List<Long> seeds = seeds(request, context);
        boolean overridden =
                SimulatedSeeds.setting(context, SimulatedSeeds.SEED_PARAMETER).isPresent();
        RequiredProbes probes = new RequiredProbes(overridden ? 0 : seeds.size());
        return seeds.stream()
                .map(seed -> new SeedInvocation(
                        "seed " + seed, request, probes, simulation -> simulation.prepare(seed), runner));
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

    /** Fails the last seed of the method if none has reached a probe that the simulation requires. */
    public void onPassed(PreparedRun run, SeedResult result) {
        probes.onPassed(run, result);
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
        return List.of(runner.apply(this));
    }
}
