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
 * What a node does as a replica: it keeps a link to its master, loads snapshots and applies the stream.
 *
 * <p>A lost link is opened again at once when it had been in sync, else at the next second.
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

    /** As {@code ROLE} names it. */
    String stateLabel() {
        return link == null ? "connect" : link.state().label();
    }

    /** The database that the stream's next command applies to. */
    int streamDb() {
        return applier == null ? streamDb : applier.session().database();
    }

    /** Says what the stream goes on with that this node will ask for. */
    void streamDb(int database) {
        streamDb = database;
    }

    /** Whether the history of this node is one that its master may be asked to go on with. */
    boolean canContinue() {
        return canContinue;
    }

    /** Bytes of the stream that came in and are not yet applied. */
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

    // ---- the role

    /** Follows {@code newMaster}; the data are kept until the first synchronisation. */
    void follow(Address newMaster) {
        boolean wasMaster = master == null;
        if (isLinkUp()) {
            lostAtMs = replication.nowMs();
        }
        endLink();
        master = newMaster;
        replication.config().follows(newMaster.host() + " " + newMaster.port());
        if (wasMaster) {
            canContinue = true; // a master that steps down offers its own history
            if (replication.history().backlog() == null) {
                replication.history().openBacklog(replication.config().number(ConfigKey.REPL_BACKLOG_SIZE), false);
            }
        }
        begin();
    }

    /** Connects to the master, if there is one and the node takes part already. */
    void begin() {
        if (link == null && replication.takesPart()) {
            connect(false);
        }
    }

    /** Follows nobody any more. */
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

    /** Bytes of commands that were not complete are void: the master sends them again. */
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

    // ---- once a second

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

    /** Tells the master how far this node is. */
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

    // ---- what the link tells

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
            canContinue = false; // until here the old data are there, and their history can be gone on with
            replication.replicas().disconnectAll();
            replication.history().closeBacklog(); // nor can theirs, even if the snapshot cannot be loaded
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
            applier(link); // the master is a client from now on, even if it sends nothing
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
            canContinue &= !ended.lostTrack(); // the same bytes would be of no more use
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
        if (link == source) { // else a command has ended it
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

    /** Something of the stream is missing now, or was told to this node's own replicas by halves: all begin anew. */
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

    /** What was applied is now part of this node's history too. A transaction counts when it is whole. */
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
            } else { // somebody may bring the other back, or call it off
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
