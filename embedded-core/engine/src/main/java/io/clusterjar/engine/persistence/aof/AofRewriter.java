package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile.State;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.recording.Position;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The steps of an AOF rewrite. It starts a new incremental file at the instant of the new base's snapshot. Once the
 * base is durable, the two replace all earlier files. Confined to the node's thread.
 */
final class AofRewriter {
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final SnapshotWriter snapshotWriter;
    private final AofFiles files;
    private final AofFormat format;
    private final AofWriter writer;
    private final AofSyncer syncer;
    private final AppendOnlyFile aof;

    private @Nullable AofBaseWriter base;

    /** The data in the base that is being written. */
    private Position basePosition = Position.EMPTY;

    /** The step of the running rewrite that waits for fsyncs, or null. */
    private @Nullable AofFileChange change;

    private long changeSinceMs;

    /** Continues a rewrite whose base was ready before its incremental file. */
    private @Nullable Runnable afterSwitch;

    private long lastSeconds = -1;
    private long count;

    AofRewriter(
            NodeEnvironment env,
            Dataset dataset,
            SnapshotWriter snapshotWriter,
            AofFiles files,
            AofFormat format,
            AofWriter writer,
            AppendOnlyFile aof) {
        this.env = env;
        this.dataset = dataset;
        this.snapshotWriter = snapshotWriter;
        this.files = files;
        this.format = format;
        this.writer = writer;
        this.aof = aof;
        syncer = writer.syncer();
    }

    /** Starts a rewrite in the background. Returns false if it cannot be started. */
    boolean start() {
        State state = aof.state();
        if (state == State.ON && switchesInBackground()) {
            writer.hold();
            switchFile(startBase());
            return true;
        } else if (state == State.ON && !writer.finish()) {
            aof.onRewriteFailed(Disk.failure("cannot fsync the previous AOF file"));
            return false;
        }
        try {
            if (state == State.OFF) {
                files.readManifest(); // the manifest is unread, or may have changed since it was read
            } else if (state == State.WAIT_REWRITE) {
                openUnlistedIncrement();
            } else {
                aof.onIncrementClosed(writer.open(files.createIncrement(writer.firstBytes())));
            }
        } catch (CorruptAofException | UncheckedIOException e) {
            aof.onRewriteFailed(e);
            return false;
        }
        var _ = startBase();
        return true;
    }

    private void openUnlistedIncrement() {
        writer.close();
        writer.open(files.createUnlistedIncrement(writer.firstBytes()));
    }

    /** Writes and installs the first base on the node's thread. */
    void writeFirstBase() {
        AofBaseWriter first = new AofBaseWriter(env, dataset, snapshotWriter, files);
        try {
            openUnlistedIncrement();
            basePosition = dataset.history().position();
            first.writeBlocking();
        } catch (UncheckedIOException e) {
            aof.onRewriteFailed(e);
            return;
        }
        onBaseWritten(first, null, false);
    }

    /** Completes a running rewrite on the node's thread. */
    void finishNow() {
        finishChange();
        AofBaseWriter running = base;
        if (running != null) {
            Throwable failure = running.finish();
            finishChange();
            if (base == running) {
                onBaseWritten(running, failure, false);
            }
        }
    }

    boolean switchesInBackground() {
        return aof.policy().avoidsBlocking() && writer.canSwitchInBackground();
    }

    private AofBaseWriter startBase() {
        count++;
        env.log().progress("Background append only file rewriting started");
        basePosition = dataset.history().position();
        AofBaseWriter newBase = new AofBaseWriter(env, dataset, snapshotWriter, files);
        base = newBase;
        newBase.write(aof.policy().onStarted(), failure -> {
            Runnable next = () -> {
                if (base == newBase) {
                    onBaseWritten(newBase, failure, true);
                }
            };
            if (writer.isHeld() && base == newBase) {
                afterSwitch = next;
            } else {
                next.run();
            }
        });
        return newBase;
    }

    /** Fsyncs the open file and lists the next one, while the writes since the snapshot wait in the buffer. */
    private void switchFile(AofBaseWriter started) {
        Disk.Appender open = Objects.requireNonNull(writer.file());
        AofFileChange steps = beginChange()
                .step(
                        () -> {
                            if (!syncer.syncBeforeSwitch(open)) {
                                throw Disk.failure("cannot fsync the previous AOF file");
                            }
                        },
                        next -> syncer.syncInBackground(open, next));
        files.createIncrement(steps, format.firstBytes(true), failure -> {
            change = null;
            Runnable next = afterSwitch;
            afterSwitch = null;
            aof.onIncrementClosed(writer.release(failure == null ? files.openNewest() : null));
            if (failure != null) {
                onBaseWritten(started, failure, false);
            } else if (next != null) {
                next.run();
            }
        });
    }

    private AofFileChange beginChange() {
        change = files.newChange();
        changeSinceMs = env.monotonicMs();
        return change;
    }

    /** Lets the writer continue now, for a caller that cannot wait. */
    void finishSwitch() {
        if (change != null && writer.isHeld()) {
            change.finishNow();
        }
    }

    void finishChange() {
        while (change != null) {
            change.finishNow();
        }
    }

    private void onBaseWritten(AofBaseWriter written, @Nullable Throwable failure, boolean mayWait) {
        lastSeconds = written.elapsedSeconds();
        if (failure != null) {
            onBaseFailed(written, failure);
            return;
        }
        long lengthBytes = written.close();
        boolean unlisted = aof.state() == State.WAIT_REWRITE;
        if (mayWait && switchesInBackground()) {
            files.installBase(beginChange(), written.isRdb(), unlisted, notInstalled -> {
                change = null;
                if (notInstalled != null) {
                    onBaseFailed(written, notInstalled);
                    return;
                }
                onBaseInstalled(lengthBytes);
                files.removeHistory(beginChange(), notRemoved -> {
                    change = null;
                    onRewriteSucceeded(written, notRemoved);
                });
            });
            return;
        }
        try {
            files.installBase(written.isRdb(), unlisted, aof.state() == State.OFF ? 0 : 1);
        } catch (UncheckedIOException e) {
            onBaseFailed(written, e);
            return;
        }
        onBaseInstalled(lengthBytes);
        UncheckedIOException notRemoved = null;
        try {
            files.removeHistory();
        } catch (UncheckedIOException e) {
            notRemoved = e;
        }
        onRewriteSucceeded(written, notRemoved);
    }

    private void onBaseFailed(AofBaseWriter written, Throwable failure) {
        written.discard();
        try {
            files.removeUnlistedBase();
        } catch (UncheckedIOException e) {
            env.log().warning("Cannot look for an unused base file: " + e.getMessage());
        }
        base = null;
        aof.onRewriteFailed(failure);
    }

    void cancel() {
        finishChange();
        AofBaseWriter cancelled = base;
        base = null;
        if (cancelled != null) {
            lastSeconds = cancelled.elapsedSeconds();
            cancelled.discard();
            writer.onRewriteEnded(false);
        }
    }

    private void onBaseInstalled(long lengthBytes) {
        dataset.history().onAofRewritten(basePosition, aof.state() == State.ON);
        writer.onRewriteEnded(true);
        aof.onBaseInstalled(lengthBytes);
    }

    private void onRewriteSucceeded(AofBaseWriter written, @Nullable Throwable notRemoved) {
        base = null;
        written.releaseSpace();
        if (notRemoved != null) {
            env.log().warning("Cannot remove the old AOF files after the rewrite: " + notRemoved.getMessage());
        }
        env.log().progress("Background AOF rewrite terminated with success");
        env.log().progress("Background AOF rewrite finished successfully");
        aof.onRewriteSucceeded();
    }

    boolean isRunning() {
        return base != null;
    }

    /** Returns the time for which the current step has waited for fsyncs, or 0. */
    long pendingSyncMs() {
        return change == null ? 0 : env.monotonicMs() - changeSinceMs;
    }

    /** Returns the duration of the running rewrite, or -1. */
    long currentSeconds() {
        return base == null ? -1 : base.elapsedSeconds();
    }

    /** Returns the duration of the last rewrite, or -1. */
    long lastSeconds() {
        return lastSeconds;
    }

    long count() {
        return count;
    }

    void resetStatistics() {
        lastSeconds = -1;
        count = 0;
    }
}
