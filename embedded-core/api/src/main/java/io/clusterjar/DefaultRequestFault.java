package io.clusterjar;

import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.RequestRuleRegistry.InstalledRule;

/** An injected request fault. It ends with its deployment. */
record DefaultRequestFault(Launcher launcher, InstalledRule rule) implements RequestFault {
    @Override
    public long matched() {
        return rule.rule().matched();
    }

    @Override
    public long acted() {
        return rule.rule().triggered();
    }

    @Override
    public void close() {
        launcher.ifOpen(rule.fault()::close);
    }

    @Override
    public boolean isActive() {
        return rule.fault().isActive();
    }

    @Override
    public String description() {
        return rule.fault().description();
    }

    @Override
    public String toString() {
        return description();
    }
}
