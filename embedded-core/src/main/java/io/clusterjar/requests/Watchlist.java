package io.clusterjar.requests;

import java.util.List;
import java.util.function.LongSupplier;

/**
 * The request rules and journals that are active on one node.
 *
 * @param traps the rules in registration order
 * @param nowNs the deployment's base time
 */
public record Watchlist(String node, List<Trap> traps, List<ExchangeLog> logs, LongSupplier nowNs) {
    public Watchlist {
        traps = List.copyOf(traps);
        logs = List.copyOf(logs);
    }

    public boolean isEmpty() {
        return traps.isEmpty() && logs.isEmpty();
    }
}
