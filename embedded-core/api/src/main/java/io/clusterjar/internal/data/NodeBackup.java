package io.clusterjar.internal.data;

import io.clusterjar.ClusterjarException;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.NodeSnapshot;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.runtime.os.ConfigFiles;
import io.clusterjar.runtime.os.FileAccess;
import io.clusterjar.runtime.os.FileDisk;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the data of one running node to an RDB file. The node writes a snapshot between its requests, as for {@code
 * BGSAVE}. The calling thread syncs, verifies and renames the file.
 */
public final class NodeBackup {
    /** The interval at which the calling thread checks the node and syncs the part written so far. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    /** The longest time in which the node writes no key, for this snapshot or for one that precedes it. */
    private static final Duration MAX_STALL = Duration.ofSeconds(60);

    private final Deployment deployment;
    private final ManagedNode node;
    private final Path dataDirectory;
    private final Path file;
    private volatile boolean ended;
    private volatile @Nullable UncheckedIOException failure;
    private boolean started;
    private long keys;

    private NodeBackup(Server server, Path dataDirectory, Path file) {
        this.dataDirectory = dataDirectory;
        this.deployment = server.deployment();
        this.node = server.managedNode();
        this.file = file;
    }

    /**
     * Replaces {@code file} atomically, and returns the number of keys.
     *
     * @throws ClusterjarException if the node has no complete data, stops or stalls, or the thread is interrupted
     * @throws UncheckedIOException if the file cannot be written
     */
    public static long write(Server server, Path dataDirectory, Path file) {
        NodeBackup backup = new NodeBackup(server, dataDirectory, file.toAbsolutePath());
        try {
            RdbFiles.replace(backup.file, FileAccess.OWNER_ONLY, backup::writeAndVerify);
            return backup.keys;
        } catch (IOException e) {
            throw new UncheckedIOException(backup.message(ConfigFiles.reason(e)), e);
        } catch (UncheckedIOException e) {
            throw new UncheckedIOException(backup.message(String.valueOf(e.getMessage())), e.getCause());
        } catch (CorruptRdbException e) {
            throw new ClusterjarException(backup.message("the file failed verification: " + e.getMessage()), e);
        }
    }

    private String message(String reason) {
        return "Cannot back up " + node.name() + " to " + file + ": " + reason;
    }

    private void writeAndVerify(FileOutputStream out, Path temporary) throws IOException {
        RedisNode source = deployment.query(() -> {
            requireData();
            return node.redisNode();
        });
        Path ofNode = dataDirectory.resolve(node.name()); // it can be a link to another volume
        RdbSink sink = RdbFiles.backupSinkOf(
                out,
                temporary,
                List.of(FileDisk.volumeOf(ofNode).totalBytes()),
                () -> List.of(FileDisk.volumeOf(ofNode).knownFreeBytes()));
        NodeSnapshot snapshot = source.data().newSnapshot(sink, thrown -> {
            failure = thrown;
            ended = true;
        });
        ServerConfig config =
                deployment.query(() -> source.data().env().config().copy());
        try {
            run(source, snapshot, out);
        } finally {
            if (!ended) {
                deployment.launcher().ifOpen(() -> {
                    if (isUp(source)) {
                        snapshot.cancel();
                    }
                });
            }
        }
        UncheckedIOException thrown = failure;
        if (thrown != null) {
            throw thrown;
        }
        out.getFD().sync();
        keys = RdbFiles.verify(temporary, config, () -> {
            if (Thread.currentThread().isInterrupted()) {
                throw new ClusterjarException(message("the thread was interrupted"));
            }
        });
    }

    private void run(RedisNode source, NodeSnapshot snapshot, FileOutputStream out) throws IOException {
        long lastKeys = -1;
        Duration stalled = Duration.ZERO;
        while (!ended) {
            deployment.checkOpen();
            long written = deployment.callAtSafepoint(() -> startOrCheck(source, snapshot));
            stalled = written == lastKeys ? stalled.plus(POLL_INTERVAL) : Duration.ZERO;
            lastKeys = written;
            if (stalled.compareTo(MAX_STALL) >= 0) {
                throw new ClusterjarException(message(
                        "the node made no progress for " + MAX_STALL.toSeconds() + "s; it may be running a script"));
            }
            InternalCalls.call(() -> deployment.launcher().runtime().poll(() -> ended, POLL_INTERVAL, Duration.ZERO));
            out.getFD().sync(); // a backlog of dirty pages would delay the fsync of the AOF
        }
    }

    /** Returns the number of keys written so far. Runs at a safepoint. */
    private long startOrCheck(RedisNode source, NodeSnapshot snapshot) {
        if (ended) {
            return 0;
        }
        if (!isUp(source) || (started && !snapshot.isRunning())) {
            throw new ClusterjarException(message("the node stopped during the backup"));
        }
        if (!started) {
            requireData();
            if (!snapshot.refusal().isEmpty()) {
                throw new ClusterjarException(message(snapshot.refusal()));
            }
            started = snapshot.tryStart();
        }
        return snapshot.keysWritten();
    }

    /** Returns false if the node has stopped, even if it has restarted since. */
    private boolean isUp(RedisNode source) {
        return node.state() != ManagedNode.State.DOWN && node.redisNode().equals(source);
    }

    private void requireData() {
        if (node.state() == ManagedNode.State.DOWN) {
            throw new ClusterjarException(message("the node is down"));
        }
        NodeStatus status = node.status();
        if (node.isLoading() || node.redisNode().data().isLoading()) {
            throw new ClusterjarException(message("the node is loading its data. Retry when it has finished"));
        } else if (DataExport.isEmptyAndUnlinked(status)) {
            throw new ClusterjarException(message("the replica has no keys and is not in sync with its master"));
        }
    }
}
