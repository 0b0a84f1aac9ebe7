package io.clusterjar.engine.replication;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Clients;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.port.net.DirectStream;
import io.clusterjar.engine.port.time.Skippable;
import java.util.Objects;

/**
 * Lets a clock advance skip replication pings and acknowledgements.
 *
 * <p>A skip moves the timestamps of live links forward. The time at which a link was lost stays, so a replica's data
 * ages as usual. Skipped pings do not advance the offset, but they count against the size of the backlog.
 */
final class ReplicationSkipping implements Skippable {
    /** The length of {@code PING} in the stream. */
    private static final int PING_BYTES = 14;
    /** The typical length of a sentinel's hello message in the stream. It varies with the master's name and ports. */
    private static final int HELLO_BYTES = 132;
    /** The default period of hello messages, plus the mean delay until a sentinel's next timer run. */
    private static final long HELLO_PERIOD_MS = 2040;
    /** Covers the cron ticks that detect a timeout and reconnect. */
    private static final long SETTLING_MARGIN_MS = 3 * Replication.CRON_PERIOD_MS;

    private final NodeEnvironment env;
    private final Clients clients;
    private final Replication replication;
    private final BacklogExpiry backlogExpiry;

    ReplicationSkipping(NodeEnvironment env, Clients clients, Replication replication, BacklogExpiry backlogExpiry) {
        this.clients = clients;
        this.env = env;
        this.replication = replication;
        this.backlogExpiry = backlogExpiry;
    }

    @Override
    public long idleForMs() {
        if (!replication.isStarted()
                || replication.failover().state() != CoordinatedFailover.State.NONE
                || replication.replicaRole().isResyncing()) {
            return NOT_NOW;
        }
        long nowMs = replication.nowMs();
        for (ReplicaLink link : replication.replicas().attached()) {
            if (!link.isOnline() || isOutsideDeployment(link) || link.ackTimeMs() > nowMs) {
                return NOT_NOW;
            }
        }
        MasterLink master = replication.replicaRole().link();
        // After the clock was set back, a silent link times out only when the clock has caught up.
        return master != null && master.lastIoMs() > nowMs ? NOT_NOW : backlogExpiry.remainingMs(nowMs);
    }

    /** Returns true for a real server or a client that reads the stream. Both would notice missing pings. */
    private static boolean isOutsideDeployment(ReplicaLink link) {
        return link.stream().isExternal() || link.stream() instanceof DirectStream || !link.usesPsync();
    }

    @Override
    public long settlingMs() {
        return hasLinks() ? timeoutMs() + pingPeriodMs() + SETTLING_MARGIN_MS : 0;
    }

    @Override
    public long stateVersion() {
        long resyncs = env.stats().syncFull + env.stats().syncPartialOk; // reveals links that are down only briefly
        long version = resyncs * 31 + replication.replicas().countOnline();
        version = version * 31 + Objects.hashCode(replication.master());
        return version * 31 + (replication.isMasterLinkUp() ? 1 : 0);
    }

    /** Pings are sent at fixed cron ticks, so their phase also matters for replicas that connect later. */
    @Override
    public long periodMs() {
        return pingPeriodMs();
    }

    @Override
    public void onSkipped(long skippedMs) {
        long liveSinceMs = replication.nowMs() - skippedMs - timeoutMs() - Replication.CRON_PERIOD_MS;
        boolean pinged = false;
        for (ReplicaLink link : replication.replicas().attached()) {
            if (link.ackTimeMs() >= liveSinceMs) { // otherwise this node is paused
                link.onAcksSkipped(skippedMs);
                pinged = !replication.isReplica();
            }
        }
        MasterLink master = replication.replicaRole().link();
        boolean live = master != null && master.lastIoMs() >= liveSinceMs;
        if (master != null && live) {
            master.onPingsSkipped(skippedMs);
            replication.replicaRole().onStreamReceived();
            pinged = replication.isMasterLinkUp();
        }
        if (pinged || live) {
            backlogExpiry.onTicksSkipped(skippedMs);
        }
        Backlog backlog = replication.replState().backlog();
        if (pinged && backlog != null) { // a replica assumes that its master has the same ping period
            backlog.addSkipped(skippedMs / pingPeriodMs() * PING_BYTES + skippedHelloBytes(skippedMs));
        }
    }

    @Override
    public void onClockShifted(long deltaMs) {
        for (ReplicaLink link : replication.replicas().attached()) {
            link.onClockShifted(deltaMs);
        }
        replication.replicaRole().onClockShifted(deltaMs);
        replication.failover().onClockShifted(deltaMs);
        backlogExpiry.onClockShifted(deltaMs);
    }

    /** Estimates the hello messages that the connected sentinels would have published, which are also replicated. */
    private long skippedHelloBytes(long skippedMs) {
        long activeSinceMs = replication.nowMs() - skippedMs - 2 * HELLO_PERIOD_MS;
        long sentinels = 0;
        for (Connection client : clients.connections().all()) {
            if (client.session().isSentinel()
                    && client.session().name().endsWith("-cmd")
                    && client.lastActiveMs() >= activeSinceMs) {
                sentinels++;
            }
        }
        return sentinels * skippedMs * HELLO_BYTES / HELLO_PERIOD_MS;
    }

    /** See {@link Replication#timeToGrowBacklogMs}. */
    long timeToGrowBacklogMs(long bytes) {
        Backlog backlog = replication.replState().backlog();
        boolean pinged = replication.isReplica() ? replication.isMasterLinkUp() : hasLinks();
        if (backlog == null || !pinged || bytes >= backlog.sizeBytes() - backlog.usedBytes()) {
            return NO_DEADLINE;
        }
        return bytes / PING_BYTES * pingPeriodMs();
    }

    private boolean hasLinks() {
        return replication.isReplica() || replication.replicas().count() > 0;
    }

    private long timeoutMs() {
        return env.config().number(ConfigKey.REPL_TIMEOUT) * 1000;
    }

    private long pingPeriodMs() {
        return env.config().number(ConfigKey.REPL_PING_REPLICA_PERIOD) * 1000;
    }
}
