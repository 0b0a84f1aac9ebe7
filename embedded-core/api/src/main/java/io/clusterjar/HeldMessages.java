package io.clusterjar;

import io.clusterjar.internal.fault.NetworkFault;
import io.clusterjar.runtime.virtualnet.MessageFilter;

/**
 * A fault that holds back cluster bus messages. Closing it delivers the held messages and stops holding new ones. Other
 * faults still apply to the delivered messages.
 *
 * @since 0.1.0
 */
public final class HeldMessages implements MessageFault {
    private final NetworkFault fault;
    private final MessageFilter filter;

    HeldMessages(NetworkFault fault) {
        this.fault = fault;
        this.filter = (MessageFilter) fault.rule();
    }

    Fault registered() {
        return fault;
    }

    @Override
    public long matched() {
        return filter.matched();
    }

    /** Returns the number of messages that are currently held. */
    public int held() {
        return filter.held();
    }

    /** Delivers the held messages and keeps holding new ones. Has no effect after {@link #close()}. */
    public void release() {
        fault.ifOpen(filter::release);
    }

    /** Discards the held messages and keeps holding new ones. Has no effect after {@link #close()}. */
    public void discard() {
        fault.ifOpen(filter::drop);
    }

    @Override
    public void close() {
        fault.close();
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
