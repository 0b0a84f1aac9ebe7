package io.clusterjar.control.client;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterClock;
import io.clusterjar.control.export.Recording;
import io.clusterjar.control.export.WriteRun;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import io.clusterjar.control.state.WriterActivity;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The built-in writers of a session. Thread-safe. */
public final class Writers implements SessionState {
    /** The number of clients that can write continuously at the same time. */
    static final int MAX_CONTINUOUS = 8;

    /** The number of writes per writer in one {@link #tryAdvance}. */
    static final int MAX_WRITES_PER_ADVANCE = 300;

    /** The real time after which {@link #tryAdvance} no longer waits for the writers. */
    private static final Duration MAX_ADVANCE_DELAY = Duration.ofSeconds(10);

    private final Session session;
    private final Recording recording;
    private final WriterActivity activity;
    private final Map<String, Writer> writers = new LinkedHashMap<>();
    private final Map<String, ContinuousWriter> continuous = Collections.synchronizedMap(new LinkedHashMap<>());

    /** Writers whose threads may still be in their last write. */
    private final List<ContinuousWriter> stopping = new CopyOnWriteArrayList<>();

    /** Views that a concurrent request may still hold. They must not get a new writer. */
    private final Set<ClientView> deleted = Collections.newSetFromMap(new WeakHashMap<>());

    private boolean closed;

    private Writers(Session session) {
        this.session = session;
        this.recording = Recording.of(session);
        this.activity = session.state(WriterActivity.class, WriterActivity::new);
    }

    /** Returns the writers of a session. */
    public static Writers of(Session session) {
        return session.state(Writers.class, Writers::new);
    }

    /** Returns true if the client with this name writes continuously. */
    boolean isWriting(String name) {
        ContinuousWriter writer = continuous.get(name);
        return writer != null && writer.isRunning();
    }

    /** Advances the clock like {@link ClusterClock#tryAdvance}, and stops whenever a continuous writer is due. */
    public boolean tryAdvance(Duration duration, Duration realTimeLimit) {
        ClusterClock clock = session.deployment().clock();
        List<ContinuousWriter> running = running();
        if (running.isEmpty()) {
            return clock.tryAdvance(duration, realTimeLimit);
        }
        Instant start = clock.now();
        boolean completed = advanceInSteps(running, duration, realTimeLimit);
        Duration passed = completed ? duration : Duration.between(start, clock.now());
        session.deployment().timeline().note("clock advanced by " + Durations.cli(passed));
        return completed;
    }

    /** Uses {@code advanceUntil}, because it adds no timeline event for each step. */
    private boolean advanceInSteps(List<ContinuousWriter> running, Duration duration, Duration realTimeLimit) {
        ClusterClock clock = session.deployment().clock();
        Duration shortest =
                Collections.min(running.stream().map(ContinuousWriter::interval).toList());
        Duration step = Collections.max(List.of(shortest, duration.dividedBy(MAX_WRITES_PER_ADVANCE)));
        Instant end = clock.now().plus(duration);
        long startNs = System.nanoTime();
        BooleanSupplier timedOut = () -> System.nanoTime() - startNs > realTimeLimit.toNanos();
        for (Duration left = duration; left.compareTo(Duration.ZERO) > 0; left = Duration.between(clock.now(), end)) {
            boolean late = System.nanoTime() - startNs > MAX_ADVANCE_DELAY.toNanos();
            if (clock.advanceUntil(timedOut, late ? left : Collections.min(List.of(step, left)))) {
                return false;
            }
            running.forEach(ContinuousWriter::catchUp);
        }
        return true;
    }

    /** Returns once the writes that are due have ended, or need more cluster time. */
    public void catchUp() {
        running().forEach(ContinuousWriter::catchUp);
    }

    /** Adds a batch to the timeline, the client's counts and the recording. */
    void record(Writer.Batch batch) {
        batch.runs().forEach(Writer::showInTimeline);
        batch.runs().forEach(this::countUnknown);
        recording.addBatch(batch.runs());
    }

    private void recordContinuous(WriteRun write) {
        countUnknown(write);
        recording.addContinuous(write);
    }

    private void countUnknown(WriteRun run) {
        if (run.outcome() == WriteRun.Outcome.UNKNOWN) {
            activity.addUnknown(run.client().name(), run.count());
        }
    }

    private List<ContinuousWriter> running() {
        synchronized (continuous) {
            return List.copyOf(continuous.values());
        }
    }

    synchronized Writer writer(ClientView view) {
        if (closed) {
            throw ApiException.conflict("The control API of this deployment is closed");
        }
        if (deleted.contains(view)) {
            throw ApiException.conflict("Client " + view.name() + " was deleted");
        }
        return writers.computeIfAbsent(view.name(), _ -> new Writer(view));
    }

    /** Starts continuous writing, or changes its target and interval. */
    void start(ClientView view, @Nullable String key, Duration interval) {
        stop(view);
        synchronized (this) {
            requestStop(view.name()); // a concurrent request may have started one since
            if (continuous.size() >= MAX_CONTINUOUS) {
                throw ApiException.tooMany(
                        "At most " + MAX_CONTINUOUS + " clients can write continuously; stop one first");
            }
            ContinuousWriter writer = new ContinuousWriter(
                    view.name(), writer(view), key, interval, session.deployment(), this::recordContinuous);
            continuous.put(view.name(), writer);
            writer.start();
            activity.setWriting(view.name(), true);
        }
    }

    /** Chooses the shard of a view that has been placed, while its node is still in that shard. */
    void onPlaced(ClientView view) {
        Writer writer = writer(view);
        writer.target(null);
        ContinuousWriter running = continuous.get(view.name());
        if (running != null) {
            running.follow(writer);
        }
    }

    /** Stops continuous writing. It waits for the current write without the monitor, which other clients need. */
    void stop(ClientView view) {
        requestStop(view.name()).ifPresent(this::awaitStopped);
    }

    /** Stops all writing of a client, and closes the connections of its writer. */
    void delete(ClientView view) {
        Writer writer;
        synchronized (this) {
            deleted.add(view);
            writer = writers.remove(view.name());
        }
        stop(view);
        if (writer != null) {
            writer.close();
        }
        activity.setDeleted(view.name());
    }

    private synchronized Optional<ContinuousWriter> requestStop(String name) {
        ContinuousWriter writer = continuous.remove(name);
        if (writer != null) {
            writer.requestStop();
            stopping.add(writer);
            activity.setWriting(name, false);
        }
        return Optional.ofNullable(writer);
    }

    private void awaitStopped(ContinuousWriter writer) {
        writer.stop();
        stopping.remove(writer);
    }

    @Override
    public void beforeReset() {
        List<Writer> open;
        synchronized (this) {
            // All are asked first, so that the timeouts of their current writes overlap.
            List.copyOf(continuous.keySet()).forEach(this::requestStop);
            open = List.copyOf(writers.values());
            writers.clear();
        }
        stopping.forEach(this::awaitStopped);
        open.forEach(Writer::close);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        beforeReset();
    }
}
