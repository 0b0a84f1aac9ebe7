package io.clusterjar.engine.replication;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.command.Timeouts;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.List;

/** Handlers for the replication commands, which delegate to {@link Replication}. */
public final class ReplicationCommands implements CommandGroup {
    private static final int MAX_PORT = 65535;

    private final NodeEnvironment env;
    private final Replication replication;

    public ReplicationCommands(NodeEnvironment env, Replication replication) {
        this.env = env;
        this.replication = replication;
    }

    @Override
    public CommandDefinition[] definitions() {
        return ReplicationCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        EngineCall engineCall = EngineCall.of(call);
        return switch ((ReplicationCommand) definition) {
            case PSYNC -> psync(engineCall);
            case SYNC -> sync(engineCall);
            case REPLCONF -> replconf(engineCall);
            case REPLICAOF, SLAVEOF -> replicaof(engineCall);
            case FAILOVER -> failover(engineCall);
            case ROLE -> role(engineCall);
            case WAIT -> waitForReplicas(engineCall);
            case WAITAOF -> waitForAof(engineCall);
        };
    }

    // ---- synchronisation

    private CallOutcome psync(EngineCall call) {
        Args args = call.args();
        String id = args.text(1);
        if (isAttachedReplica(call.connection())) {
            return call.noReply();
        }
        if (args.count() > 3 && args.is(3, "failover")) {
            takeOver(call, id);
        }
        ReplicaLink link = replication.replicas().linkOf(call.connection());
        checkCanSynchronise(link);
        long from = NumericArgs.parseLong(args, 2);
        markAsReplica(call, link);
        link.usesPsync(true);
        replication.replicas().handlePsync(link, id, from);
        return call.noReply();
    }

    /** Handles {@code PSYNC ... FAILOVER}, with which the demoted master promotes this node. */
    private void takeOver(EngineCall call, String id) {
        env.log().notice("Failover request received for replid " + id + ".");
        if (!replication.isReplica()) {
            throw new CommandError("ERR PSYNC FAILOVER can't be sent to a master.");
        }
        if (!replication.mayBePromoted()) {
            throw new CommandError("ERR An edge machine does not take over from its master. Use FAILOVER TO with"
                    + " another replica");
        }
        if (!id.equalsIgnoreCase(replication.replState().id())) {
            throw new CommandError("ERR PSYNC FAILOVER replid must match my replid.");
        }
        becomeMaster(call, "failover");
    }

    private void becomeMaster(EngineCall call, String cause) {
        if (replication.isReplica()) {
            replication.becomeMaster();
            env.log()
                    .notice("MASTER MODE enabled (" + cause + " request from '"
                            + call.connection().describe() + "')");
        }
    }

    private void markAsReplica(EngineCall call, ReplicaLink link) {
        env.log().progress("Replica " + link.address() + " asks for synchronization");
        call.connection().becomeReplica();
    }

    private CallOutcome sync(EngineCall call) {
        if (isAttachedReplica(call.connection())) {
            return call.noReply();
        }
        ReplicaLink link = replication.replicas().linkOf(call.connection());
        checkCanSynchronise(link);
        markAsReplica(call, link);
        replication.replicas().requestFullResync(link);
        return call.noReply();
    }

    private boolean isAttachedReplica(Connection connection) {
        ReplicaLink link = replication.replicas().find(connection);
        return link != null && link.state() != ReplicaLink.State.ANNOUNCED;
    }

    private void checkCanSynchronise(ReplicaLink link) {
        if (replication.failover().state() != CoordinatedFailover.State.NONE) {
            throw new CommandError("NOMASTERLINK Can't SYNC while failing over");
        }
        if (replication.isReplica() && !replication.isMasterLinkUp()) {
            throw new CommandError("NOMASTERLINK Can't SYNC while not connected with my master");
        }
        ReplicationGuard guard = replication.guard();
        if (guard != null && !guard.mayFeed(link.connection())) {
            throw new CommandError("NOMASTERLINK Can't SYNC before my data is known to be the newest");
        }
        if (link.isRevoked()) {
            throw new CommandError("NOMASTERLINK The term has ended since the handshake began");
        }
        if (link.connection().hasPendingOutput()) {
            throw new CommandError("ERR SYNC and PSYNC are invalid with pending output");
        }
        if (link.functionsOnly() && !link.supportsEof()) {
            throw new CommandError("ERR Filtered replica requires EOF capability");
        }
    }

    private CallOutcome replconf(EngineCall call) {
        Args args = call.args();
        if (args.count() % 2 == 0) {
            throw CommandError.syntax();
        }
        ReplicationGuard guard = replication.guard();
        CallOutcome guarded = guard == null ? null : guard.run(call);
        if (guarded == null) {
            guarded = replication.offerToMachine(call);
        }
        if (guarded != null) {
            return guarded;
        }
        for (int i = 1; i < args.count(); i += 2) {
            if (args.is(i, "ack")) {
                return acknowledge(call, i);
            }
            if (args.is(i, "getack")) {
                ReplicationGuard.Replica rules = replication.replicaRole().guard();
                if (rules != null
                        && call.connection().kind() == Caller.Kind.MASTER
                        && !rules.onGetAck(args.text(i + 1))) {
                    return call.noReply();
                }
                replication.replicaRole().sendAck();
                return call.noReply();
            }
            ReplicaLink link = replication.replicas().linkOf(call.connection());
            replication.replicas().applyOption(link, args, i);
        }
        return call.reply().ok();
    }

    private CallOutcome acknowledge(EngineCall call, int index) {
        ReplicaLink link = replication.replicas().find(call.connection());
        if (link != null && link.state() != ReplicaLink.State.ANNOUNCED) {
            try {
                Args args = call.args();
                if (index + 3 < args.count() && args.is(index + 2, "fack")) {
                    link.onFsyncAck(NumericArgs.parseLong(args, index + 3));
                }
                replication.replicas().onAck(link, NumericArgs.parseLong(args, index + 1));
                ReplicationGuard guard = replication.guard();
                if (guard != null && link.isOnline()) {
                    String term = index + 5 < args.count() && args.is(index + 4, "term") ? args.text(index + 5) : "";
                    guard.onReplicaSpace(call.connection(), index + 7 < args.count() && args.is(index + 6, "disk"));
                    guard.onAck(call.connection(), term, link.ackOffset(), link.fsyncedOffset());
                }
            } catch (CommandError notANumber) {
                return call.noReply(); // as in Redis, an ACK never gets a reply
            }
        }
        return call.noReply();
    }

    // ---- roles

    private CallOutcome replicaof(EngineCall call) {
        Args args = call.args();
        if (call.clusterEnabled()) {
            throw new CommandError("ERR REPLICAOF not allowed in cluster mode.");
        }
        if (replication.failover().state() != CoordinatedFailover.State.NONE) {
            throw new CommandError("ERR REPLICAOF not allowed while failing over.");
        }
        if (args.is(1, "no") && args.is(2, "one")) {
            becomeMaster(call, "user");
            return call.reply().ok();
        }
        if (isAttachedReplica(call.connection())) {
            throw new CommandError("ERR Command is not valid when client is a replica.");
        }
        int port = (int) NumericArgs.parseLong(args, 2, 0, MAX_PORT, "ERR Invalid master port");
        Address master = call.connection().untranslate(new Address(args.text(1), port));
        if (master.equals(replication.master())) {
            return call.reply().status("OK Already connected to specified master");
        }
        replication.replicateFrom(master);
        env.log()
                .progress("REPLICAOF " + master + " enabled (user request from '"
                        + call.connection().describe() + "')");
        return call.reply().ok();
    }

    private CallOutcome failover(EngineCall call) {
        if (call.clusterEnabled()) {
            throw new CommandError("ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.");
        }
        replication.failover().execute(call);
        return call.reply().ok();
    }

    private CallOutcome role(EngineCall call) {
        Reply reply = call.reply();
        Address master = replication.master();
        if (master == null) {
            List<ReplicaLink> online = new ArrayList<>();
            for (ReplicaLink link : replication.replicas().attached()) {
                if (replication.replicas().isReportedOnline(link)) {
                    online.add(link);
                }
            }
            reply.array(3);
            reply.bulk("master");
            reply.integer(replication.offset());
            reply.array(online.size());
            for (ReplicaLink link : online) {
                reply.array(3);
                reply.bulk(link.ipFor(call.connection()));
                reply.bulkInteger(link.portFor(call.connection()));
                reply.bulkInteger(link.ackOffset());
            }
            return reply.done();
        }
        Address translated = call.connection().translate(master);
        reply.array(5);
        reply.bulk("slave");
        reply.bulk(translated.host());
        reply.integer(translated.port());
        reply.bulk(replication.replicaRole().stateLabel());
        return reply.integer(replication.isMasterLinkUp() ? replication.offset() : -1);
    }

    // ---- WAIT and WAITAOF

    private CallOutcome waitForReplicas(EngineCall call) {
        if (replication.isReplica()) {
            throw new CommandError(
                    "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a "
                            + "replica is configured to be writable (which is not the default) writes to replicas "
                            + "are just local and are not propagated.");
        }
        long numReplicas = NumericArgs.parseLong(call.args(), 1);
        long timeoutMs = Timeouts.ms(call, 2);
        return await(call, false, numReplicas, timeoutMs, AckWaiters.AckType.APPLIED);
    }

    private CallOutcome waitForAof(EngineCall call) {
        long local =
                NumericArgs.parseLong(call.args(), 1, 0, 1, "ERR value is out of range, value must between 0 and 1");
        long numReplicas =
                NumericArgs.parseLong(call.args(), 2, 0, Long.MAX_VALUE, "ERR value is out of range, must be positive");
        long timeoutMs = Timeouts.ms(call, 3);
        if (replication.isReplica()) {
            throw new CommandError("ERR WAITAOF cannot be used with replica instances. Please also note that writes to"
                    + " replicas are just local and are not propagated.");
        }
        if (local == 1 && !call.config().flag(ConfigKey.APPENDONLY)) {
            throw new CommandError(AckWaiters.AOF_DISABLED);
        }
        return await(call, local == 1, numReplicas, timeoutMs, AckWaiters.AckType.FSYNCED);
    }

    private CallOutcome await(
            EngineCall call, boolean local, long numReplicas, long timeoutMs, AckWaiters.AckType type) {
        Connection client = call.connection();
        AckWaiters waiters = replication.waiters();
        long offset = client.lastWriteOffset();
        if (waiters.isReached(offset, local, numReplicas, type) || !call.mayBlock()) {
            waiters.writeReply(call.reply().out(), offset, type);
            return call.reply().done();
        }
        waiters.add(client, offset, local, numReplicas, type);
        replication.scheduleGetAck();
        return call.park(timeoutMs, () -> waiters.writeReply(client.out(), offset, type), () -> waiters.remove(client));
    }
}
