package io.clusterjar.edge.internal.monitor;

import io.clusterjar.NodeState;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.engine.port.time.Durations;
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
import java.util.concurrent.locks.LockSupport;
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

    private final Monitor monitor;
    private final Deployment deployment;
    private final NodeRuntime runtime;
    private final List<WatchedNode> nodes;
    private final ClockSteps clockSteps;
    private final Thread fileThread = new Thread(this::syncFilesUntilClosed, "clusterjar-edge-monitor");

    private volatile long sampledRealNs;
    private volatile long sampledHeartbeatNs;
    private volatile boolean closed;

    NodeWatcher(Monitor monitor, Deployment deployment, List<Server> servers) {
        this.monitor = monitor;
        this.deployment = deployment;
        runtime = deployment.launcher().runtime();
        nodes = servers.stream().map(server -> new WatchedNode(server, monitor)).toList();
        clockSteps = new ClockSteps(monitor, runtime.time(), servers);
    }

    /** Takes the first samples and starts the timer. */
    NodeWatcher start() {
        deployment.atSafepoint(() -> {
            nodes.forEach(WatchedNode::sample);
            clockSteps.sample();
            deployment.launcher().lifecycle().addListener(this);
            scheduleSample();
        });
        if (nodes.stream().anyMatch(WatchedNode::hasFiles)) {
            fileThread.setDaemon(true);
            fileThread.start();
        }
        return this;
    }

    private void scheduleSample() {
        sampledRealNs = System.nanoTime();
        sampledHeartbeatNs = runtime.time().heartbeatNs();
        runtime.afterHeartbeat(SAMPLE_PERIOD, () -> runtime.ifOpen(this::onTimer));
    }

    private void onTimer() {
        if (closed) {
            return;
        }
        scheduleSample();
        try {
            nodes.forEach(WatchedNode::sample);
            clockSteps.sample();
            monitor.deliverDueEvents();
        } catch (OutOfMemoryError e) {
            return; // the next sample publishes the same changes
        }
    }

    private void syncFilesUntilClosed() {
        boolean last;
        do {
            LockSupport.parkNanos(FILE_PERIOD.toNanos());
            last = closed;
            try {
                for (WatchedNode node : nodes) {
                    node.syncFiles(last);
                }
            } catch (OutOfMemoryError e) {
                continue; // the next round repeats the work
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
        boolean mayBeLoading = false;
        for (WatchedNode node : nodes) {
            NodeSample sample = node.latest();
            problems.addAll(sample.problems());
            mayBeLoading |= sample.state().loading() || sample.state().state() == NodeState.DOWN;
        }
        if (closed) {
            return problems;
        }
        // A test can stop or accelerate the deployment's clock, so both clocks must have advanced.
        long stalledNs =
                Math.min(System.nanoTime() - sampledRealNs, runtime.time().heartbeatNs() - sampledHeartbeatNs);
        stallProblem(Duration.ofNanos(stalledNs), mayBeLoading).ifPresent(problems::add);
        return problems;
    }

    static Optional<Problem> stallProblem(Duration stalled, boolean mayBeLoading) {
        if (stalled.compareTo(NOT_READY_AFTER) < 0) {
            return Optional.empty();
        }
        Impact impact = stalled.compareTo(NOT_LIVE_AFTER) < 0 || mayBeLoading ? Impact.NOT_READY : Impact.NOT_LIVE;
        String time = Durations.format(Duration.ofSeconds(stalled.toSeconds()));
        return Optional.of(new Problem(impact, "the event loop has not responded for " + time));
    }

    /** Returns the age of the oldest replicated data. */
    Optional<Duration> replicatedDataAge() {
        return nodes.stream()
                .map(WatchedNode::state)
                .map(OperationalState::dataAgeMs)
                .flatMap(ageMs -> ageMs.stream().mapToObj(Duration::ofMillis))
                .max(Duration::compareTo);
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
        LockSupport.unpark(fileThread);
        if (!Threads.join(fileThread, CLOSE_TIMEOUT)) {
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
