package io.clusterjar.simulation;

import io.clusterjar.DeploymentSpec;
import io.clusterjar.check.Invariant;
import io.clusterjar.engine.util.TextHash;
import io.clusterjar.internal.fault.spec.FaultTable;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.runtime.simthread.SimThread;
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
import java.util.function.Function;

/** The configuration of a simulation. Never modified once shared. */
final class SimulationSettings implements Cloneable {
    /** Wraps a thread in its API type, whose constructor is not public. */
    final Function<SimThread, SimulatedThread> threadHandle;

    public DeploymentSpec spec;
    private long specHash;
    public FaultSource faults = FaultPlan.NONE;
    public Workload workload = Workload.NONE;
    public List<Invariant> invariants = List.of();
    public Set<Probe> probes = Set.of();
    public Duration duration = Duration.ofSeconds(60);
    public Duration convergence;
    public int clients = 1;
    public int operations = 100;
    public Seeds seeds = Seeds.range(1, 1);
    public int parallelism = 1;
    public boolean endsWithThreads;
    public Consumer<Progress> onProgress = progress -> {};

    public SimulationSettings(DeploymentSpec spec, Function<SimThread, SimulatedThread> threadHandle) {
        this.threadHandle = threadHandle;
        this.spec = spec;
        this.specHash = TextHash.of(spec.toString());
        // Sentinels retry a failover after two failover timeouts, and repoint a stray replica after another one.
        Duration sentinelDelays = spec.failoverTimeout().orElse(Duration.ZERO).multipliedBy(3);
        this.convergence = Duration.ofMillis(20 * topology().nodeTimeoutMs())
                .plusSeconds(60)
                .plus(sentinelDelays);
    }

    public Topology topology() {
        return new Topology(
                spec.masters(), spec.replicas(), spec.nodeTimeout().toMillis(), spec.isCluster(), spec.sentinels());
    }

    public long specHash() {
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
    public void check() {
        if (faults instanceof FaultPlan plan) {
            plan.check(duration);
        }
    }

    public FaultPlan plan(long seed) {
        return faults.plan(seed, topology(), duration);
    }

    public ReplayLine replayLine(long seed, FaultPlan plan, long trace) {
        boolean generatedFromSeed = plan(seed).equals(plan);
        return new ReplayLine(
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
    public String size() {
        Topology topology = topology();
        return topology.masters() + "x" + topology.replicasPerMaster() + ":" + clients + "x" + operations;
    }

    /** Applies a size in the format of {@link #size()}. */
    public void size(String text) {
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

    public SimulationSettings copy() {
        try {
            return (SimulationSettings) clone();
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }
}
