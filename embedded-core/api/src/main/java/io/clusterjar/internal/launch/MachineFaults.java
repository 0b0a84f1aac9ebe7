package io.clusterjar.internal.launch;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.TimelineLane;
import io.clusterjar.runtime.disk.FileDamage;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Injects disk, heap and clock faults into a deployment's nodes. They persist across restarts. Callable from any thread
 * except a node's own.
 */
public final class MachineFaults {
    private final Launcher launcher;
    /** Never iterated. */
    private final Set<ManagedNode> fullHeaps = new HashSet<>();

    MachineFaults(Launcher launcher) {
        this.launcher = launcher;
    }

    public void failFsync(ManagedNode node, boolean on) {
        change(node, on ? "disk fails to sync" : "disk syncs again", () -> {
            node.disk().setLosesUnsynced(node.definition().config().edge().protectsData());
            node.disk().setFailsFsync(on);
        });
    }

    public void fillDisk(ManagedNode node, boolean on) {
        change(
                node,
                on ? "disk full" : "disk has space again",
                () -> node.disk().setFull(on));
    }

    public void slowDisk(ManagedNode node, Duration duration) {
        change(
                node,
                "an fsync takes " + duration.toMillis() + " ms",
                () -> node.disk().setSyncMs(duration.toMillis()));
    }

    /** Returns a node's files, without the faults of its disk. Use them at a safepoint. */
    public Disk files(ManagedNode node) {
        return node.disk().withoutFaults();
    }

    /** Damages a file of a node that is down. */
    public void damageFile(ManagedNode node, String file, FileDamage damage, int bytes) {
        change(node, "damaged " + file, () -> damage.apply(files(node), file, bytes));
    }

    /** Deletes the files of a node that is down. */
    public void loseDisk(ManagedNode node) {
        change(node, "disk lost", node::deleteFiles);
    }

    /** Sets whether the node's files return to their current content whenever it stops. */
    public void rollBackDisk(ManagedNode node, boolean on) {
        change(
                node,
                on ? "disk copied" : "disk keeps its changes again",
                () -> node.disk().setAfterExit(on ? copy(node) : null));
    }

    /** Copies the files, and returns the action that restores them. */
    private Runnable copy(ManagedNode node) {
        Disk disk = files(node);
        Map<String, byte[]> copy = new TreeMap<>();
        disk.list(node.definition().config().aofPrefix())
                .forEach(name -> copy.put(name, Objects.requireNonNull(disk.read(name), name)));
        Runnable restoreHistory = launcher.requests().recordingSwitch().rememberFiles(node);
        return () -> {
            node.deleteFiles();
            copy.forEach(disk::replace);
            restoreHistory.run();
            launcher.lifecycle().record(node, EventKind.NOTE, "disk rolled back");
        };
    }

    private void change(ManagedNode node, String description, Runnable change) {
        launcher.atSafepoint(() -> {
            change.run();
            launcher.lifecycle().record(node, EventKind.NOTE, description);
        });
    }

    /** Sets whether a node's heap has no room for more data. */
    public void fillHeap(ManagedNode node, boolean on) {
        change(node, on ? "heap full" : "heap has space again", () -> {
            if (on) {
                fullHeaps.add(node);
            } else {
                fullHeaps.remove(node);
            }
            if (!node.isDown()) {
                node.host().setHeapFull(on);
            }
        });
    }

    /** Returns true if the node's next incarnation has a full heap. Called at a safepoint. */
    boolean isHeapFull(ManagedNode node) {
        return fullHeaps.contains(node);
    }

    /** Sets the offset of a node's wall clock. */
    public void skew(ManagedNode node, Duration difference) {
        launcher.atSafepoint(() -> {
            if (!difference.equals(node.clock().skew())) {
                TimelineLane lane = launcher.lifecycle().lane(node);
                launcher.recorder().record(EventKind.CLOCK_SKEWED, lane, null, difference.toMillis(), 0, 0);
            }
            long forwardNs = difference.minus(node.clock().skew()).toNanos();
            node.clock().skew(difference);
            launcher.requests().recordingSwitch().onClockChanged(node, forwardNs);
        });
    }

    /** Sets the rate of a node's clocks. */
    public void drift(ManagedNode node, double rate) {
        launcher.atSafepoint(() -> {
            if (rate != node.clock().rate()) {
                launcher.lifecycle().record(node, EventKind.CLOCK_DRIFTS, Double.toString(rate));
            }
            node.clock().rate(rate);
            launcher.requests().recordingSwitch().onClockChanged(node, 0);
        });
    }
}
