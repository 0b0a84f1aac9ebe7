package io.clusterjar.internal.chaos;

import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.ClusterjarException;
import io.clusterjar.Fault;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.NodeFaults;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.SelectorText;
import io.clusterjar.internal.fault.spec.Selectors;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.simulation.app.AppInstance;
import io.clusterjar.internal.simulation.plan.TopologyCheck;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultStep;
import io.clusterjar.simulation.plan.Selector;
import io.clusterjar.simulation.plan.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts the fault plans of one live deployment, one at a time, and keeps the latest. Thread-safe. */
public final class ChaosController {
    private static final int REPAIR_NODE_TIMEOUTS = 20;

    private final Deployment deployment;
    private volatile @Nullable ChaosRun latest;
    /** A run of an earlier test. Only its unreported error is still of interest. */
    private volatile @Nullable ChaosRun cleared;

    public ChaosController(Deployment deployment) {
        this.deployment = deployment;
    }

    /** Generates, validates and starts a plan. */
    public Chaos start(ChaosSpec spec) {
        deployment.checkOpen();
        deployment.requireEmbedded("chaos(..)");
        throwUnreported();
        Topology topology = deployment.query(this::topology);
        FaultPlan plan = planOf(spec, topology);
        Duration repairLimit = Duration.ofMillis(REPAIR_NODE_TIMEOUTS * topology.nodeTimeoutMs())
                .plusMinutes(1);
        return deployment.callAtSafepoint(() -> {
            ChaosRun previous = latest;
            if (previous != null && previous.isActive()) {
                throw new ClusterjarException(previous.description() + " is still running; close or await it first");
            }
            checkTargets(plan, topology);
            ChaosRun run = new ChaosRun(deployment, spec, plan, repairLimit);
            run.start();
            latest = run;
            return run;
        });
    }

    /** Returns the current shape. If the masters have different numbers of replicas, the average is rounded down. */
    private Topology topology() {
        boolean cluster = deployment.topology().isCluster();
        long found = cluster
                ? deployment.nodes().stream()
                        .filter(node -> node.isMaster() && !node.slots().isEmpty())
                        .map(node -> node.slots().getFirst()) // a failed master and its successor count once
                        .distinct()
                        .count()
                : deployment.nodes().stream()
                        .filter(node -> node.managedNode().startRole().isMaster())
                        .count();
        int masters = (int) Math.max(1, found);
        int sentinels = deployment.topology().sentinels().size();
        return new Topology(masters, deployment.nodes().size() / masters - 1, nodeTimeoutMs(), cluster, sentinels);
    }

    /** Returns the {@code down-after-milliseconds} of the sentinels, or else the {@code cluster-node-timeout}. */
    private long nodeTimeoutMs() {
        return deployment.topology().sentinels().stream()
                .filter(NodeFaults::isUp)
                .flatMap(node -> node.managedNode().sentinel().stateMachine().masters().stream())
                .map(master -> master.downAfterMs())
                .findFirst()
                .orElseGet(() ->
                        Long.parseLong(deployment.node(0).managedNode().initialParameter("cluster-node-timeout")));
    }

    /** Rejects steps whose nodes or client views do not exist. */
    private void checkTargets(FaultPlan plan, Topology topology) {
        int nodes = deployment.nodes().size();
        int maxReplicas = topology.replicasPerMaster() + (topology.nodes() < nodes ? 1 : 0);
        Topology largest = new Topology(
                topology.masters(), maxReplicas, topology.nodeTimeoutMs(), topology.cluster(), topology.sentinels());
        List<String> names = Stream.concat(deployment.nodes().stream(), deployment.servers().stream())
                .map(Server::name)
                .distinct()
                .toList();
        for (FaultStep step : plan.steps()) {
            FaultValue fault = FaultValue.of(step.fault());
            for (String client : fault.clientNames()) {
                if (!deployment.views().exists(client)) {
                    throw new IllegalArgumentException("step=" + step + ": client(" + client
                            + ") does not exist; call clientView(\"" + client + "\") before the plan starts");
                }
            }
            Optional<String> problem = fault.selectors().stream()
                    .flatMap(selector -> SelectorText.singles(selector).stream())
                    .filter(single -> single instanceof Selectors.Nodes || single instanceof Selectors.Proxy)
                    .filter(single -> !names.contains(single.toString()))
                    .findFirst()
                    .map(missing -> missing + " does not exist; the deployment has " + names)
                    .or(() -> TopologyCheck.instanceProblem(
                            fault,
                            deployment.allInstances().stream()
                                    .map(AppInstance::name)
                                    .toList()))
                    .or(() -> TopologyCheck.problem(
                            mapNodes(fault, node -> Selector.nodes(names.indexOf(node.toString()))), largest));
            if (problem.isPresent()) {
                throw new IllegalArgumentException("step=" + step + ": " + problem.get());
            }
        }
    }

    /** A mix numbers the nodes by position, which differs from their names once a node has been removed. */
    private FaultPlan planOf(ChaosSpec spec, Topology topology) {
        if (spec.faults() instanceof FaultPlan plan) {
            plan.check(spec.duration());
            return plan;
        }
        UnaryOperator<Selector> byName = node -> Selector.parse(
                deployment.node(SelectorText.indexOf(node.toString())).name());
        return FaultPlan.of(spec.faults().plan(spec.seed(), topology, spec.duration()).steps().stream()
                .map(step -> new FaultStep(
                        step.at(),
                        step.lasting(),
                        mapNodes(FaultValue.of(step.fault()), byName).spec()))
                .toList());
    }

    /** Returns the fault with each named node replaced. */
    private static FaultValue mapNodes(FaultValue fault, UnaryOperator<Selector> mapper) {
        return fault.withSelectors(selector -> SelectorText.union(SelectorText.singles(selector).stream()
                .map(single -> single instanceof Selectors.Nodes ? mapper.apply(single) : single)
                .toList()));
    }

    /** Returns the latest run since the last reset, or throws. */
    public Chaos latest() {
        ChaosRun run = latest;
        if (run == null || !isCurrent(run)) {
            throw new ClusterjarException(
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
        Launcher launcher = deployment.launcher();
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
