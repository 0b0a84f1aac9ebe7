package io.clusterjar;

import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.RequestWatch.SetTrap;

/** An injected request fault. It ends with its deployment. */
record PlannedFault(Launcher launcher, SetTrap set) implements RequestFault {
    @Override
    public long matched() {
        return set.trap().matched();
    }

    @Override
    public long acted() {
        return set.trap().sprung();
    }

    @Override
    public void close() {
        launcher.ifOpen(set.fault()::close);
    }

    @Override
    public boolean isActive() {
        return set.fault().isActive();
    }

    @Override
    public String description() {
        return set.fault().description();
    }

    @Override
    public String toString() {
        return description();
    }
}
