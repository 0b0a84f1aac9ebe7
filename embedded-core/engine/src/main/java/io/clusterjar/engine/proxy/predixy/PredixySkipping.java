package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.port.time.Skippable;
import java.util.concurrent.TimeUnit;

/**
 * Decides when predixy allows idle time to be skipped. Its topology refreshes, probes and idle checks run in heartbeat
 * time.
 */
final class PredixySkipping implements Skippable {
    /** A refresh queries a random server. After this many refreshes per server, it has almost surely queried each. */
    private static final int REFRESHES_PER_SOURCE = 10;

    private final PredixyDispatcher dispatcher;
    private final ServerPool pool;

    PredixySkipping(PredixyDispatcher dispatcher) {
        this.dispatcher = dispatcher;
        pool = dispatcher.pool;
    }

    /**
     * Returns the time until {@code ClientTimeout} closes a client. Every wait of a client is played, because a skip
     * would postpone the TCP connect timeout. So is a wait for {@code ServerTimeout}.
     */
    @Override
    public long idleForMs() {
        if (pool.config.servers.serverTimeoutUs > 0 && pool.servers().stream().anyMatch(server -> server.pending > 0)) {
            return NOT_NOW;
        }
        long timeoutNs = dispatcher.localCommands().config().clientTimeoutNs();
        long idleMs = NO_DEADLINE;
        for (PredixyClient client : dispatcher.clients()) {
            if (client.isWaiting()) {
                return NOT_NOW;
            }
            if (timeoutNs > 0) {
                idleMs = Math.min(idleMs, TimeUnit.NANOSECONDS.toMillis(timeoutNs - client.idleNs()));
            }
        }
        return idleMs;
    }

    @Override
    public long settlingMs() {
        ServerPoolConfig config = pool.config.servers;
        long refreshes = config.source == ServerPoolConfig.Source.FIXED
                ? 0
                : (long) REFRESHES_PER_SOURCE * pool.topologySources().size();
        return config.refreshIntervalUs / 1000 * refreshes
                + config.serverRetryTimeoutUs / 1000
                + config.serverTimeoutUs / 1000;
    }

    @Override
    public long stateVersion() {
        long hash = 0;
        for (PoolServer server : pool.servers()) {
            hash = hash * 31 + server.stateHash();
        }
        return hash;
    }
}
