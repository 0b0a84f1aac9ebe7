package io.clusterjar.engine.saving;

import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.RdbSink;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file sink for a {@link Child} that syncs periodically, as with {@code rdb-save-incremental-fsync}. This avoids a
 * large backlog of dirty pages, which would stall the node's other writes. The snapshot pauses during each fsync.
 */
public final class SteadyFile implements RdbSink {
    /** Redis uses 4 MB, but its fsync blocks only the child process. */
    private static final int SYNC_BYTES = 16 * 1024 * 1024;

    private final Child child;
    private final Disk.Appender file;
    private final boolean steadily;
    private long unsyncedBytes;
    private boolean syncing;
    private @Nullable Throwable failure;
    /** Runs when the current fsync completes. */
    private Runnable next = () -> {};

    /** Creates a sink. Without {@code incrementalFsync}, the file is synced only by {@link #syncLater}. */
    public SteadyFile(Child child, Disk.Appender file, boolean steadily) {
        this.child = child;
        this.file = file;
        this.steadily = steadily;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        Throwable thrown = failure;
        if (thrown != null) {
            throw thrown instanceof UncheckedIOException known ? known : new IllegalStateException(thrown);
        }
        file.write(bytes, offset, length);
        unsyncedBytes += length;
        if (steadily && !syncing && unsyncedBytes >= SYNC_BYTES) {
            unsyncedBytes = 0;
            syncing = true;
            Runnable goOn = child.rest();
            file.syncLater(thrownThere -> {
                syncing = false;
                failure = thrownThere;
                goOn.run();
                next.run();
            });
        }
    }

    /** Syncs the completed file. {@code onDone} receives null or the failure, including that of an earlier fsync. */
    public void syncLater(Consumer<@Nullable Throwable> whenDone) {
        if (syncing) { // wait for its result, because the operating system reports a failure only once
            next = () -> syncLater(whenDone);
        } else if (failure != null) {
            whenDone.accept(failure);
        } else {
            file.syncLater(whenDone);
        }
    }
}
