package io.clusterjar.engine.site;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.FailedCommand;
import io.clusterjar.engine.core.PropagationPanicException;
import io.clusterjar.engine.core.SkippedWrite;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.replication.ReplicationGuard;
import io.clusterjar.engine.replication.ResyncGuard;
import io.clusterjar.engine.site.backup.ResyncProtection;
import io.clusterjar.engine.site.confirmation.Confirmations;
import io.clusterjar.engine.site.events.EventBacklog;
import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.engine.site.events.FormerMasterEvents;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.Quorum;
import io.clusterjar.engine.site.space.NodeSpace;
import io.clusterjar.engine.site.space.ReplicaSpace;
import io.clusterjar.engine.site.upstream.UpstreamHandshake;
import io.clusterjar.engine.site.upstream.UpstreamLogin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The guard of an edge machine without peers. Its node is the only copy, and confirms a write by one fsync. */
public final class MachineGuard implements ReplicationGuard {
    private static final String CONFIRM = SiteRequest.CONFIRM + " ";

    private final ServerConfig config;
    private final Memory memory;
    private final Dataset dataset;
    private final AppendOnlyFile aof;
    private final Replication replication;
    private final Confirmations confirmations;
    private final EventKeys events;
    private final FormerMasterEvents formerEvents;
    private final ResyncProtection resync;
    private final SkippedWrite skippedWrite;
    private final ReplicaSpace space;
    private UpstreamHandshake handshake = new UpstreamHandshake();

    public MachineGuard(
            Engine engine,
            Replication replication,
            AppendOnlyFile aof,
            SnapshotWriter snapshots,
            Disk disk,
            NodeSpace nodeSpace) {
        space = new ReplicaSpace(nodeSpace, false);
        config = engine.env().config();
        memory = engine.env().memory();
        dataset = engine.dataset();
        this.aof = aof;
        this.replication = replication;
        confirmations = new Confirmations(engine, replication, aof, new OwnDisk(), () -> true);
        events = new EventKeys(
                engine, replication::isLoading, bytes -> nodeSpace.tryAdd(bytes, DiskBudget.Level.NO_EVENTS));
        formerEvents = new FormerMasterEvents(engine, disk);
        resync = new ResyncProtection(engine, snapshots, disk, formerEvents, space);
        skippedWrite = new SkippedWrite(engine.env(), disk);
        dataset.attachSkippedWrite(skippedWrite);
        UpstreamLogin.protect(engine);
        if (engine.env().config().edge().confirmsReplies()) {
            AdminGuard.guardParameters(engine, "A machine that confirms its replies", List.of(AdminTable.AOF));
        }
    }

    @Override
    public @Nullable CallOutcome run(EngineCall call) {
        String request = call.args().count() == 3 && call.args().is(1, SiteRequest.OPTION)
                ? call.args().text(2)
                : "";
        if (request.equals(SiteRequest.EVENTS.name())) {
            if (replication.isLoading()) {
                throw new CommandError("LOADING Redis is loading the dataset in memory");
            }
            EventBacklog backlog = replication.isReplica()
                    ? new EventBacklog(formerEvents.count() + resync.countSavedEvents(), List.of())
                    : events.backlog();
            return call.reply().status(backlog.toString());
        } else if (!request.startsWith(CONFIRM)) {
            return Confirmations.outcome(call);
        }
        try {
            return confirmations.confirm(call, Long.parseLong(request.substring(CONFIRM.length())));
        } catch (NumberFormatException _) {
            throw CommandError.syntax();
        }
    }

    @Override
    public long countStrandedEvents() {
        return events.countStranded();
    }

    @Override
    public void onRoleChanged() {
        if (replication.isReplica()) {
            confirmations.onTermEnded();
        } else {
            formerEvents.settle();
        }
    }

    @Override
    public Handshake newHandshake() {
        handshake = new UpstreamHandshake();
        return handshake;
    }

    @Override
    public Space space() {
        return space;
    }

    @Override
    public boolean mayBePromoted() {
        return false;
    }

    @Override
    public ResyncGuard resync() {
        return resync;
    }

    @Override
    public void onSynchronised() {
        resync.onSynchronised();
        formerEvents.settle();
    }

    /** An undo needs a base of the AOF that precedes the transaction. */
    @Override
    public void beforeStream() {
        aof.rewriteIfScheduled();
    }

    @Override
    public String adviceFor(FailedCommand failed) {
        return handshake.adviceFor(failed, config);
    }

    @Override
    public void onStopped(FailedCommand failed) {
        if (failed.needsUndo() && !aof.discardUnpropagated()) {
            throw new PropagationPanicException("The AOF is off or failing, so the replica cannot undo a transaction"
                    + " of its master that has failed. It restarts from its files");
        }
        aof.flushAndSync(replication.rdbInfo()); // the stream can then continue even after a kill
    }

    @Override
    public boolean reloadData() {
        memory.onReleased();
        // The data has fitted before, and the budget may still count the garbage of the failed load.
        if (aof.isEnabled() && aof.canShutDown() && aof.reload(Memory.UNLIMITED)) {
            return true;
        }
        dataset.clear(); // a failed load leaves a part of the data
        return false;
    }

    @Override
    public void onFsynced() {
        confirmations.check();
        if (aof.isEnabled() && aof.canShutDown()) {
            resync.onStored();
            skippedWrite.onStored();
        }
    }

    private final class OwnDisk implements Quorum {
        @Override
        public boolean isActive() {
            return !replication.isReplica();
        }

        @Override
        public boolean isConfirmed(long offset) {
            return isActive() && replication.fsyncedOffset() >= offset;
        }

        @Override
        public boolean isAcknowledged(long offset) {
            return isActive();
        }

        @Override
        public int countStored(long offset) {
            return isConfirmed(offset) ? 1 : 0;
        }

        @Override
        public int quorum() {
            return 1;
        }

        @Override
        public void requestFsync(long offset) {}
    }
}
