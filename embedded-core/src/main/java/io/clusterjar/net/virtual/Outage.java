package io.clusterjar.net.virtual;

import io.clusterjar.net.LinkCut;
import java.util.Set;

/**
 * A power outage, which black-holes all traffic to one endpoint. It ends when the machine is powered on, not on
 * healing.
 */
final class Outage implements InjectedFault {
    final String endpoint;
    final Rule rule = Rules.always(LinkCut.BLACKHOLE);
    private volatile boolean active = true;

    Outage(String endpoint) {
        this.endpoint = endpoint;
    }

    boolean concerns(LinkId link) {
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
        return endpoint + " is without power";
    }
}
