package io.clusterjar.edge.internal.monitor;

import io.clusterjar.NodeState;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.util.Causes;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.NodeGauge;
import io.clusterjar.internal.deployment.OperationalState;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.DeploymentListener;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.runtime.NodeRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Samples the nodes of a machine on a timer of their event loop. Health checks and meters read the latest samples, so
 * they never wait for a node or a disk. A separate thread does the file I/O. Thread-safe.
 */
final class NodeWatcher implements DeploymentListener {
    /** The time without a sample after which the machine is not ready. */
    static final Duration NOT_READY_AFTER = Duration.ofSeconds(5);
    /** The time without a sample after which the machine is not live, unless a node may be loading. */
    static final Duration NOT_LIVE_AFTER = Duration.ofMinutes(5);

    private static final Duration SAMPLE_PERIOD = Duration.ofMillis(250);
    private static final Duration FILE_PERIOD = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);
    private static final String SAMPLER = "the sampling of health";

    private final Monitor monitor;
    private final Deployment deployment;
    private final NodeRuntime runtime;
    private final List<WatchedNode> nodes;
    private final ClockSteps clockSteps;
    private final EdgeThread fileThread;
    private final Runnable timer = this::onTimer;
    private final Runnable tick = this::scheduleAndSample;
    /** Used at safepoints. */
    private final ProblemEvents machineEvents;

    private volatile long sampledRealNs;
    private volatile long sampledHeartbeatNs;
    private volatile boolean scheduled;
    private volatile boolean timerLost;
    private volatile boolean closed;

    NodeWatcher(Monitor monitor, Deployment deployment, List<Server> servers) {
        this.monitor = monitor;
        this.deployment = deployment;
        runtime = deployment.launcher().runtime();
        nodes = servers.stream().map(server -> new WatchedNode(server, monitor)).toList();
        clockSteps = new ClockSteps(monitor, runtime.time(), servers);
        machineEvents = new ProblemEvents(monitor, null);
        fileThread = monitor.newThread("clusterjar-edge-monitor", this::syncFilesUntilClosed);
    }

    /** Takes the first samples and starts the timer. */
    NodeWatcher start() {
        Causes.prepareToCatch(RuntimeException.class, Error.class);
        isSurvivable(new OutOfMemoryError("warm-up")); // the first execution allocates, to link the code
        deployment.atSafepoint(() -> {
            scheduleAndSample();
            deployment.launcher().lifecycle().addListener(this);
        });
        if (runtime.followsRealTime() && nodes.stream().anyMatch(WatchedNode::hasFiles)) {
            fileThread.start();
        }
        return this;
    }

    /** Never fails for lack of memory or of a class, because a failed timer would stop the nodes. */
    private void onTimer() {
        if (closed) {
            return;
        }
        scheduled = false;
        try {
            runtime.ifOpen(tick);
        } catch (RuntimeException | Error e) {
            timerLost = !scheduled;
            if (!isSurvivable(e)) {
                throw e;
            }
        }
    }

    private boolean isSurvivable(Throwable failure) {
        return monitor.liveness().checkLinkage(SAMPLER, failure) || Causes.isOutOfMemory(failure);
    }

    /** Runs at a safepoint. If it fails, the next sample publishes the same changes. */
    private void scheduleAndSample() {
        runtime.afterHeartbeat(SAMPLE_PERIOD, timer);
        scheduled = true;
        timerLost = false;
        nodes.forEach(WatchedNode::sample);
        clockSteps.sample();
        sampledRealNs = System.nanoTime();
        sampledHeartbeatNs = runtime.time().heartbeatNs();
        List<Problem> problems = monitor.liveness().problems(System.nanoTime());
        problems.addAll(certificateProblems());
        machineEvents.update(problems);
        monitor.deliverDueEvents();
    }

    /** Samples the nodes ahead of the timer. Runs at a safepoint. */
    void sampleNodes() {
        if (!closed) {
            nodes.forEach(WatchedNode::sample);
        }
    }

    /** Starts the timer again if there was no memory to schedule it. */
    private void restartLostTimer() {
        if (timerLost && !closed) {
            runtime.ifOpen(() -> {
                if (timerLost) {
                    scheduleAndSample();
                }
            });
        }
    }

    private void syncFilesUntilClosed() throws InterruptedException {
        boolean last;
        do {
            if (!closed) {
                EdgeThread.park(FILE_PERIOD.toNanos());
            }
            restartLostTimer();
            last = closed;
            for (WatchedNode node : nodes) {
                node.syncFiles(last);
            }
        } while (!last);
    }

    // ---- events of the deployment

    @Override
    public void onEvent(String node, String event) {
        if (event.equals(EventKind.STOPPED.label()) || event.equals(EventKind.CRASHED.label())) {
            onStopped(node, null);
        }
    }

    @Override
    public void onFailure(String node, Throwable failure) {
        onStopped(node, failure);
    }

    private void onStopped(String name, @Nullable Throwable failure) {
        for (WatchedNode node : nodes) {
            if (!closed && node.name().equals(name)) {
                node.sampleIfDown(failure);
            }
        }
    }

    @Override
    public boolean isExpired() {
        return closed;
    }

    // ---- results

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        for (WatchedNode node : nodes) {
            problems.addAll(node.latest().problems());
        }
        problems.addAll(certificateProblems());
        stallProblem(Duration.ofNanos(stalledNs()), mayBeLoading()).ifPresent(problems::add);
        return problems;
    }

    /** Returns false if {@link #problems} has one with {@link Impact#NOT_LIVE}. Allocates nothing. */
    boolean isLive() {
        return mayBeLoading() || stalledNs() < NOT_LIVE_AFTER.toNanos();
    }

    /** Names each certificate once, although the nodes share their files. */
    private List<Problem> certificateProblems() {
        return nodes.stream()
                .flatMap(node -> node.certificateProblems().stream())
                .distinct()
                .toList();
    }

    private boolean mayBeLoading() {
        for (int i = 0; i < nodes.size(); i++) {
            OperationalState state = nodes.get(i).latest().state();
            if (state.loading() || state.state() == NodeState.DOWN) {
                return true;
            }
        }
        return false;
    }

    /** Returns the age of the samples. A test can stop or accelerate the deployment's clock, so both must advance. */
    private long stalledNs() {
        return closed
                ? 0
                : Math.min(System.nanoTime() - sampledRealNs, runtime.time().heartbeatNs() - sampledHeartbeatNs);
    }

    static Optional<Problem> stallProblem(Duration stalled, boolean mayBeLoading) {
        if (stalled.compareTo(NOT_READY_AFTER) < 0) {
            return Optional.empty();
        }
        Impact impact = stalled.compareTo(NOT_LIVE_AFTER) < 0 || mayBeLoading ? Impact.NOT_READY : Impact.NOT_LIVE;
        String time = Durations.format(Duration.ofSeconds(stalled.toSeconds()));
        ReasonCode code = impact == Impact.NOT_LIVE ? ReasonCode.RESTART_NEEDED : ReasonCode.BLOCKED;
        return Optional.of(new Problem(impact, code, "the event loop has not responded for " + time));
    }

    /** Returns the age of the oldest replicated data. */
    Optional<Duration> replicatedDataAge() {
        return nodes.stream()
                .map(WatchedNode::state)
                .map(OperationalState::dataAgeMs)
                .flatMap(ageMs -> ageMs.stream().mapToObj(Duration::ofMillis))
                .max(Duration::compareTo);
    }

    List<MachineStatus.Node> statuses() {
        return nodes.stream()
                .map(node -> MachineStatus.Node.of(node.latest(), node.state()))
                .toList();
    }

    List<Meter> meters() {
        List<Meter> meters = new ArrayList<>();
        for (WatchedNode node : nodes) {
            for (NodeGauge gauge : NodeGauge.values()) {
                meters.add(new Meter(
                        gauge.meterName(),
                        node.name(),
                        gauge.unit(),
                        gauge.description(),
                        () -> closed ? Double.NaN : gauge.valueIn(node.state())));
            }
        }
        return meters;
    }

    /** Takes the last samples and saves the files. Call it while the nodes still run. */
    void close() {
        runtime.ifOpen(() -> nodes.forEach(WatchedNode::sample));
        closed = true;
        fileThread.unpark();
        if (!fileThread.join(CLOSE_TIMEOUT)) {
            monitor.warn(
                    EdgeEvent.Type.DISK_FAILED,
                    null,
                    "the disk did not respond for " + Durations.format(CLOSE_TIMEOUT));
        }
        for (WatchedNode node : nodes) {
            if (node.latest().state().state() != NodeState.DOWN) {
                monitor.info(EdgeEvent.Type.NODE_STOPPED, node.name(), "is shutting down");
            }
        }
    }
}
