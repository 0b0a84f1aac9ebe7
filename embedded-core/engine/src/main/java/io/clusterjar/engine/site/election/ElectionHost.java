package io.clusterjar.engine.site.election;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.ShardRoutes;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.Membership;
import io.clusterjar.engine.cluster.gossip.NodeFlag;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.Copy;
import io.clusterjar.engine.site.rules.CopyPosition;
import io.clusterjar.engine.site.rules.Election;
import io.clusterjar.engine.site.rules.ElectionPorts;
import io.clusterjar.engine.site.rules.MasterRules;
import io.clusterjar.engine.site.rules.PollResult;
import io.clusterjar.engine.site.rules.PollResult.NoReport;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.site.slots.SlotOwner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Connects an {@link Election} to the network, and publishes its results in gossip. Confined to the node's thread. */
public final class ElectionHost implements ElectionPorts, PollLink.Receiver {
    /** The node timeouts for which the news that most of the site misses a node stays valid. */
    private static final int ABSENCE_TIMEOUTS = 2;
    /** The duration from which an fsync counts as hanging. */
    private static final long HUNG_FSYNC_MS = 2000;

    private final Engine engine;
    private final ServerConfig config;
    private final Net net;
    private final ClusterAgent cluster;
    private final Replication replication;
    private final AppendOnlyFile aof;
    private final BooleanSupplier isDiskFull;
    private final SlotOwner slots;
    private final Election election;
    private final Map<String, PollLink> links = new HashMap<>();

    private List<String> absent = List.of();
    private long absentUntilMs;
    private boolean uncompared;

    public ElectionHost(
            Engine engine,
            Net net,
            ClusterAgent cluster,
            Replication replication,
            AppendOnlyFile aof,
            BooleanSupplier isDiskFull,
            SlotOwner slots,
            Copy copy,
            MasterRules master) {
        this.engine = engine;
        config = engine.env().config();
        this.net = net;
        this.cluster = cluster;
        this.replication = replication;
        this.aof = aof;
        this.isDiskFull = isDiskFull;
        this.slots = slots;
        election = new Election(copy, master, this);
    }

    public Election election() {
        return election;
    }

    /** Handles {@link SiteRequest#ABSENT}. */
    public void setAbsent(List<String> ids) {
        absent = ids;
        absentUntilMs = engine.env().monotonicMs() + ABSENCE_TIMEOUTS * nodeTimeoutMs();
    }

    /** Records whether this copy votes for a position that it could not compare with all members. */
    public void onVote(@Nullable CopyPosition position) {
        uncompared |= !election.hold().isProven(position);
    }

    public boolean isUncompared() {
        return uncompared;
    }

    private KnownNode myself() {
        return cluster.state().myself();
    }

    private @Nullable KnownNode find(String id) {
        for (KnownNode node : cluster.state().nodes()) {
            if (node.id().startsWith(id)) {
                return node;
            }
        }
        return null;
    }

    private long nodeTimeoutMs() {
        return config.number(ConfigKey.CLUSTER_NODE_TIMEOUT);
    }

    @Override
    public String id() {
        return Term.memberOf(cluster.id());
    }

    @Override
    public int nodeTimeoutTicks() {
        return Math.clamp(nodeTimeoutMs() / Membership.CRON_PERIOD_MS, 2, Integer.MAX_VALUE);
    }

    @Override
    public boolean isMaster() {
        return myself().isMaster();
    }

    @Override
    public @Nullable String masterId() {
        KnownNode master = myself().master();
        return master == null ? null : Term.memberOf(master.id());
    }

    @Override
    public List<String> routedCopies() {
        KnownNode master = isMaster() ? myself() : myself().master();
        List<String> ids = new ArrayList<>();
        for (KnownNode node : cluster.state().nodes()) {
            if (!node.isMyself() && (node.isInShardOf(myself()) || (master != null && node.master() == master))) {
                ids.add(Term.memberOf(node.id()));
            }
        }
        return ids;
    }

    @Override
    public boolean isLinkUp() {
        return replication.isMasterLinkUp();
    }

    @Override
    public boolean cannotStore() {
        return aof.failure() != null
                || aof.pendingSyncMs() >= HUNG_FSYNC_MS
                || engine.isHeapFull()
                || isDiskFull.getAsBoolean();
    }

    @Override
    public boolean standsLast() {
        return !isMaster() && config.flag(ConfigKey.CLUSTER_REPLICA_NO_FAILOVER);
    }

    /** Each machine has one shard and equally many nodes. Of two machines, one can have most masters. */
    @Override
    public boolean reachesSite() {
        int shards = 0;
        int masters = 0;
        int nodes = 0;
        for (KnownNode node : cluster.state().nodes()) {
            int reached = node.hasFlag(NodeFlag.FAIL | NodeFlag.PFAIL | NodeFlag.NOADDR | NodeFlag.HANDSHAKE) ? 0 : 1;
            nodes += reached;
            if (!node.slots().isEmpty()) {
                shards++;
                masters += reached;
            }
        }
        return 2 * masters > shards || 2 * nodes > shards * config.edge().siteCopies();
    }

    /** Gossip is quicker than the driver, but flags no failure while most masters are missing. */
    @Override
    public boolean isAbsent(String id) {
        KnownNode node = find(id);
        return (absent.contains(id) && engine.env().monotonicMs() < absentUntilMs)
                || (node != null
                        && node.isFailed()
                        && engine.env().steadyMs() - node.failMs() < ABSENCE_TIMEOUTS * nodeTimeoutMs());
    }

    @Override
    public void poll(String id) {
        KnownNode node = find(id);
        int port = node == null ? 0 : node.port(config.flag(ConfigKey.TLS_REPLICATION));
        if (node == null || node.ip().isEmpty() || port == 0) {
            stopPolling(id);
            election.onResult(id, NoReport.UNREACHABLE);
            return;
        }
        Address address = new Address(node.ip(), port);
        PollLink link = links.get(id);
        if (link == null || !link.isReusable(address)) {
            if (link != null && link.isUnaccepted()) {
                cluster.stateMachine().membership().redial(node, engine.env().steadyMs());
            }
            stopPolling(id);
            link = new PollLink(net, config, id, address, this);
            links.put(id, link);
        }
        link.poll();
    }

    @Override
    public void stopPolling(String id) {
        PollLink link = links.remove(id);
        if (link != null) {
            link.close();
        }
    }

    @Override
    public void onResult(String id, PollResult result) {
        if (id.equals(masterId()) && (result == NoReport.UNREACHABLE || result == NoReport.LOADING)) {
            replication.resetResyncBackoff(); // a restart may remove the cause
        }
        election.onResult(id, result);
    }

    /** A master can reject new connections, for example after a change of its password, and still feed its replicas. */
    @Override
    public void onFailure(String id, boolean rejected) {
        if (rejected && id.equals(masterId()) && isLinkUp()) {
            election.onResult(id, NoReport.BUSY);
        } else {
            election.onDisconnected(id);
        }
    }

    @Override
    public void follow(Ballot ballot) {
        KnownNode master = find(ballot.master());
        if (master != null) {
            engine.env().log().notice("Following the master of term " + ballot);
            ShardRoutes.follow(cluster, master, ballot.epoch(), slots.routedOwner());
        }
    }

    @Override
    public void connect() {
        if (!replication.isResyncing()) {
            replication.connectToMaster();
        }
    }

    @Override
    public void reconnect() {
        if (!replication.isResyncing()) {
            replication.reconnect();
        }
    }

    @Override
    public long epoch() {
        return myself().configEpoch();
    }

    @Override
    public void stand(long aboveEpoch) {
        KnownNode owner = slots.routedOwner();
        if (owner != null || isMaster()) {
            engine.env().log().notice("Standing for election, because the shard has no master that makes progress");
            absent = List.of();
            ShardRoutes.lead(cluster, aboveEpoch, owner);
        }
    }
}
