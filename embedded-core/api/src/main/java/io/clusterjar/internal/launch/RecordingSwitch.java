package io.clusterjar.internal.launch;

import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.recording.RequestRecording;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Turns on a deployment's {@link RequestRecording}, and attaches it to every incarnation of its nodes. */
public final class RecordingSwitch {
    private final Launcher launcher;
    /** The builder's setting, or null if it has none. */
    private final @Nullable Boolean configured;
    /** The names of all nodes and sentinels. Never iterated. */
    private final Set<String> servers = ConcurrentHashMap.newKeySet();

    private volatile @Nullable RequestRecording recording;

    RecordingSwitch(Launcher launcher, @Nullable Boolean configured) {
        this.launcher = launcher;
        this.configured = configured;
        if (Boolean.TRUE.equals(configured)) {
            recording = create();
        }
    }

    private RequestRecording create() {
        return new RequestRecording(launcher.runtime().time()::nowNs, launcher::isClosed, servers::contains);
    }

    /** Returns the recording, or null if requests are not recorded. */
    public @Nullable RequestRecording recording() {
        return recording;
    }

    /** Starts recording on the running nodes, unless the builder has decided otherwise. */
    public void startByDefault() {
        launcher.atSafepoint(() -> {
            if (configured == null && recording == null) {
                recording = create();
                launcher.nodes().stream()
                        .filter(node -> !node.isDown())
                        .sorted(Comparator.comparing(node -> !node.status().master()))
                        .forEach(this::attach);
            }
        });
    }

    /** Attaches the recording to a node's current incarnation. Called at a safepoint. */
    void attach(ManagedNode node) {
        if (node.index() != ManagedNode.NO_INDEX) {
            servers.add(node.name());
        }
        RequestRecording current = recording;
        if (current != null && node.instance() instanceof RedisNode embedded) {
            embedded.record(current.node(node.name()));
        }
    }

    void onPowerLoss(ManagedNode node) {
        RequestRecording current = recording;
        if (current != null) {
            current.node(node.name()).history().onPowerLoss();
        }
    }

    /** Discards the recorded requests. Called at a safepoint. */
    public void clear() {
        RequestRecording current = recording;
        if (current != null) {
            current.clear();
        }
    }
}
