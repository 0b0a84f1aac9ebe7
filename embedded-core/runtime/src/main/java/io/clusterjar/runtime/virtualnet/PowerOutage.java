package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.LinkCut;
import java.util.Set;

/**
 * A power outage, which black-holes all traffic to one endpoint. It ends when the machine is powered on, not on
 * healing.
 */
final class PowerOutage implements InjectedFault {
    final String endpoint;
    final LinkRule rule = LinkRules.always(LinkCut.BLACKHOLE);
    private volatile boolean active = true;

    private final String description;

    PowerOutage(String endpoint, String description) {
        this.description = description;
        this.endpoint = endpoint;
    }

    boolean affects(LinkId link) {
        return link.to().equals(endpoint);
    }

    Links links() {
        return Links.between(Endpoints.allBut(Set.of(endpoint)), Endpoints.of(endpoint))
                .oneWay();
    }

    @Override
    public void close() {
        active = false;
    }

    @Override
    public boolean isActive() {
        return active;
    }

    @Override
    public String description() {
        return description;
    }
}
