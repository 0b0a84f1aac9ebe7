package io.clusterjar.launch;

import io.clusterjar.runtime.World;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finishes the start of nodes that stay in the loading state because of {@code key-load-delay}. The delay is cluster
 * time, so a timer drives it. The state is accessed at safepoints only.
 */
public final class DelayedStarts {
    /** How long a restart waits in real time. After that it returns while the node is still loading. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(60);

    private static final long PAUSED_RETRY_MS = 100;

    private final World world;
    private final Consumer<Member> resume;
    private final Set<Member> scheduled = new HashSet<>();

    /** Creates the scheduler. {@code resume} continues the start of a node and may call {@link #schedule} again. */
    DelayedStarts(World world, Consumer<Member> resume) {
        this.world = world;
        this.resume = resume;
    }

    /** Schedules the next step of a node's start. Returns false if its load is not delayed. */
    boolean schedule(Member member) {
        long waitMs = member.resident().loadDelayMs();
        if (waitMs > 0) {
            schedule(member, waitMs);
        }
        return waitMs > 0;
    }

    private void schedule(Member member, long waitMs) {
        if (scheduled.add(member)) {
            world.after(Duration.ofMillis(waitMs), () -> world.ifOpen(() -> step(member)));
        }
    }

    private void step(Member member) {
        scheduled.remove(member);
        if (member.state() == Member.State.PAUSED && member.isLoading()) {
            schedule(member, PAUSED_RETRY_MS);
        } else {
            resume.accept(member);
        }
    }

    /** Waits until a node has started. Returns immediately if only the caller can advance the clock. */
    public void await(Member member) {
        if (world.mayWait() && !world.query(() -> needsNoWait(member))) {
            world.await(() -> needsNoWait(member), MAX_WAIT, Duration.ZERO);
        }
    }

    /**
     * Continues the loads of a deployment that is starting. Nodes read their data one after the other, but their delays
     * run concurrently. Returns true when all have finished.
     */
    static boolean load(List<Member> members) {
        boolean finished = true;
        for (Member member : members) {
            if (!member.isDown() && !member.resident().load()) {
                if (member.resident().loadDelayMs() == 0) {
                    return false;
                }
                finished = false;
            }
        }
        return finished;
    }

    /** Waits for the shortest delay among {@code nodes}, while the deployment starts. */
    void sleepWhileDelayed(List<Member> members) {
        long waitMs = world.query(() -> members.stream()
                .filter(Member::isLoading)
                .mapToLong(member -> member.resident().loadDelayMs())
                .filter(delayMs -> delayMs > 0)
                .min()
                .orElse(0));
        if (waitMs > 0) {
            world.await(() -> false, Duration.ofMillis(waitMs), Duration.ZERO);
        }
    }

    private boolean needsNoWait(Member member) {
        return !member.isLoading()
                || member.state() == Member.State.PAUSED
                || world.time().isFrozen();
    }
}
