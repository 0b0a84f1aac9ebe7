package io.clusterjar.internal.chaos;

import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.deployment.ClientViews;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.simulation.plan.FaultCombinators;
import io.clusterjar.internal.simulation.plan.FaultSelectors;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultStep;
import io.clusterjar.simulation.plan.Selector;
import io.clusterjar.simulation.plan.Topology;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Starts the fault plans of one live deployment, one at a time, and keeps the latest. Thread-safe. */
public final class ChaosController {
    private static final int REPAIR_NODE_TIMEOUTS = 20;

    private final RedisDeployment deployment;
    private final ClientViews views;
    private volatile @Nullable ChaosRun latest;
    /** A run of an earlier test. Only its unreported error is still of interest. */
    private volatile @Nullable ChaosRun cleared;

    public ChaosController(RedisDeployment deployment, ClientViews views) {
        this.deployment = deployment;
        this.views = views;
    }

    /** Generates, validates and starts a plan. */
    public Chaos start(ChaosSpec spec) {
        Internals.checkOpen(deployment);
        EngineLimits.requireEmbedded(deployment, "chaos(..)");
        throwUnreported();
        Topology topology = deployment.queryAtomically(this::topology);
        FaultPlan plan = spec.faults().plan(spec.seed(), topology, spec.duration());
        if (spec.faults() instanceof FaultPlan) {
            plan.check(spec.duration());
        }
        Duration repairLimit = Duration.ofMillis(REPAIR_NODE_TIMEOUTS * topology.nodeTimeoutMs())
                .plusMinutes(1);
        ChaosRun[] started = new ChaosRun[1];
        InternalCalls.atSafepoint(Internals.launcher(deployment), () -> {
            ChaosRun previous = latest;
            if (previous != null && previous.isActive()) {
                throw InternalCalls.failure(previous.description() + " is still running; close or await it first");
            }
            checkTargets(plan, topology);
            started[0] = new ChaosRun(deployment, spec, plan, repairLimit);
            started[0].start();
            latest = started[0];
        });
        return started[0];
    }

    /** Returns the current shape. If the masters have different numbers of replicas, the average is rounded down. */
    private Topology topology() {
        boolean cluster = deployment instanceof EmbeddedCluster;
        long found = cluster
                ? deployment.nodes().stream()
                        .filter(node -> node.isMaster() && !node.slots().isEmpty())
                        .map(node -> node.slots().get(0)) // a failed master and its successor count once
                        .distinct()
                        .count()
                : deployment.nodes().stream()
                        .filter(node -> Internals.managedNode(node).startRole().isMaster())
                        .count();
        int masters = (int) Math.max(1, found);
        int sentinels =
                deployment instanceof EmbeddedSentinel redis ? redis.sentinels().size() : 0;
        return new Topology(masters, deployment.nodes().size() / masters - 1, nodeTimeoutMs(), cluster, sentinels);
    }

    /** Returns the {@code down-after-milliseconds} of the sentinels, or else the {@code cluster-node-timeout}. */
    private long nodeTimeoutMs() {
        List<SentinelNode> sentinels = deployment instanceof EmbeddedSentinel redis ? redis.sentinels() : List.of();
        return sentinels.stream()
                .filter(FaultCombinators::isUp)
                .flatMap(node -> Internals.managedNode(node).sentinel().stateMachine().masters().stream())
                .map(master -> master.downAfterMs())
                .findFirst()
                .orElseGet(() -> Long.parseLong(
                        Internals.managedNode(deployment.node(0)).initialParameter("cluster-node-timeout")));
    }

    /** Rejects steps whose nodes or client views do not exist. */
    private void checkTargets(FaultPlan plan, Topology topology) {
        int nodes = deployment.nodes().size();
        int maxReplicas = topology.replicasPerMaster() + (topology.nodes() < nodes ? 1 : 0);
        Topology exactNodes = new Topology(nodes, 0, topology.nodeTimeoutMs());
        for (FaultStep step : plan.steps()) {
            FaultSelectors.of(step.fault()).stream()
                    .flatMap(side -> (side instanceof Selector.Several all ? all.parts() : List.of(side)).stream())
                    .filter(Selector.Nodes.class::isInstance)
                    .flatMap(named -> named.trouble(exactNodes).stream())
                    .findFirst()
                    .ifPresent(reason -> {
                        throw new IllegalArgumentException("step=" + step + ": " + reason);
                    });
            for (String client : step.fault().clientNames()) {
                if (!views.exists(client)) {
                    throw new IllegalArgumentException("step=" + step + ": client(" + client
                            + ") does not exist; call clientView(\"" + client + "\") before the plan starts");
                }
            }
        }
        plan.check(new Topology(
                topology.masters(), maxReplicas, topology.nodeTimeoutMs(), topology.cluster(), topology.sentinels()));
    }

    /** Returns the latest run since the last reset, or throws. */
    public Chaos latest() {
        ChaosRun run = latest;
        if (run == null || !isCurrent(run)) {
            throw InternalCalls.failure(
                    "No fault plan has been started: call chaos(faults), or add a chaos annotation to the test");
        }
        return run;
    }

    /** Returns the line that repeats the latest run since the last reset, if there is one. */
    public List<String> reportLines() {
        ChaosRun run = latest;
        return run != null && isCurrent(run) ? List.of(run.toString()) : List.of();
    }

    /** Hides the latest run, which must have ended, as a reset does. */
    public void clear() {
        cleared = latest;
    }

    private boolean isCurrent(ChaosRun run) {
        return run.isSinceLastReset() && !run.equals(cleared);
    }

    /** Throws the error that stopped the latest run, unless it has been thrown before. */
    public void throwUnreported() {
        ChaosRun run = latest;
        if (run != null) {
            run.throwUnreported();
        }
    }

    /**
     * Schedules the next step of a repair, which runs at a safepoint. Its exception fails the active run, if any.
     *
     * @param onReset runs instead if the deployment is reset in the meantime
     */
    public void scheduleRepair(Duration delay, Runnable step, Runnable onReset) {
        Launcher launcher = Internals.launcher(deployment);
        int resets = launcher.resets();
        ChaosRun run = latest;
        launcher.after(
                delay,
                () -> launcher.ifOpen(() -> {
                    if (launcher.resets() != resets) {
                        onReset.run();
                    } else if (run != null && run.isActive()) {
                        run.guard("a repair", step);
                    } else {
                        step.run();
                    }
                }));
    }

    /** Returns the registry's fault for a running plan, or the argument if it is not a plan. */
    public static Fault registered(Fault fault) {
        return fault instanceof ChaosRun run ? run.registeredFault() : fault;
    }
}
