package io.clusterjar.internal.fault;

import io.clusterjar.RequestFault;
import io.clusterjar.internal.launch.RequestRuleRegistry.InstalledRule;

/** An injected request fault. */
public final class DefaultRequestFault extends NetworkFault implements RequestFault {
    private final InstalledRule rule;

    public DefaultRequestFault(FaultRegistry registry, InstalledRule rule) {
        super(registry, rule);
        this.rule = rule;
    }

    @Override
    public InstalledRule rule() {
        return rule;
    }

    @Override
    public long matched() {
        return rule.rule().matched();
    }

    @Override
    public long acted() {
        return rule.rule().triggered();
    }
}
