package io.clusterjar.internal.launch;

import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.TimelineLane;
import java.time.Duration;

/**
 * Injects disk and clock faults into a deployment's nodes. They persist across restarts. Callable from any thread
 * except a node's own.
 */
public final class MachineFaults {
    private final Launcher launcher;

    MachineFaults(Launcher launcher) {
        this.launcher = launcher;
    }

    public void failFsync(ManagedNode node, boolean on) {
        changeDisk(node, on ? "disk fails to sync" : "disk syncs again", () -> node.disk()
                .setFailsFsync(on));
    }

    public void fillDisk(ManagedNode node, boolean on) {
        changeDisk(node, on ? "disk full" : "disk has space again", () -> node.disk()
                .setFull(on));
    }

    public void slowDisk(ManagedNode node, Duration duration) {
        changeDisk(node, "an fsync takes " + duration.toMillis() + " ms", () -> node.disk()
                .setSyncMs(duration.toMillis()));
    }

    private void changeDisk(ManagedNode node, String description, Runnable change) {
        launcher.atSafepoint(() -> {
            change.run();
            launcher.lifecycle().record(node, EventKind.NOTE, description);
        });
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
