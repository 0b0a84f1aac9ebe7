package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.StreamPlane;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The time that data needs from a master to its replica on a healthy link. It is set only in virtual time. */
public final class ReplicationTransit {
    private @Nullable Function<LinkId, Transit> transits;

    ReplicationTransit() {}

    /** Gives each present and future link of a network its own transit. */
    public static void set(VirtualNetwork network, Function<LinkId, Transit> transits) {
        network.replicationTransit.transits = transits;
        for (LinkWatcher watcher : network.watchers()) {
            if (watcher.connection() instanceof VirtualStream opener && watcher.equals(opener.in)) {
                network.replicationTransit.applyTo(opener.in);
            }
        }
    }

    /** Called with the input of the end that has opened a connection, which on this plane is the replica. */
    void applyTo(Pipe input) {
        if (transits != null && input.link().plane() == StreamPlane.REPLICATION) {
            input.setTransit(transits.apply(input.link()));
        }
    }
}
