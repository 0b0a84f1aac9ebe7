package io.clusterjar.replication;

import io.clusterjar.base.NodeLog;
import io.clusterjar.base.Warnings;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Connection;
import io.clusterjar.engine.saving.Loading;
import io.clusterjar.net.Address;
import io.clusterjar.net.Net;
import io.clusterjar.persistence.Source;
import io.clusterjar.persistence.Spool;
import io.clusterjar.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/**
 * The replica role of a node: it maintains the master link, loads RDBs and applies the replication stream.
 *
 * <p>A link that was in sync is reopened immediately after a failure; any other on the next one-second cron tick.
 */
final class ReplicaSide implements MasterLink.Owner {
    private final Replication replication;
    private final Net net;
    private final MasterLinkLog lines;
    private @Nullable Address master;
    private @Nullable MasterLink link;
    private @Nullable Connection applier;
    private final RespWriter raw = new RespWriter();
    private int streamDb;
    private int relayedBytes;
    private long relayedTotal;
    private boolean canContinue;
    private long lostAtMs;
    private long fullSyncs;

    ReplicaSide(Replication replication, Net net) {
        this.replication = replication;
        this.net = net;
        lines = new MasterLinkLog(replication.engine());
    }

    boolean isReplica() {
        return master != null;
    }

    @Nullable
    Address master() {
        return master;
    }

    boolean isLinkUp() {
        return link != null && link.state() == MasterLink.State.CONNECTED;
    }

    /** Returns the link state as {@code ROLE} reports it. */
    String stateLabel() {
        return link == null ? "connect" : link.state().label();
    }

    /** Returns the database that the stream's next command applies to. */
    int streamDb() {
        return applier == null ? streamDb : applier.session().database();
    }

    /** Sets the selected database for the stream after a partial resync. */
    void streamDb(int database) {
        streamDb = database;
    }

    /** Returns true if the data matches the replication ID and offset, so that a partial resync can be requested. */
    boolean canContinue() {
        return canContinue;
    }

    /** Returns the number of stream bytes received but not yet applied. */
    int unappliedBytes() {
        return raw.length() - relayedBytes;
    }

    @Nullable
    MasterLink link() {
        return link;
    }

    long fullSyncs() {
        return fullSyncs;
    }

    long lostAtMs() {
        return lostAtMs;
    }

    long lastInteractionMs() {
        MasterLink current = link;
        return current != null && current.state() == MasterLink.State.CONNECTED ? current.lastIoMs() : lostAtMs;
    }

    // ---- role changes

    /** Starts replicating from {@code newMaster}. The data is kept until the first synchronisation. */
    void follow(Address newMaster) {
        boolean wasMaster = master == null;
        if (isLinkUp()) {
            lostAtMs = replication.nowMs();
        }
        endLink();
        master = newMaster;
        replication.config().follows(newMaster.host() + " " + newMaster.port());
        if (wasMaster) {
            canContinue = true; // a demoted master attempts a partial resync with its own ID
            if (replication.history().backlog() == null) {
                replication.history().openBacklog(replication.config().number(ConfigKey.REPL_BACKLOG_SIZE), false);
            }
        }
        begin();
    }

    /** Connects to the master, if there is one and replication has started. */
    void begin() {
        if (link == null && replication.takesPart()) {
            connect(false);
        }
    }

    void leave() {
        endLink();
        master = null;
        replication.config().follows("");
        lostAtMs = 0;
    }

    void close() {
        MasterLink current = link;
        link = null;
        if (current != null) {
            current.close();
        }
        resetStream();
    }

    private void endLink() {
        lines.lost("", isLinkUp());
        MasterLink current = link;
        link = null;
        if (current != null) {
            if (current.isLoading()) {
                replication.loader().cancel();
            }
            current.close();
        }
        resetStream();
    }

    private void connect(boolean wasInSync) {
        Address to = master;
        if (to != null) {
            lines.connecting(to, wasInSync);
            link = new MasterLink(this, net, to);
        }
    }

    /** Discards incomplete commands, which the master will send again. */
    private void resetStream() {
        raw.truncate(0);
        relayedBytes = 0;
        relayedTotal = 0;
        Connection client = applier;
        if (client != null) {
            applier = null;
            streamDb = client.session().database();
            client.kill();
        }
    }

    // ---- cron

    void cron(long nowMs) {
        if (master == null) {
            return;
        }
        MasterLink current = link;
        if (current == null) {
            connect(false);
            return;
        }
        if (current.isLoading()) {
            current.sendSign();
        } else if (nowMs - current.lastIoMs() > replication.config().number(ConfigKey.REPL_TIMEOUT) * 1000
                && !holdsCommands()) {
            current.drop(MasterLinkLog.timedOut(current.state()));
        } else if (current.state() == MasterLink.State.CONNECTED) {
            acknowledge();
        }
    }

    /** Sends {@code REPLCONF ACK} to the master. */
    void acknowledge() {
        MasterLink current = link;
        if (current != null && current.state() == MasterLink.State.CONNECTED && current.wantsAcks()) {
            relayApplied();
            String applied = Long.toString(replication.offset());
            long logged = replication.loggedOffset();
            if (logged < 0) {
                current.send("REPLCONF", "ACK", applied);
            } else {
                current.send("REPLCONF", "ACK", applied, "FACK", Long.toString(logged));
            }
        }
    }

    // ---- link callbacks

    @Override
    public ServerConfig config() {
        return replication.config();
    }

    @Override
    public boolean handsOver() {
        return replication.failover().state() == Failover.State.RUNS;
    }

    @Override
    public String historyId() {
        return canContinue ? replication.history().id() : "?";
    }

    @Override
    public long nextOffset() {
        return canContinue ? replication.offset() + 1 : -1;
    }

    @Override
    public void onContinue(@Nullable String newId) {
        replication.failover().succeeded();
        ReplicationHistory history = replication.history();
        String changedId = history.id().equalsIgnoreCase(newId) ? null : newId;
        lines.continued(changedId);
        if (changedId != null) {
            history.renamed(changedId);
            replication.replicas().disconnectAll();
        }
        if (history.backlog() == null) {
            history.openBacklog(replication.config().number(ConfigKey.REPL_BACKLOG_SIZE), false);
        }
        canContinue = true;
    }

    @Override
    public void onFullSynchronisation() {
        replication.failover().succeeded();
        resetStream();
    }

    @Override
    public Spool spool() {
        return replication.snapshots().spool();
    }

    @Override
    public void onSnapshot(Source rdb, @Nullable String id, long offset, MasterLink.Loaded whenLoaded) {
        Loading.Manner manner = SnapshotLoading.manner(replication, id);
        if (manner == Loading.Manner.IN_PLACE) {
            canContinue = false; // until now the old data was intact and allowed a partial resync
            replication.replicas().disconnectAll();
            replication.history().closeBacklog(); // sub-replicas need a full resync too, even if loading fails
        }
        lines.loading(manner == Loading.Manner.IN_PLACE);
        replication.loader().begin(rdb, manner, true, (loaded, failure) -> {
            if (failure != null) {
                log().warning("Failed trying to load the MASTER synchronization DB: " + failure);
                whenLoaded.onLoaded(false);
                return;
            }
            replication.replicas().disconnectAll();
            replication.history().adopt(id, offset, replication.config().number(ConfigKey.REPL_BACKLOG_SIZE));
            replication.engine().dataReceived();
            streamDb = SnapshotLoading.streamDatabase(replication, loaded);
            fullSyncs++;
            canContinue = id != null;
            lines.loaded();
            whenLoaded.onLoaded(true);
        });
    }

    @Override
    public void finishLoading() {
        replication.loader().finish();
    }

    @Override
    public void onConnected() {
        if (link != null) {
            applier(link); // the master counts as a client even before it sends a command
        }
    }

    private Connection applier(MasterLink through) {
        Connection current = applier;
        if (current == null) {
            current = replication.engine().openMaster(through.stream());
            current.session().database(streamDb);
            current.onClosed(this::onApplierClosed);
            current.onResumed(() -> {
                passOn();
                through.endIfLost();
            });
            applier = current;
        }
        return current;
    }

    private void onApplierClosed() {
        MasterLink current = link;
        Connection ended = applier;
        applier = null;
        if (ended != null) {
            streamDb = ended.session().database();
            canContinue &= !ended.lostTrack(); // receiving the same bytes again would not help
        }
        if (current != null) {
            current.drop("");
        }
    }

    @Override
    public void onCommands(byte[] bytes, int offset, int length) {
        MasterLink source = link;
        if (source == null) {
            return;
        }
        replication.engine().stats().netReplInputBytes += length;
        Connection client;
        try {
            client = applier(source);
            raw.raw(bytes, offset, length);
        } catch (OutOfMemoryError e) {
            starved(e);
            return;
        }
        client.feed(bytes, offset, length);
        if (link == source) { // otherwise a command has closed the link
            passOn();
        }
    }

    @Override
    public boolean holdsCommands() {
        return unappliedBytes() > 0 && replication.engine().innerCalls().isSuspended();
    }

    private void passOn() {
        try {
            relayApplied();
            raw.drop(relayedBytes);
            relayedBytes = 0;
        } catch (OutOfMemoryError e) {
            starved(e);
        }
    }

    /**
     * Forces a full resync of this node and its replicas, because part of the stream was lost or only partly relayed.
     */
    private void starved(OutOfMemoryError error) {
        awaitMemory();
        canContinue = false;
        replication.loseTrack();
        MasterLink current = link;
        if (current != null) {
            current.drop("out of memory applying the replication stream of master " + master);
        }
        Warnings.log(log(), "Out of memory applying the replication stream; starting a full resync", error);
    }

    /** Appends the applied bytes to this node's own stream. A transaction counts only when it is complete. */
    private void relayApplied() {
        Connection client = applier;
        if (client == null) {
            return;
        }
        int applied = (int) (client.appliedBytes() - relayedTotal);
        replication.engine().relay(raw.buffer(), relayedBytes, applied);
        relayedBytes += applied;
        relayedTotal += applied;
    }

    @Override
    public void onLost(String why) {
        boolean wasInSync = canContinue && link != null && link.wasConnected();
        boolean wasAsked = link != null && link.hasAsked();
        lines.lost(why, link != null && link.wasConnected());
        link = null;
        resetStream();
        if (handsOver()) {
            if (wasAsked) {
                replication.failover().abort("Failover target rejected psync request");
            } else { // retry until the target is back or the failover is aborted
                replication.engine().timers().after(Failover.PERIOD_MS, this::begin);
            }
        } else if (wasInSync) {
            lostAtMs = replication.nowMs();
            connect(true);
        }
    }

    @Override
    public void awaitMemory() {
        replication.engine().memory().await();
    }

    @Override
    public NodeLog log() {
        return replication.engine().log();
    }

    @Override
    public long nowMs() {
        return replication.nowMs();
    }
}
