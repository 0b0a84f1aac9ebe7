package io.clusterjar;

import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.runtime.virtualnet.MessageFilter;

/** A fault that drops or duplicates cluster bus messages. */
record DefaultMessageFault(Launcher launcher, MessageFilter filter) implements MessageFault {
    @Override
    public long matched() {
        return filter.matched();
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
