package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The target's side of a migration. Received keys are stored and replicated like other writes, but hidden from clients
 * until the target claims the slots. An aborted import deletes them.
 */
final class SlotImport extends MigrationTask {
    private static final long RETRY_DELAY_MS = 1_000;

    /** The period at which replicas are notified again, because a full resync loses the notification. */
    private static final long NOTIFY_PERIOD_MS = 1_000;

    private static final byte[] RESTORE = Bytes.latin1("RESTORE");
    private static final byte[] REPLACE = Bytes.latin1("REPLACE");
    private static final byte[] ABSTTL = Bytes.latin1("ABSTTL");
    private static final byte[] DEL = Bytes.latin1("DEL");

    private final AtomicMigrations owner;
    private @Nullable PeerLink request;
    private @Nullable Connection source;
    private boolean partialData;
    private long notifiedAtMs;
    private long failedAtMs;

    SlotImport(AtomicMigrations owner, MigrationPorts ports, String id, SlotRanges slots, String sourceId) {
        super(ports, id, slots, sourceId, ports.myself().id());
        this.owner = owner;
    }

    @Override
    boolean isActive() {
        return super.isActive() || (phase() == Phase.FAILED && ports.isStartedByTarget());
    }

    @Override
    boolean hasPartialData() {
        return partialData;
    }

    /** Asks the owner of the slots to start sending them. */
    void request(KnownNode node) {
        sourceId = node.id();
        onHeard();
        PeerLink link = new PeerLink(ports, node, () -> abort(AbortReason.SOURCE_LOST));
        request = link;
        link.send(SyncSlots.REQUEST.message(id, targetId, slots), reply -> {
            closeRequest();
            if (reply instanceof RespValue.ErrorReply error) {
                abort(AbortReason.HANDSHAKE, ": " + error.text());
            }
        });
    }

    private void closeRequest() {
        if (request != null) {
            request.close();
            request = null;
        }
    }

    /** Starts receiving keys on a connection from the source. */
    void begin(Connection connection) {
        source = connection;
        connection.onClosed(() -> {
            if (source == connection) {
                abort(AbortReason.SOURCE_LOST);
            }
        });
        ports.trim(slots.set());
        partialData = true;
        onHeard();
        enter(Phase.SNAPSHOT);
        notifyReplicas();
        owner.onTasksChanged();
    }

    private void notifyReplicas() {
        notifiedAtMs = ports.monotonicMs();
        ports.sendToReplicas(Args.of(SyncSlots.IMPORTING.message(id, slots)));
    }

    boolean receivesFrom(Connection connection) {
        return source == connection;
    }

    /** Handles a message on the connection of {@link #begin}. */
    CallOutcome receive(SyncSlots verb, EngineCall call) {
        if (abortIfObsolete()) {
            throw new CommandError(SyncSlots.UNKNOWN_TASK);
        }
        long idleMs = ports.runningMs() - lastHeardMs;
        onHeard();
        Args args = call.args();
        int first = SyncSlots.FIRST_ARG_INDEX;
        return switch (verb) {
            case SELECT -> {
                int last = ports.dataset().databases().count() - 1;
                call.session()
                        .setDatabase((int) NumericArgs.parseLong(args, first, 0, last, "ERR DB index is out of range"));
                yield call.reply().ok();
            }
            case PUT ->
                write(call, Args.of(RESTORE, key(args), args.copy(first + 1), args.copy(first + 2), REPLACE, ABSTTL));
            case DEL -> write(call, Args.of(DEL, key(args)));
            case PHASE -> {
                for (Phase next : List.of(Phase.STREAMING, Phase.PAUSED)) {
                    if (next != phase() && next.name().equals(args.text(first))) {
                        enter(next);
                    }
                }
                yield call.reply().ok();
            }
            case GRANT -> {
                long epoch = NumericArgs.parseLong(args, first + 1, 0, Long.MAX_VALUE / 2, "ERR Invalid epoch");
                // The source computed the lease after the previous reply, so it is measured from that reply.
                if (phase() != Phase.PAUSED || idleMs > NumericArgs.parseLong(args, first)) {
                    abort(AbortReason.PAUSE_TIMEOUT);
                    throw new CommandError(SyncSlots.UNKNOWN_TASK);
                }
                yield call.reply().integer(claim(epoch));
            }
            case REQUEST, BEGIN, IMPORTING, ENDED -> throw CommandError.syntax();
        };
    }

    private byte[] key(Args args) {
        byte[] key = args.copy(SyncSlots.FIRST_ARG_INDEX);
        if (!slots.set().get(Slots.slotOf(key))) {
            throw new CommandError("ERR The key is not in an importing slot");
        }
        return key;
    }

    /** Runs a write without the cluster check. The source aborts the migration if the reply is an error. */
    private CallOutcome write(EngineCall call, Args args) {
        Command command = Objects.requireNonNull(
                ports.commands().findOriginal(args.text(0).toLowerCase(Locale.ROOT)));
        // Any client can send these messages. Only the user of the cluster's own nodes needs no access to the keys.
        String masterUser = ports.config().text(ConfigKey.MASTERUSER);
        if (!call.session().user().name().equals(masterUser.isEmpty() ? "default" : masterUser)) {
            require(CommandCheck.Stage.PERMISSIONS, call, command, args);
        }
        require(CommandCheck.Stage.MEMORY, call, command, args);
        call.run(call.caller(), command, args);
        call.propagateNothing();
        return call.reply().done();
    }

    private void require(CommandCheck.Stage stage, EngineCall call, Command command, Args args) {
        Rejection rejection = ports.nestedCalls().check(stage, call.caller(), command, args);
        if (rejection != null) {
            throw new CommandError(rejection.text());
        }
    }

    /** Claims the slots at a config epoch above all that either node knows, and returns that epoch. */
    private long claim(long sourceEpoch) {
        ClusterState state = ports.state();
        state.currentEpoch(Math.max(state.maxEpoch(), sourceEpoch));
        state.bumpEpoch();
        long epoch = state.myself().configEpoch();
        ports.applyClaim(state.myself(), epoch, slots.set());
        partialData = false;
        ports.dataset().history().onSlotsImported(slots.set());
        ports.sendToReplicas(Args.of(SyncSlots.ENDED.message(id, epoch)));
        enter(Phase.SUCCEEDED);
        state.defer(ClusterTodo.BROADCAST);
        ports.host().applyChanges();
        return epoch;
    }

    private boolean abortIfObsolete() {
        if (!ports.myself().isMaster() || ports.isOffsetFrozen()) {
            return abort(AbortReason.FAILOVER);
        }
        KnownNode current = ports.ownerOf(slots.set());
        return (current == null || !current.id().equals(sourceId)) && abort(AbortReason.OWNER_CHANGED);
    }

    @Override
    void tick() {
        if (phase().isFinal()) {
            discardPartialData();
            if (isActive() && !partialData && ports.monotonicMs() - failedAtMs >= RETRY_DELAY_MS) {
                retry();
            }
        } else if (ports.isTimedOut(lastHeardMs)) {
            abort(AbortReason.TIMEOUT);
        } else if (!abortIfObsolete() && partialData && ports.monotonicMs() - notifiedAtMs >= NOTIFY_PERIOD_MS) {
            notifyReplicas();
        }
    }

    /** Deletes the keys of an aborted import. On a demoted node, the new master does that. */
    void discardPartialData() {
        if (partialData && phase().isFinal() && !ports.isOffsetFrozen()) {
            if (ports.myself().isMaster()) {
                ports.trim(slots.set());
                ports.sendToReplicas(Args.of(SyncSlots.ENDED.message(id, 0)));
            }
            partialData = false;
            owner.onTasksChanged();
        }
    }

    private void retry() {
        KnownNode current = ports.ownerOf(slots.set());
        if (!ports.myself().isMaster()) {
            abort(AbortReason.FAILOVER);
        } else if (current == null || current.isMyself()) {
            abort(AbortReason.OWNER_CHANGED);
        } else {
            retries++;
            startedAtMs = ports.nowMs();
            enter(Phase.HANDSHAKE);
            request(current);
        }
    }

    @Override
    void onEnded() {
        closeRequest();
        source = null; // the source's next request fails, and it closes the connection
        failedAtMs = ports.monotonicMs();
        owner.onTasksChanged();
    }
}
