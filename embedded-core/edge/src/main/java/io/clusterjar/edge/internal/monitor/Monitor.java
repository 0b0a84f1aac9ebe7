package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The events, health and meters of one machine. Subsystems publish to it.
 *
 * <p>Thread-safe. Only {@link #watch} and {@link #close} block, so the other methods can be called on an event loop.
 */
public final class Monitor implements AutoCloseable {
    /** The time that {@link #close} gives each listener to process its remaining events. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final String machine;
    private final List<EventQueue> queues = new ArrayList<>();
    /** Guarded by itself. */
    private final EventLimiter limiter = new EventLimiter(event -> queues.forEach(queue -> queue.add(event)));

    private final Map<String, Problem> conditions = new ConcurrentSkipListMap<>();
    private final List<Meter> meters = new CopyOnWriteArrayList<>();
    private final Queue<Runnable> closeActions = new ConcurrentLinkedQueue<>();
    private volatile @Nullable NodeWatcher watcher;
    private volatile boolean closed;

    /** Creates a monitor that logs its events. */
    public Monitor(String machine, List<Consumer<EdgeEvent>> listeners) {
        this(machine, listeners, true);
    }

    /**
     * Creates a monitor.
     *
     * @param logsEvents false for a machine in a test, whose events reach only the listeners
     */
    public Monitor(String machine, List<Consumer<EdgeEvent>> listeners, boolean logsEvents) {
        this.machine = machine;
        Logger log = System.getLogger("io.clusterjar.edge");
        if (logsEvents) {
            Consumer<EdgeEvent> logger = event -> log.log(event.level(), event.toString());
            queues.add(new EventQueue(machine, "clusterjar-edge-log", logger, log));
        }
        for (Consumer<EdgeEvent> listener : listeners) {
            queues.add(new EventQueue(machine, "clusterjar-edge-listener", listener, log));
        }
    }

    /** Returns the name of the machine. */
    public String machine() {
        return machine;
    }

    /** Starts deriving events, health and meters from the nodes. Close the result before the nodes stop. */
    public AutoCloseable watch(Deployment deployment, List<Server> nodes) {
        NodeWatcher started = new NodeWatcher(this, deployment, nodes);
        watcher = started.start();
        meters.addAll(started.meters());
        return started::close;
    }

    // ---- events

    /** Publishes an expected change. {@code node} is null if it concerns the whole machine. */
    public void info(EdgeEvent.Type type, @Nullable String node, String message) {
        publish(type, Level.INFO, node, message);
    }

    /** Publishes a change that may need an operator. {@code node} is null if it concerns the whole machine. */
    public void warn(EdgeEvent.Type type, @Nullable String node, String message) {
        publish(type, Level.WARNING, node, message);
    }

    private void publish(EdgeEvent.Type type, Level level, @Nullable String node, String message) {
        EdgeEvent event = new EdgeEvent(Instant.now(), machine, Optional.ofNullable(node), type, level, message);
        synchronized (limiter) {
            limiter.offer(event, System.nanoTime());
        }
    }

    /** Delivers the suppressed events that the rate limit now allows. */
    void deliverDueEvents() {
        synchronized (limiter) {
            limiter.deliverDue(System.nanoTime());
        }
    }

    // ---- health

    /** Adds a reason to the health, or replaces the one with the same key. */
    public void setCondition(String key, Impact impact, String text) {
        conditions.put(key, new Problem(impact, text));
    }

    /** Removes the reason with a key, if there is one. */
    public void clearCondition(String key) {
        conditions.remove(key);
    }

    /** Returns the current health, without waiting for a node. */
    public EdgeHealth health() {
        if (closed) {
            return new HealthReport(List.of(new Problem(Impact.NOT_LIVE, machine + " is closed")), Optional.empty());
        }
        List<Problem> problems = new ArrayList<>(conditions.values());
        NodeWatcher nodes = watcher;
        if (nodes == null) {
            return new HealthReport(problems, Optional.empty());
        }
        problems.addAll(nodes.problems());
        return new HealthReport(problems, nodes.replicatedDataAge());
    }

    // ---- meters

    /** Adds a gauge of the whole machine. See {@link Meter} for the parameters. */
    public void addGauge(String name, @Nullable String unit, String description, DoubleSupplier value) {
        meters.add(new Meter(name, null, unit, description, value));
    }

    /** Returns the meters of the machine and its nodes. */
    public List<Meter> meters() {
        return List.copyOf(meters);
    }

    /** Runs an action when the monitor closes, or immediately if it is closed. */
    public void onClose(Runnable action) {
        closeActions.add(action);
        if (closed) {
            runCloseActions();
        }
    }

    private void runCloseActions() {
        for (Runnable action = closeActions.poll(); action != null; action = closeActions.poll()) {
            action.run();
        }
    }

    /** Delivers the remaining events and stops the threads. Idempotent. */
    @Override
    public void close() {
        closed = true;
        synchronized (limiter) {
            limiter.deliverAll();
        }
        queues.forEach(queue -> queue.close(CLOSE_TIMEOUT));
        runCloseActions();
    }
}
