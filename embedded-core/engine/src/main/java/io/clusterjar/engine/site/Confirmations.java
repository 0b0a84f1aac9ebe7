package io.clusterjar.engine.site;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.replication.Replication;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Implements {@link SiteRequest#CONFIRM}, on a single machine and in a site. Confined to the node's thread. */
final class Confirmations {
    private static final long MAX_TIMEOUT_MS = 86_400_000;

    private final Engine engine;
    private final Replication replication;
    private final AppendOnlyFile aof;
    /** Null on a single machine. */
    private final @Nullable MasterRules master;

    private final Waiters waiters;
    /** The number of commands that each connection had completed when this node last stopped being a master. */
    private final Map<Long, Long> commandsAtDemotion = new HashMap<>();

    Confirmations(Engine engine, Replication replication, AppendOnlyFile aof, @Nullable MasterRules master) {
        this.engine = engine;
        this.replication = replication;
        this.aof = aof;
        this.master = master;
        waiters = new Waiters(engine.blockedClients());
    }

    CallOutcome confirm(EngineCall call, long timeoutMs) {
        if (timeoutMs < 1 || timeoutMs > MAX_TIMEOUT_MS) {
            throw new CommandError("ERR timeout is out of range");
        }
        Connection client = call.connection();
        if (replication.isReplica()
                || commandsAtDemotion.getOrDefault(client.id(), -1L) == client.completedCommands()) {
            throw new CommandError("ERR the master was replaced");
        }
        long offset = replication.offset(); // also what the command has read
        aof.requestFsync(offset);
        if (master != null) {
            master.requestFsync(offset);
        }
        return waiters.await(call, timeoutMs, () -> isConfirmed(offset) ? "OK" : null, () -> obstacle(offset));
    }

    private boolean isConfirmed(long offset) {
        return master != null ? master.isConfirmed(offset) : replication.fsyncedOffset() >= offset;
    }

    private String obstacle(long offset) {
        if (master == null) {
            return "ERR the disk has not fsynced it";
        }
        int count = master.countStored(offset);
        return count < master.quorum()
                ? "ERR " + count + " of the " + master.quorum() + " required copies fsynced it"
                : "ERR the copies of its shard are being changed";
    }

    /** Replies to the clients whose writes are now confirmed. */
    void check() {
        waiters.check();
    }

    /** Keeps a later term from confirming a write that a full resync has erased meanwhile. */
    void onDemoted() {
        waiters.failAll("ERR the master was replaced");
        commandsAtDemotion.clear();
        for (Connection connection : engine.connections().all()) {
            commandsAtDemotion.put(connection.id(), connection.completedCommands());
        }
    }
}
