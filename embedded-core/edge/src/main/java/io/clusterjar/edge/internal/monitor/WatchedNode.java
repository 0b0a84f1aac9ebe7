package io.clusterjar.edge.internal.monitor;

import io.clusterjar.NodeState;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.internal.deployment.DiskSpace;
import io.clusterjar.internal.deployment.OperationalState;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.runtime.ClusterTime;
import io.clusterjar.runtime.os.FileDisk;
import io.clusterjar.runtime.tls.LoadedCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The latest sample of one node. {@link #sample} runs on an event loop and does no I/O. {@link #syncFiles} runs on one
 * other thread at a time. Any thread can read {@link #latest}.
 */
final class WatchedNode {
    /** The minimum time between two writes of the {@link SyncRecord} while the link is up. It spares flash storage. */
    private static final long SAVE_INTERVAL_MS = 60_000;

    /** The difference up to which two computed times of the last synchronisation count as the same. */
    private static final long TOLERANCE_MS = 50;

    private final Server server;
    private final Monitor monitor;
    private final ClusterTime time;
    private final NodeEvents events;
    private final @Nullable String directory;
    private final @Nullable ResyncBackupReasons resyncBackups;

    private volatile @Nullable NodeSample latest;
    private volatile @Nullable DiskSpace diskSpace;
    private volatile @Nullable SyncRecord lastSync;
    private volatile List<Problem> certificateProblems = List.of();

    // Guarded by this.
    private @Nullable String stopCause;
    /** The monotonic time of {@link #lastSync}. It keeps the age growing while the system clock is behind. */
    private long lastSyncMonotonicMs;

    // Owned by the caller of syncFiles.
    private @Nullable SyncRecord saved;

    /** Reads the node's files. Call {@link #sample} next. */
    WatchedNode(Server server, Monitor monitor) {
        this.server = server;
        this.monitor = monitor;
        time = server.deployment().launcher().runtime().time();
        events = new NodeEvents(monitor, server.name());
        OperationalState initial = OperationalState.of(server);
        directory = initial.directory();
        diskSpace = initial.diskSpace();
        lastSyncMonotonicMs = monotonicMs();
        resyncBackups = directory == null || initial.clustered()
                ? null
                : new ResyncBackupReasons(monitor, server.name(), Path.of(directory));
        if (directory != null && !initial.clustered()) {
            try {
                saved = SyncRecord.read(Path.of(directory));
            } catch (IOException e) {
                monitor.warn(EdgeEvent.Type.DISK_FAILED, name(), "cannot read the time of the last sync: " + e);
            }
            lastSync = saved;
        }
    }

    String name() {
        return server.name();
    }

    boolean hasFiles() {
        return directory != null;
    }

    NodeSample latest() {
        return Objects.requireNonNull(latest, "not sampled yet");
    }

    /** Returns the problems of the certificates that the node used at its latest sample. */
    List<Problem> certificateProblems() {
        return certificateProblems;
    }

    /** Returns the latest state, with the current age of its replicated data. */
    OperationalState state() {
        return latest().stateAt(monotonicMs());
    }

    private long monotonicMs() {
        return time.nowNs() / 1_000_000;
    }

    /** Takes a sample if the node is down, so that a quick restart cannot hide the stop. Needs no safepoint. */
    synchronized void sampleIfDown(@Nullable Throwable failure) {
        if (server.state() == NodeState.DOWN) {
            if (failure != null) {
                stopCause = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
            }
            sample();
        }
    }

    /** Takes a sample and publishes the changes. Call it at a safepoint. */
    synchronized void sample() {
        OperationalState state = OperationalState.ofEmbedded(server);
        if (state.isRunning() && !state.loading()) {
            stopCause = null;
        }
        if (state.isRunning()) {
            checkCertificates();
        }
        NodeSample previous = latest;
        DiskSpace space = diskSpace;
        NodeSample sample = new NodeSample(
                name(),
                server.address(),
                monotonicMs(),
                state.with(state.clustered() ? state.dataAgeMs() : trackDataAge(state), space),
                stopCause,
                NodeSample.isLow(space, previous != null && previous.diskLow()));
        latest = sample; // first, so that a listener sees the health that belongs to its event
        events.update(sample);
    }

    /** Uses the system clock, as TLS does. A node in virtual time has no certificates. */
    private void checkCertificates() {
        LoadedCertificates loaded = server.managedNode().host().certificates();
        monitor.setCertificates(name(), loaded);
        certificateProblems = loaded == null
                ? List.of()
                : CertificateProblems.ofNode(loaded, server.deployment().usesTls(), Instant.now());
    }

    /** Returns the age of the replicated data, which the node itself forgets when it restarts. */
    private OptionalLong trackDataAge(OperationalState state) {
        boolean hasKeys = state.status().keys() > 0;
        if (state.dataAgeMs().isPresent()) {
            long ageMs = state.dataAgeMs().getAsLong();
            lastSync = new SyncRecord(time.nowMs() - ageMs, hasKeys);
            lastSyncMonotonicMs = monotonicMs() - ageMs;
            return state.dataAgeMs();
        }
        SyncRecord known = lastSync;
        if (known == null || !state.isRunning() || state.loading()) {
            return OptionalLong.empty();
        }
        if (state.isMaster() || (known.hadKeys() && !hasKeys)) {
            lastSync = null;
            return OptionalLong.empty();
        }
        return OptionalLong.of(Math.max(time.nowMs() - known.timeMs(), monotonicMs() - lastSyncMonotonicMs));
    }

    /**
     * Reads the disk space and the names of the backups, and saves the time of the last synchronisation.
     *
     * @param closing true to save that time even if it was saved recently
     */
    void syncFiles(boolean closing) {
        if (directory == null) {
            return;
        }
        diskSpace = DiskSpace.of(directory);
        checkDirectory(Path.of(directory));
        if (resyncBackups != null) {
            resyncBackups.refresh();
        }
        SyncRecord current = lastSync;
        if (!needsSave(current, closing || !latest().state().isLinkUp() ? TOLERANCE_MS : SAVE_INTERVAL_MS)) {
            return;
        }
        try {
            if (current == null) {
                SyncRecord.delete(Path.of(directory));
            } else {
                current.write(Path.of(directory));
            }
            saved = current;
            monitor.clearCondition(conditionKey());
        } catch (IOException e) {
            monitor.setCondition(
                    conditionKey(),
                    Impact.DEGRADED,
                    ReasonCode.DISK_FAILING.because(name() + ": cannot save the time of the last sync: " + e));
        }
    }

    /** A node can write to deleted files, and fsync them, without an error. */
    private void checkDirectory(Path path) {
        String key = name() + " directory";
        if (Files.notExists(path.resolve(FileDisk.LOCK_NAME))) {
            monitor.setCondition(
                    key,
                    Impact.NOT_READY,
                    ReasonCode.RESTART_NEEDED.because(name() + ": the directory " + path
                            + " was deleted or emptied, so writes are no longer stored."
                            + " Take a backup if this is the only copy, and restart"));
        } else {
            monitor.clearCondition(key);
        }
    }

    private String conditionKey() {
        return name() + " " + SyncRecord.FILE;
    }

    private boolean needsSave(@Nullable SyncRecord current, long minDifferenceMs) {
        SyncRecord old = saved;
        if (current == null || old == null) {
            return current != null || old != null;
        }
        return current.hadKeys() != old.hadKeys() || Math.abs(current.timeMs() - old.timeMs()) > minDifferenceMs;
    }
}
