package io.clusterjar.internal.fault;

import io.clusterjar.Fault;
import io.clusterjar.runtime.virtualnet.InjectedFault;

/** A link, message or request fault, registered in {@link FaultRegistry}. It ends with its deployment. */
public class NetworkFault implements Fault {
    private final FaultRegistry registry;
    private final InjectedFault rule;

    /** Wraps a rule that is already in effect. */
    public NetworkFault(FaultRegistry registry, InjectedFault rule) {
        this.registry = registry;
        this.rule = rule;
    }

    public InjectedFault rule() {
        return rule;
    }

    /** Runs an action at a safepoint, unless the deployment is closed. */
    public final void ifOpen(Runnable action) {
        registry.launcher().ifOpen(action);
    }

    @Override
    public final void close() {
        ifOpen(() -> {
            rule.close();
            registry.remove(this);
        });
    }

    @Override
    public final boolean isActive() {
        return rule.isActive();
    }

    @Override
    public final String description() {
        return rule.description();
    }

    @Override
    public final String toString() {
        return description();
    }
}
