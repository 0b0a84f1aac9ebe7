package io.clusterjar.launch;

import io.clusterjar.timeline.EventKind;
import java.time.Duration;

/**
 * Injects disk and clock faults into a deployment's nodes. They persist across restarts. Callable from any thread
 * except a node's own.
 */
public final class Machines {
    private final Launcher launcher;

    Machines(Launcher launcher) {
        this.launcher = launcher;
    }

    public void failFsync(Member member, boolean on) {
        disk(member, on ? "disk fails to sync" : "disk syncs again", () -> member.disk()
                .failsFsync(on));
    }

    public void fillDisk(Member member, boolean on) {
        disk(member, on ? "disk full" : "disk has space again", () -> member.disk()
                .full(on));
    }

    public void slowDisk(Member member, Duration duration) {
        disk(member, "an fsync takes " + duration.toMillis() + " ms", () -> member.disk()
                .syncMs(duration.toMillis()));
    }

    private void disk(Member member, String what, Runnable change) {
        launcher.atSafepoint(() -> {
            change.run();
            launcher.recorder().record(EventKind.NOTE, launcher.lives().lane(member), null, what);
        });
    }

    /** Sets the offset of a node's wall clock. */
    public void skew(Member member, Duration difference) {
        launcher.atSafepoint(() -> {
            if (!difference.equals(member.clock().skew())) {
                launcher.recorder()
                        .record(
                                EventKind.CLOCK_SKEWED,
                                launcher.lives().lane(member),
                                null,
                                difference.toMillis(),
                                0,
                                0);
            }
            member.clock().skew(difference);
        });
    }

    /** Sets the rate of a node's clocks. */
    public void drift(Member member, double rate) {
        launcher.atSafepoint(() -> {
            if (rate != member.clock().rate()) {
                launcher.recorder()
                        .record(EventKind.CLOCK_DRIFTS, launcher.lives().lane(member), null, Double.toString(rate));
            }
            member.clock().rate(rate);
        });
    }
}
