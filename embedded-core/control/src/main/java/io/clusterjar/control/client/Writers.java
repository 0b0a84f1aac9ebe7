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

/** The built-in writers of a session. Thread-safe. */
public final class Writers implements SessionState {
    /** The number of clients that can write continuously at the same time. */
    static final int MAX_CONTINUOUS = 8;

    /** The number of writes per writer in one {@link #advance}. */
    static final int MAX_WRITES_PER_ADVANCE = 300;

    /** The real time after which {@link #advance} no longer waits for the writers. */
    private static final Duration MAX_ADVANCE_DELAY = Duration.ofSeconds(10);

    private final Session session;
    private final Recording recording;
    private final WriterActivity activity;
    private final Map<String, Writer> writers = new LinkedHashMap<>();
    private final Map<String, ContinuousWriter> continuous = Collections.synchronizedMap(new LinkedHashMap<>());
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

    /** Advances the clock, and stops on the way whenever a continuous writer is due. */
    public void advance(Duration duration) {
        ClusterClock clock = session.deployment().clock();
        List<ContinuousWriter> running = running();
        if (running.isEmpty()) {
            clock.advance(duration);
            return;
        }
        Duration shortest =
                Collections.min(running.stream().map(ContinuousWriter::interval).toList());
        Duration step = Collections.max(List.of(shortest, duration.dividedBy(MAX_WRITES_PER_ADVANCE)));
        Instant end = clock.now().plus(duration);
        long startNs = System.nanoTime();
        for (Duration left = duration; left.compareTo(Duration.ZERO) > 0; left = Duration.between(clock.now(), end)) {
            boolean late = System.nanoTime() - startNs > MAX_ADVANCE_DELAY.toNanos();
            // Unlike advance, advanceUntil adds no timeline event for each step.
            clock.advanceUntil(() -> false, late ? left : Collections.min(List.of(step, left)));
            running.forEach(ContinuousWriter::writeIfDue);
        }
        session.deployment().timeline().note("clock advanced by " + Durations.cli(duration));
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
        return writers.computeIfAbsent(view.name(), name -> new Writer(view));
    }

    /** Starts continuous writing, or changes its target and interval. */
    synchronized void start(ClientView view, WriteTarget target, Duration interval) {
        stop(view);
        if (continuous.size() >= MAX_CONTINUOUS) {
            throw ApiException.tooMany("At most " + MAX_CONTINUOUS + " clients can write continuously; stop one first");
        }
        ContinuousWriter writer = new ContinuousWriter(
                view.name(), writer(view), target, interval, session.deployment(), this::recordContinuous);
        continuous.put(view.name(), writer);
        writer.start();
        activity.setWriting(view.name(), true);
    }

    synchronized void stop(ClientView view) {
        ContinuousWriter writer = continuous.remove(view.name());
        if (writer != null) {
            writer.stop();
            activity.setWriting(view.name(), false);
        }
    }

    @Override
    public synchronized void beforeReset() {
        var active = running();
        active.forEach(ContinuousWriter::requestStop); // so that the timeouts of their current writes overlap
        active.forEach(ContinuousWriter::stop);
        continuous.clear();
        writers.values().forEach(Writer::close);
        writers.clear();
    }

    @Override
    public synchronized void close() {
        closed = true;
        beforeReset();
    }
}
