package io.clusterjar.engine.saving;

import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Engine;
import io.clusterjar.persistence.DataWriter;
import io.clusterjar.persistence.GradualSnapshot;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.RdbSink;
import io.clusterjar.time.Timers;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Does what Redis forks a child process for: writes all data as they are at one moment, while the node goes on. There is
 * no process and no copy: between the turns of the node a piece is written, and whatever is about to change is written
 * before. A node has one at a time, as in Redis. The node's own thread only.
 */
public final class Child {
    /** What is written between two turns at most. */
    private static final int PIECE_BYTES = 64 * 1024;
    /** How long that takes at most, but for a single value that takes longer. */
    private static final long PIECE_NS = 1_000_000;

    /** What it is for. */
    public enum Task {
        /** {@code BGSAVE}, and save points. */
        SAVE,
        /** A snapshot for replicas. */
        SYNCHRONISATION,
        /** The base of an append-only log. */
        LOG
    }

    /** Hears the end. */
    @FunctionalInterface
    public interface Listener {
        /** All is in the sink, or {@code failure} has kept it from there. Called within {@link #begin} for few data. */
        void written(@Nullable UncheckedIOException failure);
    }

    private final Engine engine;
    private final ServerConfig config;
    private final List<Runnable> whenFree = new ArrayList<>();
    private @Nullable Task task;
    private @Nullable GradualSnapshot snapshot;
    private @Nullable Listener listener;
    private Timers.@Nullable Timer next;
    /** Whether it was told to rest, and whether it does. */
    private boolean resting;

    private boolean stopped;

    /** A child of the node of {@code engine}, with nothing to do. */
    public Child(Engine engine, ServerConfig config) {
        this.engine = engine;
        this.config = config;
    }

    /** What it is busy with, or null. */
    public @Nullable Task task() {
        return task;
    }

    /** Calls {@code waiting}, in a turn of its own, each time when the child has nothing to do any more. */
    public void whenFree(Runnable waiting) {
        whenFree.add(waiting);
    }

    /**
     * Begins to write all data as they are now, functions included.
     *
     * @param info what the RDB is to say of itself
     * @param sink where it goes; what this throws is told to {@code whenWritten}
     * @param whenWritten is called once, unless it is {@link #cancel cancelled}
     * @throws IllegalStateException when the child is busy
     */
    public void begin(Task newTask, RdbInfo info, RdbSink sink, Listener whenWritten) {
        begin(newTask, info, false, sink, whenWritten);
    }

    /** As {@link #begin(Task, RdbInfo, RdbSink, Listener)}, if {@code for70} so that Redis 7.0 can read it. */
    public void begin(Task newTask, RdbInfo info, boolean for70, RdbSink sink, Listener whenWritten) {
        begin(
                newTask,
                () -> new GradualSnapshot(
                        engine.databases(), engine.libraries().sources(), info, config, engine.memory(), sink, for70),
                whenWritten);
    }

    /** Begins to write all keys as they are now through {@code writer}, which has written what comes before them. */
    public void begin(Task newTask, DataWriter writer, Listener whenWritten) {
        begin(newTask, () -> new GradualSnapshot(engine.databases(), writer), whenWritten);
    }

    private void begin(Task newTask, Supplier<GradualSnapshot> beginning, Listener whenWritten) {
        if (task != null) {
            throw new IllegalStateException("a snapshot is already being written for " + task);
        }
        long beganNs = engine.clock().monotonicNs();
        task = newTask;
        listener = whenWritten;
        try {
            snapshot = beginning.get();
        } catch (UncheckedIOException e) {
            end(e);
            return;
        }
        write();
        engine.stats().forked(engine.clock().monotonicNs() - beganNs);
    }

    private void write() {
        GradualSnapshot writing = snapshot;
        if (writing == null) {
            return;
        }
        if (resting) {
            stopped = true;
            return;
        }
        long beganNs = engine.clock().monotonicNs();
        try {
            if (!writing.write(PIECE_BYTES, () -> engine.clock().monotonicNs() - beganNs >= PIECE_NS)) {
                next = engine.timers().after(0, this::write);
                return;
            }
        } catch (UncheckedIOException e) {
            end(e);
            return;
        }
        end(null);
    }

    private void end(@Nullable UncheckedIOException failure) {
        Listener ended = listener;
        free();
        if (ended != null) {
            ended.written(failure);
        }
    }

    private void free() {
        task = null;
        snapshot = null;
        listener = null;
        next = null;
        resting = false;
        stopped = false;
        engine.timers().after(0, this::tellFree);
    }

    private void tellFree() {
        for (int i = 0; i < whenFree.size() && task == null; i++) {
            whenFree.get(i).run();
        }
    }

    /**
     * Writes no more by itself, but for what is about to change, until the action that is returned is run; that has no effect
     * when the child does something else by then.
     */
    Runnable rest() {
        GradualSnapshot writing = snapshot;
        if (writing == null) {
            return () -> {};
        }
        resting = true;
        return () -> {
            if (snapshot != writing) {
                return;
            }
            resting = false;
            if (stopped) {
                stopped = false;
                next = engine.timers().after(0, this::write);
            }
        };
    }

    /** Gives up what it does; nobody hears of it. Without effect when it has nothing to do. */
    public void cancel() {
        if (next != null) {
            next.cancel();
        }
        if (snapshot != null) {
            snapshot.cancel();
        }
        if (task != null) {
            free();
        }
    }

    /** How many keys it has to write; 0 when it has nothing to do. */
    public long keys() {
        return snapshot == null ? 0 : snapshot.keys();
    }

    /** How many of them it has written. */
    public long keysWritten() {
        return snapshot == null ? 0 : snapshot.keysWritten();
    }
}
