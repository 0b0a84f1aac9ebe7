package io.clusterjar.junit5.internal;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.check.Invariant;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.junit5.SimulationSetup;
import io.clusterjar.simulation.SanityCheck;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultSource;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * The simulation that an annotation declares.
 *
 * @param source the annotation and the method, for messages
 * @param deployment binds the attributes that describe the deployment
 */
public record SimulationRequest(
        String source,
        Supplier<DeploymentDescription> deployment,
        String seeds,
        String faults,
        String duration,
        List<Class<? extends Invariant>> invariants,
        List<Class<? extends SimulationSetup>> setup,
        List<SanityCheck> waived) {
    private static final Duration DURATION_WITH_FAULTS = Duration.ofMinutes(1);
    private static final Duration DURATION_WITHOUT_FAULTS = Duration.ofHours(1);

    /** Names an annotation on a method, for messages. */
    public static String source(Annotation annotation, Method method) {
        return "@" + annotation.annotationType().getSimpleName() + " on "
                + method.getDeclaringClass().getSimpleName() + "." + method.getName() + "()";
    }

    /** Builds the simulation, without a workload. */
    public Simulation simulation() {
        try {
            return build(deployment.get().builder(ReflectiveFactory::newInstance));
        } catch (RuntimeException e) {
            throw invalid(e);
        }
    }

    private Simulation build(DeploymentBuilder<?> builder) {
        Simulation simulation =
                Simulation.of(builder.spec()).endsWithThreads().waive(waived.toArray(SanityCheck[]::new));
        if (!faults.isBlank()) {
            simulation = simulation.faults(FaultSource.parse(faults.trim()));
        }
        simulation = simulation.duration(faultPhase());
        List<Invariant> checks = new ArrayList<>();
        for (Class<? extends Invariant> type : invariants) {
            checks.add(ReflectiveFactory.newInstance(type));
        }
        simulation = simulation.invariants(checks);
        for (Class<? extends SimulationSetup> type : setup) {
            simulation = ReflectiveFactory.newInstance(type).apply(simulation);
        }
        return simulation;
    }

    private Duration faultPhase() {
        if (duration.isEmpty()) {
            return faults.isBlank() ? DURATION_WITHOUT_FAULTS : DURATION_WITH_FAULTS;
        }
        return Durations.parse("duration", duration);
    }

    /** Returns the error for an invalid attribute. */
    public ExtensionConfigurationException invalid(RuntimeException cause) {
        return new ExtensionConfigurationException(source + ": " + cause.getMessage(), cause);
    }

    @Override
    public String toString() {
        return source;
    }
}
