package io.clusterjar;

import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.runtime.virtualnet.InjectedFault;

/** A fault of the virtual network with its public description. It ends with its deployment. */
record DescribedFault(Launcher launcher, InjectedFault fault, String description) implements Fault {
    @Override
    public void close() {
        launcher.ifOpen(fault::close);
    }

    @Override
    public boolean isActive() {
        return fault.isActive();
    }

    @Override
    public String toString() {
        return description;
    }
}
