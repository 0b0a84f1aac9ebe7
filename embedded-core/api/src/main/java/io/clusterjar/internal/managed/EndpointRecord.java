package io.clusterjar.internal.managed;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.runtime.FloatingAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** The DNS record of a stable endpoint. Each change takes effect after the lag. Used only at safepoints. */
public final class EndpointRecord {
    private final Launcher launcher;
    private final String name;
    private final Duration lag;
    private final FloatingAddress floating;
    /** The addresses that the endpoint has after all pending changes. */
    private List<Address> latest;
    /** Incremented to cancel pending changes. */
    private int generation;

    EndpointRecord(Launcher launcher, String name, Duration lag, List<ManagedNode> nodes) {
        this.launcher = launcher;
        this.name = name;
        this.lag = lag;
        this.latest = addressesOf(nodes);
        this.floating = FloatingAddress.open(launcher.runtime(), name, latest);
    }

    public String name() {
        return name;
    }

    public FloatingAddress floating() {
        return floating;
    }

    /** Points the endpoint to these nodes after the lag. An empty list keeps the last ones. */
    void follow(List<ManagedNode> nodes) {
        List<Address> addresses = addressesOf(nodes);
        if (!addresses.isEmpty() && !addresses.equals(latest)) {
            latest = addresses;
            String names = nodes.stream().map(ManagedNode::name).collect(Collectors.joining(", "));
            int scheduledIn = generation;
            Runnable publish = () -> {
                if (generation == scheduledIn) {
                    floating.setTargets(addresses);
                    launcher.recorder().record(EventKind.DEPLOYMENT, null, null, name + " points to " + names);
                }
            };
            if (lag.isZero()) {
                publish.run();
            } else {
                launcher.after(lag, () -> launcher.ifOpen(publish));
            }
        }
        floating.refresh();
    }

    /** Points the endpoint to these nodes immediately, and cancels pending changes. */
    void reset(List<ManagedNode> nodes) {
        latest = addressesOf(nodes);
        skipLag();
    }

    /** Applies the pending changes immediately. */
    void skipLag() {
        generation++;
        floating.setTargets(latest);
    }

    private static List<Address> addressesOf(List<ManagedNode> nodes) {
        return nodes.stream().map(node -> node.address().connectable()).toList();
    }
}
