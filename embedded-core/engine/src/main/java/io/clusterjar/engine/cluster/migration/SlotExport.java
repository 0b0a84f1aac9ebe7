package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.notification.KeyName;
import io.clusterjar.engine.persistence.rdb.DumpPayload;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.store.KeyEntry;
import java.io.UncheckedIOException;

/**
 * The source's side of a migration. It sends one batch of keys at a time and waits for the replies.
 *
 * <p>After {@link SyncSlots#GRANT} the target may own the slots, so writes stay paused until the outcome is known or
 * the pause times out, even if the connection is lost. The grant is a lease that expires before the pause does.
 */
final class SlotExport extends MigrationTask {
    static final int MAX_BATCH_KEYS = 256;
    private static final int MAX_BATCH_BYTES = 1 << 20;

    /** The number of batches after the snapshot at which writes are paused regardless of the lag. */
    private static final int MAX_CATCH_UP_BATCHES = 1_000;

    final KeyBacklog backlog;
    private final AtomicMigrations owner;
    private final PeerLink link;
    private int database;
    private int catchUpBatches;
    private long pausedAtMs = NEVER;
    private long pauseTimerStartMs;

    SlotExport(AtomicMigrations owner, MigrationPorts ports, String id, SlotRanges slots, KnownNode target) {
        super(ports, id, slots, ports.myself().id(), target.id());
        this.owner = owner;
        backlog = new KeyBacklog(ports.dataset().databases(), slots.set());
        link = new PeerLink(ports, target, this::onLinkLost);
        send(SyncSlots.BEGIN, sourceId, slots, ports.config().profile().serverName());
    }

    boolean pausesWrites() {
        return phase() == Phase.PAUSED || phase() == Phase.GRANTED;
    }

    private void send(SyncSlots verb, Object... args) {
        link.send(verb.message(id, args), this::onReply);
    }

    private void onLinkLost() {
        if (phase() != Phase.GRANTED) {
            abort(AbortReason.TARGET_LOST);
        }
    }

    private void onReply(RespValue reply) {
        onHeard();
        if (reply instanceof RespValue.ErrorReply error) {
            if (error.text().equals(SyncSlots.UNKNOWN_TASK) && phase() != Phase.HANDSHAKE) {
                abort(AbortReason.TARGET_LOST);
            } else {
                AbortReason reason = phase() == Phase.HANDSHAKE ? AbortReason.HANDSHAKE : AbortReason.REJECTED;
                abort(reason, ": -" + error.text() + "\r\n");
            }
        } else if (phase() == Phase.GRANTED && reply instanceof RespValue.Int epoch) {
            ports.nestedCalls().runWhenIdle(() -> onClaimed(epoch.value()));
        } else if (link.isIdle() && !ports.execution().isSuspended()) {
            advance();
        }
    }

    /** Gives up the slots without waiting for the target's claim to arrive on the cluster bus. */
    private void onClaimed(long epoch) {
        KnownNode target = ports.state().lookup(targetId);
        if (target != null && phase() == Phase.GRANTED && ports.myself().isMaster()) {
            ports.applyClaim(target, epoch, slots.set());
            if (!ports.myself().slots().isEmpty() || !ports.host().tryReplicate(target)) {
                ports.trim(slots.set());
            }
            ports.host().applyChanges();
        }
        advance();
    }

    @Override
    void tick() {
        advance();
        if (isActive() && phase() != Phase.GRANTED && link.isIdle()) {
            send(SyncSlots.PHASE, phase());
        }
    }

    private void advance() {
        if (!isActive() || endIfOver() || !link.isIdle()) {
            return;
        }
        try {
            switch (phase()) {
                case HANDSHAKE -> announce(Phase.SNAPSHOT);
                case SNAPSHOT -> sendSnapshot();
                case STREAMING -> catchUp();
                case PAUSED -> handOff();
                case GRANTED, SUCCEEDED, FAILED, CANCELLED -> {}
            }
        } catch (UncheckedIOException | OutOfMemoryError _) {
            backlog.clear();
            if (phase() != Phase.GRANTED) {
                abort(AbortReason.OUT_OF_MEMORY);
            }
        }
    }

    /** Ends the task if the slots have moved or a limit is exceeded, and returns true in that case. */
    private boolean endIfOver() {
        if (phase() == Phase.PAUSED && owner.holdsAt(slots, Phase.PAUSED)) {
            pauseTimerStartMs = ports.monotonicMs();
        }
        KnownNode current = ports.ownerOf(slots.set());
        if (phase() == Phase.GRANTED && current != null && current.id().equals(targetId)) {
            enter(Phase.SUCCEEDED);
        } else if (!ports.myself().isMaster()) {
            abort(AbortReason.FAILOVER);
        } else if (pausesWrites() && remainingPauseMs() <= 0) {
            abort(AbortReason.PAUSE_TIMEOUT);
        } else if (phase() == Phase.GRANTED) {
            return false;
        } else if (current != ports.myself()) {
            abort(AbortReason.OWNER_CHANGED);
        } else if (ports.state().lookup(targetId) == null) {
            abort(AbortReason.TARGET_LOST);
        } else if (backlog.isOverflowed()) {
            abort(AbortReason.OUT_OF_MEMORY);
        } else if (!link.isIdle() && ports.isTimedOut(lastHeardMs)) {
            abort(AbortReason.TIMEOUT);
        }
        return !isActive();
    }

    private long remainingPauseMs() {
        long timeoutMs = ports.isStartedByTarget()
                ? ports.config().number(ConfigKey.CLUSTER_SLOT_MIGRATION_WRITE_PAUSE_TIMEOUT)
                : 2 * ports.config().number(ConfigKey.CLUSTER_MANUAL_FAILOVER_TIMEOUT);
        return timeoutMs - (ports.monotonicMs() - pauseTimerStartMs);
    }

    private void announce(Phase next) {
        enter(next);
        send(SyncSlots.PHASE, next);
    }

    private void sendSnapshot() {
        sendBatch();
        if (backlog.isSnapshotSent()) {
            announce(Phase.STREAMING);
        }
    }

    private void catchUp() {
        if (owner.holdsAt(slots, Phase.STREAMING)) {
            sendBatch();
            return;
        }
        long maxLagBytes = ports.config()
                .number(
                        ports.isStartedByTarget()
                                ? ConfigKey.CLUSTER_SLOT_MIGRATION_HANDOFF_MAX_LAG_BYTES
                                : ConfigKey.SLOT_MIGRATION_MAX_FAILOVER_REPL_BYTES);
        if (maxLagBytes >= 0 && backlog.lagBytes() > maxLagBytes) {
            sendBatch();
            if (backlog.lagBytes() > maxLagBytes && ++catchUpBatches < MAX_CATCH_UP_BATCHES) {
                return;
            }
        }
        pausedAtMs = ports.monotonicMs();
        pauseTimerStartMs = pausedAtMs;
        announce(Phase.PAUSED);
        ports.execution().pauses().begin(Pauses.Purpose.SLOT_HANDOFF, Long.MAX_VALUE, Pauses.Mode.WRITE);
    }

    private void handOff() {
        if (!backlog.isEmpty()) {
            sendBatch();
        } else if (!owner.holdsAt(slots, Phase.PAUSED)
                && !ports.isOffsetFrozen()
                && !ports.execution().pauses().isActive(Pauses.Purpose.MIGRATE)) {
            enter(Phase.GRANTED);
            ports.dataset().history().onSlotsExported(slots.set());
            // The other half of the pause is for the target's claim to arrive.
            send(SyncSlots.GRANT, remainingPauseMs() / 2, ports.state().maxEpoch());
        }
    }

    private void sendBatch() {
        long bytes = 0;
        for (int keys = 0; keys < MAX_BATCH_KEYS && bytes < MAX_BATCH_BYTES; keys++) {
            KeyName name = backlog.poll();
            if (name == null) {
                return;
            }
            bytes += sendKey(name);
        }
    }

    /** Sends the current state of a key and returns the size of the data. */
    private long sendKey(KeyName name) {
        if (name.database() != database) {
            database = name.database();
            send(SyncSlots.SELECT, database);
        }
        KeyEntry entry = ports.dataset().database(database).find(name.key());
        if (entry == null || entry.isExpired(ports.nowMs())) {
            send(SyncSlots.DEL, name.key());
            return name.key().length;
        }
        long expireAtMs = entry.expireAtMs() == KeyEntry.NEVER ? 0 : entry.expireAtMs();
        byte[] payload = DumpPayload.encode(
                ports.config().profile().rdbDialect(),
                entry.value(),
                ports.config().flag(ConfigKey.RDBCOMPRESSION),
                ports.env().memory()::canStore);
        send(SyncSlots.PUT, name.key(), expireAtMs, payload);
        return (long) name.key().length + payload.length;
    }

    @Override
    void onEnded() {
        link.close();
        backlog.clear();
        if (pausedAtMs != NEVER) {
            writePauseMs = ports.monotonicMs() - pausedAtMs;
        }
        owner.onTasksChanged();
    }
}
