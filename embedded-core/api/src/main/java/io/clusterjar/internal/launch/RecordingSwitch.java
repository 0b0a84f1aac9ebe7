package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.recording.NodeRecorder;
import io.clusterjar.engine.recording.Pauses;
import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.internal.timeline.EventKind;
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

    /** False while the recording runs only for a check of lost writes, which must not change the reports. */
    private volatile boolean visible;

    RecordingSwitch(Launcher launcher, @Nullable Boolean configured) {
        this.launcher = launcher;
        this.configured = configured;
        if (Boolean.TRUE.equals(configured)) {
            recording = create();
            visible = true;
        }
    }

    private RequestRecording create() {
        return new RequestRecording(launcher.runtime().time().nowNsSupplier(), launcher::isClosed, servers::contains);
    }

    /** Returns the recording, or null if the user has not turned it on. */
    public @Nullable RequestRecording recording() {
        return visible ? recording : null;
    }

    /** Starts recording on the running nodes, unless the builder has decided otherwise. */
    public void startByDefault() {
        if (configured == null) {
            start();
            visible = true;
        }
    }

    /** Returns the recording, and starts it if necessary. This does not affect {@link #recording()}. */
    public RequestRecording start() {
        return launcher.query(() -> {
            RequestRecording current = recording;
            if (current == null) {
                current = create();
                recording = current;
                launcher.nodes().stream()
                        .filter(node -> !node.isDown())
                        .sorted(Comparator.comparing(node -> !node.status().master()))
                        .forEach(this::attach);
                for (ManagedNode node : launcher.nodes()) {
                    if (node.isDown() && node.kind() == NodeDefinition.Kind.REDIS) {
                        joinOffline(node, current.node(node.name()));
                    }
                }
            }
            return current;
        });
    }

    private static void joinOffline(ManagedNode node, NodeRecorder recorder) {
        recorder.history().joinOffline();
        if (node.config().flag(ConfigKey.CLUSTER_ENABLED)) {
            recorder.clusterRole().identify(node.status().id());
        }
    }

    /** Attaches the recording to a node's current incarnation. Called at a safepoint. */
    void attach(ManagedNode node) {
        if (node.index() != ManagedNode.NO_INDEX) {
            servers.add(node.name());
        }
        RequestRecording current = recording;
        if (current != null && node.instance() instanceof RedisNode embedded) {
            embedded.record(current.node(node.name()));
            onClockChanged(node, 0);
            onEvent(node, node.state() == ManagedNode.State.PAUSED ? EventKind.PAUSED : EventKind.STARTED);
        }
    }

    /** Notes a lifecycle event. Any other than a pause ends a pause. */
    void onEvent(ManagedNode node, EventKind event) {
        RequestRecording current = recording;
        if (current != null) {
            current.node(node.name()).pauses().setSuspended(event == EventKind.PAUSED);
        }
    }

    /** Notes that a node's clock has a new rate or has jumped. */
    void onClockChanged(ManagedNode node, long forwardNs) {
        RequestRecording current = recording;
        if (current != null) {
            Pauses pauses = current.node(node.name()).pauses();
            pauses.setClockRate(node.clock().rate());
            pauses.onClockJump(forwardNs);
        }
    }

    void onPowerLoss(ManagedNode node) {
        RequestRecording current = recording;
        if (current != null) {
            current.node(node.name()).history().onPowerLoss();
        }
    }

    /** Returns the action that notes that a node's files have returned to their current content. */
    Runnable rememberFiles(ManagedNode node) {
        RequestRecording current = recording;
        return current == null ? () -> {} : current.node(node.name()).history().rememberFiles();
    }

    /** Discards the recorded requests. Called at a safepoint. */
    public void clear() {
        RequestRecording current = recording;
        if (current != null) {
            current.clear();
        }
    }
}
