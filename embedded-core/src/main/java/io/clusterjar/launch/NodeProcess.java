package io.clusterjar.launch;

import io.clusterjar.node.NodeLife;
import io.clusterjar.persistence.FaultyDisk;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.timeline.EventKind;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The process operations of an embedded node: exiting, sleeping and waiting for its disk. */
final class NodeProcess implements NodeLife, FaultyDisk.Owner {
    private final Launcher launcher;
    private final Member member;
    private final NodeHost host;

    NodeProcess(Launcher launcher, Member member, NodeHost host) {
        this.launcher = launcher;
        this.member = member;
        this.host = host;
    }

    /** Crashes the node after its current iteration. */
    @Override
    public void crash() {
        host.soon(() -> launcher.lives().crash(member));
    }

    @Override
    public void exit() {
        host.soon(() -> launcher.lives().exit(member));
    }

    @Override
    public void sleep(long durationMs) {
        if (!host.isAsleep() && durationMs > 0) {
            tellIfRunning(EventKind.PAUSED, "asleep");
        }
        host.sleep(durationMs, () -> tellIfRunning(EventKind.RESUMED, "awake"));
    }

    private void tellIfRunning(EventKind event, String text) {
        if (member.state() == Member.State.RUNNING) {
            launcher.lives().tell(member, event, text);
        }
    }

    @Override
    public byte @Nullable [] readFile(String path) {
        return HostFiles.around(member.disk()).readShared(path);
    }

    @Override
    public void waits(long durationMs) {
        sleep(durationMs);
    }

    @Override
    public void aside(long atLeastMs, @Nullable Runnable work, Consumer<@Nullable Throwable> whenDone) {
        host.aside(atLeastMs, work, whenDone);
    }
}
