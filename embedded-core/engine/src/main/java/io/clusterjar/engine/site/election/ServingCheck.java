package io.clusterjar.engine.site.election;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a master from serving and from changing its data, also by expiry and eviction, until it is known to have every
 * confirmed write. After a promotion that usually takes milliseconds, so writes first wait instead of failing. Confined
 * to the node's thread.
 */
public final class ServingCheck implements CommandCheck {
    /** The ticks of the cluster cron for which writes wait after a promotion. */
    private static final int PATIENT_TICKS = 15;

    private static final Rejection REJECTION =
            Rejection.redirect("CLUSTERDOWN This master does not know yet whether its data is the newest");

    private final NodeConditions conditions;
    private final Pauses pauses;
    private boolean closed;
    private int patientTicks;

    public ServingCheck(NodeConditions conditions, Pauses pauses) {
        this.conditions = conditions;
        this.pauses = pauses;
        conditions.setCheck(Stage.SITE, this);
    }

    public void close(boolean patient) {
        if (!closed) {
            closed = true;
            patientTicks = patient ? PATIENT_TICKS : 0;
            pause();
        }
    }

    /** Also refreshes the cached masks of the checks. */
    private void pause() {
        pauses.begin(Pauses.Purpose.SITE, Long.MAX_VALUE, Pauses.Mode.WRITE);
    }

    public void open() {
        if (closed) {
            closed = false;
            conditions.refresh();
            pauses.end(Pauses.Purpose.SITE);
        }
    }

    public boolean isOpen() {
        return !closed;
    }

    public void onTick() {
        if (closed && patientTicks > 0 && --patientTicks == 0) {
            conditions.refresh();
            pauses.end(Pauses.Purpose.SITE); // the waiting writes are checked again, and rejected
            pause();
        }
    }

    @Override
    public int flagMask() {
        return closed && patientTicks == 0 ? ALL : NONE;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        boolean usesData = request.command().hasKeys() || request.hasAny(CommandFlag.WRITE | CommandFlag.MAY_REPLICATE);
        return usesData ? REJECTION : null;
    }
}
