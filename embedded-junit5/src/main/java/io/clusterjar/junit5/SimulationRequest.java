package io.clusterjar.junit5;

import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.check.Invariant;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.frameworks.AnnotationBinder;
import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Builds the simulation that a {@link SimulatedCluster} declares. */
final class SimulationRequest {
    private static final Duration DURATION_WITH_FAULTS = Duration.ofMinutes(1);
    private static final Duration DURATION_WITHOUT_FAULTS = Duration.ofHours(1);

    private final SimulatedCluster annotation;
    private final String site;

    /** @param site the annotated method, for messages */
    SimulationRequest(SimulatedCluster annotation, String site) {
        this.annotation = annotation;
        this.site = site;
    }

    Simulation simulation() {
        try {
            return build();
        } catch (RuntimeException e) {
            throw new ExtensionConfigurationException(this + ": " + e.getMessage(), e);
        }
    }

    private Simulation build() {
        String faults = annotation.faults().trim();
        Simulation simulation = Simulation.of(
                        (EmbeddedClusterBuilder) description().builder(ReflectiveFactory::newInstance))
                .endsWithThreads();
        if (!faults.isEmpty()) {
            simulation = simulation.faults(FaultSource.parse(faults));
        }
        simulation = simulation.duration(duration(faults.isEmpty()));
        List<Invariant> invariants = new ArrayList<>();
        for (Class<? extends Invariant> type : annotation.invariants()) {
            invariants.add(ReflectiveFactory.newInstance(type));
        }
        simulation = simulation.invariants(invariants);
        for (Class<? extends SimulationSetup> type : annotation.setup()) {
            simulation = ReflectiveFactory.newInstance(type).apply(simulation);
        }
        return simulation;
    }

    DeploymentDescription description() {
        return AnnotationBinder.bind(
                DeploymentMode.CLUSTER, annotation, "seeds", "faults", "duration", "invariants", "setup");
    }

    private Duration duration(boolean withoutFaults) {
        if (annotation.duration().isEmpty()) {
            return withoutFaults ? DURATION_WITHOUT_FAULTS : DURATION_WITH_FAULTS;
        }
        return Durations.parse("duration", annotation.duration());
    }

    @Override
    public String toString() {
        return "@SimulatedCluster on " + site;
    }
}
