package io.clusterjar.control.action;

import io.clusterjar.ClusterClock;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.util.Set;

/**
 * Records the cluster time by which one request advances a frozen or slow clock. The action of a successful request
 * states that time, and its Java advances the clock again. A failed request leaves an {@link Advance}. Used by the
 * request's thread.
 */
public final class ClockJump implements AutoCloseable {
    /** A shorter jump cannot be told from the rounding of a slow clock. */
    private static final long MIN_JUMP_MS = 5;

    private record Jumped(Operation operation, Duration jump) implements Operation {
        @Override
        public Forms render() {
            Forms forms = operation.render();
            return new Forms(
                    forms.description() + " (clock advanced by " + Durations.cli(jump) + ")",
                    forms.cli(),
                    forms.java());
        }

        @Override
        public Set<Trait> traits() {
            return operation.traits();
        }
    }

    private final Session session;
    private final double speed;
    private final long startNs = System.nanoTime();
    private final long startMs;
    private boolean recorded;

    /** Starts to measure. */
    public ClockJump(Session session) {
        this.session = session;
        ClusterClock clock = session.deployment().clock();
        speed = clock.isFrozen() ? 0 : clock.speed();
        startMs = session.timeMs();
    }

    /** Appends the operation of the request to the action log. */
    public Action record(Operation operation) {
        recorded = true;
        Duration jump = jump();
        return session.actions().add(jump.isZero() ? operation : new Jumped(operation, jump));
    }

    @Override
    public void close() {
        Duration jump = recorded || session.deployment().isClosed() ? Duration.ZERO : jump();
        if (!jump.isZero()) {
            session.actions().add(new Advance(jump));
        }
    }

    /** Returns the time that has passed beyond what the clock's own speed explains. */
    private Duration jump() {
        long passedMs = session.timeMs() - startMs;
        long jumpMs = passedMs - (long) ((System.nanoTime() - startNs) * speed / 1e6);
        return speed >= 1 || jumpMs < MIN_JUMP_MS ? Duration.ZERO : Duration.ofMillis(jumpMs);
    }
}
