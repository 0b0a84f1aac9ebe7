package io.clusterjar;

import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.NetworkFault;
import io.clusterjar.runtime.virtualnet.MessageFilter;

/** A fault on cluster bus messages. It must be in this package, because {@link MessageFault} is sealed. */
final class DefaultMessageFault extends NetworkFault implements MessageFault {
    private final MessageFilter filter;

    DefaultMessageFault(FaultRegistry registry, MessageFilter filter) {
        super(registry, filter);
        this.filter = filter;
    }

    MessageFilter filter() {
        return filter;
    }

    @Override
    public long matched() {
        return filter.matched();
    }
}
