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
 * Writes a point-in-time snapshot while the node keeps serving, in place of Redis' forked child process. It writes one
 * chunk between event-loop iterations, and writes a key early if it is about to change. As in Redis, a node runs one
 * snapshot at a time. Used by the node's thread only.
 */
public final class Child {
    /** Byte budget per step. */
    private static final int PIECE_BYTES = 64 * 1024;
    /** Time budget per step. A single large value may exceed it. */
    private static final long PIECE_NS = 1_000_000;

    /** The purpose of a snapshot. */
    public enum Task {
        /** {@code BGSAVE} or a save point. */
        SAVE,
        /** A full resynchronisation of replicas. */
        SYNCHRONISATION,
        /** The base file of an AOF rewrite. */
        LOG
    }

    /** Receives the outcome of a snapshot. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called when the snapshot is complete or has failed. For a small data set this happens within {@link #begin}.
         */
        void written(@Nullable UncheckedIOException failure);
    }

    private final Engine engine;
    private final ServerConfig config;
    private final List<Runnable> whenFree = new ArrayList<>();
    private @Nullable Task task;
    private @Nullable GradualSnapshot snapshot;
    private @Nullable Listener listener;
    private Timers.@Nullable Timer next;
    /** True if a pause was requested. {@link #stopped} is set once a step was skipped because of it. */
    private boolean resting;

    private boolean stopped;

    public Child(Engine engine, ServerConfig config) {
        this.engine = engine;
        this.config = config;
    }

    /** Returns the current task, or null if the writer is idle. */
    public @Nullable Task task() {
        return task;
    }

    /** Registers a callback that runs from a timer whenever the writer becomes idle. */
    public void whenFree(Runnable waiting) {
        whenFree.add(waiting);
    }

    /**
     * Starts an RDB of the current data and functions.
     *
     * @param sink receives the RDB; its failures are passed to {@code onWritten}
     * @param whenWritten called once, unless the snapshot is {@link #cancel cancelled}
     * @throws IllegalStateException if a snapshot is in progress
     */
    public void begin(Task newTask, RdbInfo info, RdbSink sink, Listener whenWritten) {
        begin(newTask, info, false, sink, whenWritten);
    }

    /** Like {@link #begin(Task, RdbInfo, RdbSink, Listener)}, optionally in the format of Redis 7.0. */
    public void begin(Task newTask, RdbInfo info, boolean for70, RdbSink sink, Listener whenWritten) {
        begin(
                newTask,
                () -> new GradualSnapshot(
                        engine.databases(), engine.libraries().sources(), info, config, engine.memory(), sink, for70),
                whenWritten);
    }

    /** Starts a snapshot of the current keys for a writer that has already written its header. */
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
     * Pauses writing, except for keys that are about to change. Returns an action that resumes this snapshot if it is
     * still in progress.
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

    /** Aborts the current snapshot, if any, without notifying its listener. */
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

    /** Returns the number of keys in the current snapshot, or 0 if the writer is idle. */
    public long keys() {
        return snapshot == null ? 0 : snapshot.keys();
    }

    public long keysWritten() {
        return snapshot == null ? 0 : snapshot.keysWritten();
    }
}
