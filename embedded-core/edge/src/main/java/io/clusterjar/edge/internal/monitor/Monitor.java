package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.engine.util.Causes;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeText;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.runtime.NodeRuntime;
import io.clusterjar.runtime.tls.LoadedCertificates;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The events, health and meters of one machine. Subsystems publish to it. Their texts may quote other servers,
 * so it escapes and shortens each event and reason.
 *
 * <p>Thread-safe. Only {@link #watch} and {@link #close} block, so the other methods can be called on an event loop.
 * Without a log and listeners, a monitor of nodes in virtual time starts no thread and does not depend on real time.
 */
public final class Monitor implements AutoCloseable {
    /** The time that {@link #close} gives each listener to process its remaining events. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private static final String NO_MEMORY = "the Java heap is exhausted";
    private static final String HEALTH_CHECK = "the health check";

    // Allocated in advance, for when nothing can be allocated.
    private final EdgeHealth noMemoryReport = HealthReport.of(Impact.NOT_READY, ReasonCode.MEMORY_FULL, NO_MEMORY);
    private final EdgeHealth noMemoryNotLiveReport = HealthReport.of(
            Impact.NOT_LIVE, ReasonCode.RESTART_NEEDED, NO_MEMORY + ", and the machine does not recover by itself");
    private final EdgeHealth unusableClassReport = HealthReport.of(
            Impact.NOT_LIVE,
            ReasonCode.RESTART_NEEDED,
            HEALTH_CHECK + " cannot use a class until the process restarts");
    private final EdgeHealth closedReport;

    private final String machine;
    private final Liveness liveness = new Liveness();
    private final OutboxCount outboxCount = new OutboxCount();
    private final List<EventQueue> queues = new ArrayList<>();
    /** Guarded by itself. */
    private final EventLimiter limiter = new EventLimiter(event -> queues.forEach(queue -> queue.add(event)));

    private final Map<String, Problem> conditions = new ConcurrentSkipListMap<>();
    private final List<Consumer<List<Problem>>> reasonSources = new CopyOnWriteArrayList<>();
    private final List<Meter> meters = new CopyOnWriteArrayList<>();
    private final Map<String, LoadedCertificates> certificates = new ConcurrentHashMap<>();
    private final Queue<Runnable> closeActions = new ConcurrentLinkedQueue<>();
    private volatile @Nullable NodeWatcher watcher;
    private volatile boolean closed;
    private volatile boolean synced = true;
    private volatile StopAdvice stopAdvice = StopAdvice.unsafe("this machine has no peers");

    /**
     * Creates a monitor.
     *
     * @param logsEvents false for a machine in a test, whose events reach only the listeners
     */
    public Monitor(String machine, List<Consumer<EdgeEvent>> listeners, boolean logsEvents) {
        this.machine = machine;
        closedReport = HealthReport.of(Impact.NOT_LIVE, ReasonCode.SETTLING, machine + " is closed");
        LazyLogger log = LazyLogger.of("io.clusterjar.edge");
        if (logsEvents) {
            queues.add(new EventQueue(machine, liveness, new EventLog(log), log, true));
        }
        for (Consumer<EdgeEvent> listener : listeners) {
            queues.add(new EventQueue(machine, liveness, listener, log, false));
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
        addGauge("certificate.expiry", "seconds", "Unix time at which the first certificate expires", this::expiryS);
        NodeRuntime runtime = deployment.launcher().runtime();
        addReasons(Impact.NOT_READY, ReasonCode.ADDRESS_UNAVAILABLE, runtime.binds()::outages);
        addReasons(Impact.DEGRADED, ReasonCode.ADDRESS_UNAVAILABLE, runtime.binds()::losses);
        addReasons(Impact.DEGRADED, ReasonCode.ADDRESS_UNAVAILABLE, runtime.names()::problems);
        collectHealth(); // the first execution loads classes and links code, which fails when the heap is full
        Causes.prepareToCatch(RuntimeException.class, Error.class);
        healthAfter(new OutOfMemoryError("warm-up"));
        return started::close;
    }

    /** Makes the status show a change of the nodes at once. Call it at a safepoint. */
    public void sampleNodes() {
        NodeWatcher nodes = watcher;
        if (nodes != null) {
            nodes.sampleNodes();
        }
    }

    /** Creates a thread whose death makes the machine not live. Every thread of a machine is created here. */
    public EdgeThread newThread(String name, EdgeThread.Body body) {
        return liveness.newThread(name, body);
    }

    /** Returns the failures that make the machine not live. */
    public Liveness liveness() {
        return liveness;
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
        if (queues.isEmpty()) {
            return;
        }
        EdgeEvent event =
                new EdgeEvent(Instant.now(), machine, Optional.ofNullable(node), type, level, SafeText.line(message));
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
    public void setCondition(String key, Impact impact, Reason reason) {
        conditions.put(key, new Problem(impact, reason.code(), reason.text()));
    }

    /** Adds the reasons that {@code texts} returns to each health. It must be thread-safe and must not block. */
    public void addReasons(Impact impact, ReasonCode code, Supplier<List<String>> texts) {
        reasonSources.add(problems -> texts.get().forEach(text -> problems.add(new Problem(impact, code, text))));
    }

    /** Removes the reason with a key, if there is one. */
    public void clearCondition(String key) {
        conditions.remove(key);
    }

    /** Returns the current health, without waiting for a node. It does not throw when the heap is exhausted. */
    public EdgeHealth health() {
        if (closed) {
            return closedReport;
        }
        try {
            return collectHealth();
        } catch (RuntimeException | Error e) {
            EdgeHealth fallback = healthAfter(e);
            if (fallback == null) {
                throw e;
            }
            return fallback;
        }
    }

    private EdgeHealth collectHealth() {
        List<Problem> problems = liveness.problems(System.nanoTime());
        problems.addAll(conditions.values());
        reasonSources.forEach(source -> source.accept(problems));
        NodeWatcher nodes = watcher;
        if (nodes == null) {
            return HealthReport.of(problems, Optional.empty());
        }
        problems.addAll(nodes.problems());
        return HealthReport.of(problems, nodes.replicatedDataAge());
    }

    /** Returns the health after its collection has failed, or null for a bug. Only the first call allocates. */
    private @Nullable EdgeHealth healthAfter(Throwable failure) {
        if (liveness.checkLinkage(HEALTH_CHECK, failure)) {
            return unusableClassReport;
        } else if (!Causes.isOutOfMemory(failure)) {
            return null;
        }
        NodeWatcher nodes = watcher;
        boolean live = liveness.isLive(System.nanoTime()) && (nodes == null || nodes.isLive());
        return live ? noMemoryReport : noMemoryNotLiveReport;
    }

    /** Describes the hung or failed disk operations that keep the nodes from storing writes. */
    public List<String> diskOutages() {
        NodeWatcher nodes = watcher;
        return (nodes == null ? List.<Problem>of() : nodes.problems())
                .stream()
                        .filter(problem -> problem.impact() != Impact.DEGRADED)
                        .filter(problem ->
                                problem.code() == ReasonCode.DISK_FAILING || problem.code() == ReasonCode.BLOCKED)
                        .map(Problem::text)
                        .toList();
    }

    /** Returns the latest sample of each node. */
    public List<MachineStatus.Node> nodes() {
        NodeWatcher nodes = watcher;
        return nodes == null ? List.of() : nodes.statuses();
    }

    public OutboxCount outboxCount() {
        return outboxCount;
    }

    // ---- rolling restarts

    /** Returns false for a machine of a site whose copies have not caught up since its start. */
    public boolean hasSynced() {
        return synced;
    }

    public void setSynced(boolean value) {
        synced = value;
    }

    public StopAdvice stopAdvice() {
        return stopAdvice;
    }

    public void setStopAdvice(StopAdvice advice) {
        stopAdvice = advice;
    }

    // ---- meters

    /** Adds a gauge of the whole machine. See {@link Meter} for the parameters. */
    public void addGauge(String name, @Nullable String unit, String description, DoubleSupplier value) {
        meters.add(new Meter(name, null, unit, description, value));
    }

    /** Records the certificates that a node or the outbox now uses, or null for none. */
    public void setCertificates(String user, @Nullable LoadedCertificates loaded) {
        if (loaded == null) {
            certificates.remove(user);
        } else {
            certificates.put(user, loaded);
        }
    }

    private double expiryS() {
        return certificates.values().stream()
                .flatMap(loaded -> loaded.expiry().stream())
                .mapToDouble(end -> (double) end.getEpochSecond())
                .min()
                .orElse(Double.NaN);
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
