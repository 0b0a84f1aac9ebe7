package io.clusterjar;

import io.clusterjar.launch.Launcher;
import io.clusterjar.net.virtual.MessageFilter;

/**
 * Bus messages that are held back. Closing it lets what is held go on, and everything after it; other faults that concern
 * them still do.
 *
 * @since 0.1.0
 */
public final class HeldMessages implements MessageFault {
    private final Launcher launcher;
    private final MessageFilter filter;

    HeldMessages(Launcher launcher, MessageFilter filter) {
        this.launcher = launcher;
        this.filter = filter;
    }

    @Override
    public long matched() {
        return filter.matched();
    }

    /** How many are held now. */
    public int held() {
        return filter.held();
    }

    /** Delivers what is held, and goes on holding what comes. Nothing to do once it is closed. */
    public void release() {
        launcher.ifOpen(filter::release);
    }

    /** Loses what is held, and goes on holding what comes. Nothing to do once it is closed. */
    public void discard() {
        launcher.ifOpen(filter::drop);
    }

    /**
     * Discards the held messages.
     *
     * @deprecated Use {@link #discard()}.
     * @since 0.1.0
     */
    @Deprecated(since = "0.1.0")
    public void drop() {
        discard();
    }

    @Override
    public void close() {
        launcher.ifOpen(filter::close);
    }

    @Override
    public boolean isActive() {
        return filter.isActive();
    }

    @Override
    public String description() {
        return filter.description();
    }

    @Override
    public String toString() {
        return description();
    }
}
