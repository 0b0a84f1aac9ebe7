package io.clusterjar.engine.core;

import io.clusterjar.engine.port.net.DirectStream;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.time.Skippable;

/**
 * The idle timeout of clients, and their deadlines while a clock advance skips idle time. Replication links, sentinels
 * and proxies send heartbeats, so skipped time does not count as idle time for their connections.
 */
final class IdleClients {
    /** A sentinel or proxy that has been silent for longer is considered unreachable. */
    static final long MAX_HEARTBEAT_GAP_MS = 30_000;

    private final NodeEnvironment env;
    private final Connections connections;

    IdleClients(NodeEnvironment env, Connections connections) {
        this.env = env;
        this.connections = connections;
    }

    /** Returns the idle time after which the client is closed, or {@link Long#MAX_VALUE} if it is exempt. */
    long timeoutMs(Connection client) {
        int seconds = env.settings().idleTimeoutSeconds;
        boolean applies = seconds > 0
                && client.kind() == Caller.Kind.CLIENT
                && client.blocking == null
                && client.subscriptions() == 0
                && !client.isMonitor();
        return applies ? seconds * 1000L : Long.MAX_VALUE;
    }

    /** Returns the time until the cron closes a client, as defined by {@link Skippable#idleForMs}. */
    long idleForMs(long nowMs) {
        long monotonicMs = env.monotonicMs();
        long idleMs = Skippable.NO_DEADLINE;
        boolean monitored = false;
        boolean heartbeats = false;
        for (Connection client : connections.all()) {
            monitored |= client.isMonitor();
            if (isRefreshedAtRandom(client)) {
                if (timeoutMs(client) != Long.MAX_VALUE) {
                    return Skippable.NOT_NOW; // the random choices decide whether the connection times out
                }
                heartbeats = true;
            } else if (hasHeartbeats(client, nowMs)) {
                heartbeats = true;
            } else if (timeoutMs(client) != Long.MAX_VALUE) {
                idleMs = Math.min(idleMs, timeoutMs(client) - (nowMs - client.lastActiveMs));
            }
            idleMs = Math.min(idleMs, OutputLimits.softLimitLeftMs(client, env.settings(), monotonicMs));
        }
        return monitored && heartbeats ? Skippable.NOT_NOW : idleMs; // MONITOR shows the heartbeats
    }

    void onSkipped(long skippedMs) {
        long startMs = env.steadyClock().nowMs() - skippedMs;
        for (Connection client : connections.all()) {
            if (hasHeartbeats(client, startMs)) {
                client.lastActiveMs += skippedMs;
            }
        }
    }

    /** A stall counts as idle time for ordinary clients. No client is younger than zero after a step back. */
    void onClockShifted(long deltaMs) {
        onSkipped(deltaMs);
        if (deltaMs <= 0) {
            long nowMs = env.steadyClock().nowMs();
            for (Connection client : connections.all()) {
                client.createdMs = Math.min(client.createdMs, nowMs);
                client.lastActiveMs = Math.min(client.lastActiveMs, nowMs);
            }
        }
    }

    private static boolean hasHeartbeats(Connection client, long nowMs) {
        if (client.kind() == Caller.Kind.MASTER || client.kind() == Caller.Kind.REPLICA) {
            return true; // repl-timeout has closed a silent link before the deployment settled
        }
        return isFromNode(client)
                && Math.abs(nowMs - client.lastActiveMs) <= MAX_HEARTBEAT_GAP_MS
                && (client.session().isSentinel() || isTopologyQuery(client));
    }

    /**
     * Returns true for a connection of predixy, which queries one random server per refresh. In a cluster it sends
     * {@code READONLY} on every connection, which identifies those whose last command came from a client.
     */
    private static boolean isRefreshedAtRandom(Connection client) {
        return client.kind() == Caller.Kind.CLIENT
                && isFromNode(client)
                && !client.session().isSentinel()
                && (client.session().readOnly() || isTopologyQuery(client));
    }

    private static boolean isFromNode(Connection client) {
        Stream stream = client.stream();
        return stream != null && !stream.isExternal() && !(stream instanceof DirectStream);
    }

    /** Returns true if the client's last command is one that a proxy repeats to follow the topology. */
    private static boolean isTopologyQuery(Connection client) {
        Command last = client.lastCommand;
        return last != null
                && (last.name().equals("cluster|nodes") || last.name().startsWith("sentinel"));
    }
}
