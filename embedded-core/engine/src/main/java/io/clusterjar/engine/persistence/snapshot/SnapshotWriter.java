package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.config.SimulatedDisk;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.IncrementalSnapshot;
import io.clusterjar.engine.persistence.rdb.KeyspaceWriter;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.profile.RdbDialect;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a point-in-time snapshot while the node keeps serving, in place of Redis' forked child process. It writes one
 * chunk between event-loop iterations, and writes a key early if it is about to change. As in Redis, a node runs one
 * snapshot at a time. Used by the node's thread only.
 */
public final class SnapshotWriter {
    /** Byte budget per step. */
    private static final int STEP_BYTES = 64 * 1024;
    /** Time budget per step. A single large value may exceed it. */
    private static final long STEP_NS = 1_000_000;

    /** The purpose of a snapshot. */
    public enum Task {
        /** {@code BGSAVE} or a save point. */
        SAVE,
        /** A full resynchronisation of replicas. */
        FULL_SYNC,
        /** The base file of an AOF rewrite. */
        AOF_REWRITE,
        /** A file that the embedding application has requested. */
        BACKUP
    }

    /** Receives the outcome of a snapshot. */
    @FunctionalInterface
    public interface Callback {
        /**
         * Called when the snapshot is complete or has failed. For a small data set this happens within {@link #start}.
         */
        void onWritten(@Nullable UncheckedIOException failure);
    }

    /** A component that may be waiting to start a snapshot. */
    public interface IdleListener {
        void onSnapshotWriterIdle();
    }

    /** Reports whether a step has used its time budget. */
    private record StepTimer(NodeEnvironment env, long startNs) implements BooleanSupplier {
        @Override
        public boolean getAsBoolean() {
            return env.clock().monotonicNs() - startNs >= STEP_NS;
        }
    }

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ServerConfig config;
    private final List<IdleListener> idleCallbacks = new ArrayList<>();
    private @Nullable Task task;
    private @Nullable IncrementalSnapshot snapshot;
    private @Nullable Callback callback;
    private Timers.@Nullable Timer nextStep;
    /** True if a pause was requested. {@link #paused} is set once a step was skipped because of it. */
    private boolean pauseRequested;

    private boolean paused;

    public SnapshotWriter(NodeEnvironment env, Dataset dataset) {
        this.env = env;
        this.dataset = dataset;
        this.config = env.config();
    }

    /** Returns the current task, or null if the writer is idle. */
    public @Nullable Task task() {
        return task;
    }

    /** Returns true if the snapshot that was started with this callback is in progress. */
    public boolean isWritingFor(Callback onWritten) {
        return onWritten.equals(callback);
    }

    /** Registers a callback that runs from a timer whenever the writer becomes idle. */
    public void onIdle(IdleListener action) {
        idleCallbacks.add(action);
    }

    /**
     * Starts an RDB of the current data and functions.
     *
     * @param sink receives the RDB; its failures are passed to {@code onWritten}
     * @param onWritten called once, unless the snapshot is {@link #cancel cancelled}
     * @throws IllegalStateException if a snapshot is in progress
     */
    public void start(Task newTask, RdbInfo info, RdbSink sink, Callback onWritten) {
        start(newTask, info, config.profile().rdbDialect(), sink, onWritten);
    }

    /** Like {@link #start(Task, RdbInfo, RdbSink, Callback)}, in the given dialect. */
    public void start(Task newTask, RdbInfo info, RdbDialect dialect, RdbSink sink, Callback onWritten) {
        long startNs = begin(newTask, onWritten);
        try {
            snapshot = new IncrementalSnapshot(
                    dataset.databases(), dataset.libraries().sources(), info, config, env.memory(), sink, dialect);
        } catch (UncheckedIOException e) {
            end(e);
            return;
        }
        writeFirstStep(startNs);
    }

    /** Starts a snapshot of the current keys for a writer that has already written its header. */
    public void start(Task newTask, KeyspaceWriter writer, Callback onWritten) {
        long startNs = begin(newTask, onWritten);
        try {
            snapshot = new IncrementalSnapshot(dataset.databases(), writer);
        } catch (UncheckedIOException e) {
            end(e);
            return;
        }
        writeFirstStep(startNs);
    }

    /** Makes {@code newTask} the current task, and returns its start time. */
    private long begin(Task newTask, Callback onWritten) {
        if (task != null) {
            throw new IllegalStateException("a snapshot is already being written for " + task);
        }
        task = newTask;
        callback = onWritten;
        return env.clock().monotonicNs();
    }

    private void writeFirstStep(long startNs) {
        write();
        env.stats().recordFork(env.clock().monotonicNs() - startNs);
    }

    private void write() {
        IncrementalSnapshot current = snapshot;
        if (current == null) {
            return;
        }
        if (pauseRequested) {
            paused = true;
            return;
        }
        SimulatedDisk simulated = config.simulatedDisk();
        int pauseMs = simulated == null ? 0 : simulated.snapshotPauseMs();
        int stepBytes = pauseMs == 0 ? STEP_BYTES : 1;
        try {
            if (!current.write(stepBytes, new StepTimer(env, env.clock().monotonicNs()))) {
                nextStep = env.timers().after(pauseMs, this::write);
                return;
            }
        } catch (UncheckedIOException e) {
            end(e);
            return;
        }
        end(null);
    }

    /** Writes the rest of the current snapshot now, and notifies its listener. */
    public void finish() {
        IncrementalSnapshot current = snapshot;
        if (current == null) {
            return;
        }
        Timers.cancel(nextStep);
        try {
            boolean complete = false;
            while (!complete) {
                complete = current.write(STEP_BYTES, () -> false);
            }
        } catch (UncheckedIOException e) {
            end(e);
            return;
        }
        end(null);
    }

    private void end(@Nullable UncheckedIOException failure) {
        Callback ended = callback;
        reset();
        if (ended != null) {
            ended.onWritten(failure);
        }
    }

    private void reset() {
        task = null;
        snapshot = null;
        callback = null;
        nextStep = null;
        pauseRequested = false;
        paused = false;
        env.timers().after(0, new Runnable() {
            @Override
            public void run() {
                notifyIdle();
            }
        });
    }

    private void notifyIdle() {
        for (int i = 0; i < idleCallbacks.size() && task == null; i++) {
            idleCallbacks.get(i).onSnapshotWriterIdle();
        }
    }

    /**
     * Pauses writing, except for keys that are about to change. Returns an action that resumes this snapshot if it is
     * still in progress.
     */
    Runnable pause() {
        IncrementalSnapshot current = snapshot;
        if (current == null) {
            return () -> {};
        }
        pauseRequested = true;
        return () -> {
            if (snapshot != current) {
                return;
            }
            pauseRequested = false;
            if (paused) {
                paused = false;
                nextStep = env.timers().after(0, this::write);
            }
        };
    }

    /** Aborts the current snapshot, if any, without notifying its listener. */
    public void cancel() {
        Timers.cancel(nextStep);
        if (snapshot != null) {
            snapshot.cancel();
        }
        if (task != null) {
            reset();
        }
    }

    public long keysWritten() {
        return snapshot == null ? 0 : snapshot.keysWritten();
    }
}
