package io.clusterjar.internal.launch;

import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.disk.FaultyDisk;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The process operations of an embedded node: exiting, sleeping and waiting for its disk. */
final class NodeProcess implements ProcessControl, FaultyDisk.Owner {
    private final Launcher launcher;
    private final ManagedNode managedNode;
    private final NodeHost host;

    NodeProcess(Launcher launcher, ManagedNode managedNode, NodeHost host) {
        this.launcher = launcher;
        this.managedNode = managedNode;
        this.host = host;
    }

    /** Crashes the node after its current iteration. */
    @Override
    public void crash() {
        host.runSoon(() -> launcher.lifecycle().crash(managedNode));
    }

    @Override
    public void exit() {
        host.runSoon(() -> launcher.lifecycle().exit(managedNode));
    }

    @Override
    public void sleep(long durationMs) {
        if (!host.isAsleep() && durationMs > 0) {
            recordIfRunning(EventKind.PAUSED, "asleep");
        }
        host.sleep(durationMs, () -> recordIfRunning(EventKind.RESUMED, "awake"));
    }

    private void recordIfRunning(EventKind event, String text) {
        if (managedNode.state() == ManagedNode.State.RUNNING) {
            launcher.lifecycle().recordEvent(managedNode, event, text);
        }
    }

    @Override
    public byte @Nullable [] readFile(String path) {
        byte[] imported = HostFiles.importedAclFile(managedNode.definition().config(), path);
        return imported != null
                ? imported
                : HostFiles.forNode(managedNode.disk()).readShared(path);
    }

    @Override
    public void block(long durationMs) {
        sleep(durationMs);
    }

    @Override
    public void runInBackground(long atLeastMs, @Nullable Runnable work, Consumer<@Nullable Throwable> onDone) {
        host.runInBackground(atLeastMs, work, onDone);
    }
}
