package io.clusterjar;

import io.clusterjar.internal.fault.NetworkFault;
import io.clusterjar.runtime.virtualnet.MessageFilter;

/** A fault that drops or duplicates bus messages. It must be in this package, because {@link MessageFault} is sealed. */
record DefaultMessageFault(NetworkFault registered) implements MessageFault {
    @Override
    public long matched() {
        return ((MessageFilter) registered.rule()).matched();
    }

    @Override
    public void close() {
        registered.close();
    }

    @Override
    public boolean isActive() {
        return registered.isActive();
    }

    @Override
    public String description() {
        return registered.description();
    }

    @Override
    public String toString() {
        return description();
    }
}
