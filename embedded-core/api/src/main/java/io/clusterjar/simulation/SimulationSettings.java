package io.clusterjar.simulation;

import io.clusterjar.DeploymentSpec;
import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.check.Invariant;
import io.clusterjar.engine.util.TextHash;
import io.clusterjar.internal.fault.spec.FaultTable;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.internal.simulation.plan.FaultPlanGenerator;
import io.clusterjar.internal.simulation.plan.TopologyCheck;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import io.clusterjar.simulation.plan.FaultStep;
import io.clusterjar.simulation.plan.Topology;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The configuration of a simulation. Never modified once shared. */
final class SimulationSettings implements Cloneable {

    DeploymentSpec spec;
    private long specHash;
    FaultSource faults = FaultPlan.NONE;

    /** The faults as configured. {@link #faults} can be the plan that they generate for one seed. */
    FaultSource declaredFaults = FaultPlan.NONE;

    Set<SanityCheck> waived = Set.of();
    Workload workload = Workload.NONE;
    List<Invariant> invariants = List.of();
    Set<Probe> probes = Set.of();
    Duration duration = Duration.ofSeconds(60);
    Duration convergence;
    int clients = 1;
    int operations = 100;
    Seeds seeds = Seeds.range(1, 1);
    int parallelism = 1;
    boolean endsWithThreads;

    /** Null for the default, which prints the progress of a long sweep. */
    @Nullable
    Consumer<Progress> onProgress;

    SimulationSettings(DeploymentSpec spec) {
        this.spec = spec;
        this.specHash = TextHash.of(spec.toString());
        // Sentinels retry a failover after two failover timeouts, and repoint a stray replica after another one.
        Duration sentinelDelays = spec.failoverTimeout().orElse(Duration.ZERO).multipliedBy(3);
        this.convergence = Duration.ofMillis(20 * topology().nodeTimeoutMs())
                .plusSeconds(60)
                .plus(sentinelDelays);
    }

    Topology topology() {
        return new Topology(
                spec.masters(), spec.replicas(), spec.nodeTimeout().toMillis(), spec.isCluster(), spec.sentinels());
    }

    long specHash() {
        return specHash;
    }

    /** Rejects the steps that can have no effect on this deployment in virtual time. */
    void checkSteps(FaultPlan plan) {
        plan.check(topology());
        for (FaultStep step : plan.steps()) {
            if (FaultTable.of(step.fault().faultKind()).target() == Target.CLUSTER_CLOCK) {
                throw new IllegalArgumentException(
                        "step=" + step + " needs real time, but a simulation has virtual time; run it with chaos(..)");
            }
        }
    }

    /** Validates the plan against the duration. This is deferred because they can be set in either order. */
    void check() {
        if (faults instanceof FaultPlan plan) {
            plan.check(duration);
            checkInstances(plan);
        }
    }

    /** Rejects the steps that pause, crash or skew a client that is not an application instance. */
    void checkInstances(FaultPlan plan) {
        for (FaultStep step : plan.steps()) {
            TopologyCheck.instanceProblem(FaultValue.of(step.fault()), instanceNames())
                    .ifPresent(reason -> {
                        throw new IllegalArgumentException("step=" + step + ": " + reason);
                    });
        }
    }

    private List<String> instanceNames() {
        return workload instanceof AppWorkload application ? application.instanceNames() : List.of();
    }

    FaultPlan plan(long seed) {
        return faults instanceof FaultMix mix
                ? new FaultPlanGenerator(mix, seed, topology(), instanceNames(), duration.toMillis()).generate()
                : faults.plan(seed, topology(), duration);
    }

    ReplayLine replayLine(long seed, FaultPlan plan, long trace) {
        boolean generatedFromSeed = plan(seed).equals(plan);
        return new ReplayLine(
                ReplayLine.VERSION,
                ReplayVersion.current(),
                specHash(),
                seed,
                duration,
                size(),
                plan.hash(),
                trace,
                generatedFromSeed ? Optional.empty() : Optional.of(plan));
    }

    /** Returns {@code <masters>x<replicas per master>:<clients>x<operations per client>}. */
    String size() {
        Topology topology = topology();
        return topology.masters() + "x" + topology.replicasPerMaster() + ":" + clients + "x" + operations;
    }

    /** Applies a size in the format of {@link #size()}. */
    void size(String text) {
        if (!text.matches("\\d{1,9}x\\d{1,9}:\\d{1,9}x\\d{1,9}")) {
            throw new IllegalArgumentException("size=" + text + " must have the form 3x1:1x100");
        }
        int[] numbers =
                Arrays.stream(text.split("[x:]")).mapToInt(Integer::parseInt).toArray();
        resize(numbers[0], numbers[1]);
        clients = numbers[2];
        operations = numbers[3];
    }

    /** Changes the number of nodes. */
    void resize(int masters, int replicasPerMaster) {
        if (masters != spec.masters() || replicasPerMaster != spec.replicas()) {
            spec = spec.resized(masters, replicasPerMaster);
            specHash = TextHash.of(spec.toString());
        }
    }

    /** Returns a copy to which {@code change} has been applied. */
    SimulationSettings with(Consumer<SimulationSettings> change) {
        try {
            SimulationSettings copy = (SimulationSettings) clone();
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }
}
