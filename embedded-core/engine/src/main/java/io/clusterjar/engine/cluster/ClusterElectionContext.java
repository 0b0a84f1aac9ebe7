package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.election.ElectionContext;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeFlag;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.slot.SlotSet;

/** {@link ElectionContext} backed by the cluster state. */
final class ClusterElectionContext implements ElectionContext {
    private final ClusterState state;
    private final ClusterSettings settings;
    private final ClusterPorts ports;

    ClusterElectionContext(ClusterState state, ClusterSettings settings, ClusterPorts ports) {
        this.state = state;
        this.settings = settings;
        this.ports = ports;
    }

    @Override
    public boolean has(InjectedBug bug) {
        return settings.has(bug);
    }

    @Override
    public boolean isMaster() {
        return state.myself().isMaster();
    }

    @Override
    public boolean ownsSlots() {
        return state.myself().slots().count() > 0;
    }

    @Override
    public boolean hasMaster() {
        return state.myself().isReplica() && state.myself().master() != null;
    }

    @Override
    public boolean masterFailed() {
        KnownNode master = state.myself().master();
        return master != null && master.isFailed();
    }

    @Override
    public boolean masterOwnsSlots() {
        KnownNode master = state.myself().master();
        return master != null && master.slots().count() > 0;
    }

    @Override
    public int quorum() {
        return state.quorum();
    }

    @Override
    public int rank() {
        KnownNode myself = state.myself();
        KnownNode master = myself.master();
        int rank = 0;
        if (master != null && !has(InjectedBug.IGNORES_ITS_RANK)) {
            long offset = offset();
            for (KnownNode sibling : master.replicas()) {
                boolean winsTie = sibling.offset() == offset
                        && has(ClusterFeature.ORDERED_ELECTIONS)
                        && sibling.id().compareTo(myself.id()) < 0;
                if (sibling != myself
                        && !sibling.hasFlag(NodeFlag.NOFAILOVER)
                        && (sibling.offset() > offset || winsTie)) {
                    rank++;
                }
            }
        }
        return rank;
    }

    @Override
    public long offset() {
        return ports.replicationOffset();
    }

    @Override
    public long dataAgeMs() {
        return ports.masterIdleMs();
    }

    @Override
    public long currentEpoch() {
        return state.currentEpoch();
    }

    @Override
    public long lastVoteEpoch() {
        return state.lastVoteEpoch();
    }

    @Override
    public long maxEpochOf(SlotSet slots) {
        long max = Long.MIN_VALUE;
        SlotSet unclaimed = new SlotSet(slots);
        for (KnownNode node : state.nodes()) {
            int before = unclaimed.count();
            unclaimed.removeAll(state.claimedSlots(node));
            if (unclaimed.count() < before) {
                max = Math.max(max, node.configEpoch());
            }
        }
        return unclaimed.isEmpty() ? max : Math.max(max, -1);
    }

    @Override
    public long nodeTimeoutMs() {
        return settings.nodeTimeoutMs();
    }

    @Override
    public int validityFactor() {
        return settings.validityFactor();
    }

    @Override
    public long pingPeriodMs() {
        return settings.replicaPingPeriodMs();
    }

    @Override
    public boolean noFailover() {
        return settings.replicaNoFailover() || !ports.mayStandForElection();
    }

    @Override
    public boolean has(ClusterFeature feature) {
        return settings.profile().has(feature);
    }

    @Override
    public boolean isSite() {
        return settings.isSite();
    }

    @Override
    public int shardRank(long nowMs) {
        if (!has(ClusterFeature.ORDERED_ELECTIONS)) {
            return 0;
        }
        long validityMs = validityFactor() == 0 ? Long.MAX_VALUE : nodeTimeoutMs() * validityFactor();
        int rank = 0;
        for (KnownNode node : state.nodes()) {
            if (node.isFailed()
                    && nowMs - node.failMs() <= validityMs
                    && !node.slots().isEmpty()
                    && !node.replicas().isEmpty()
                    && node != state.myself().master()
                    && node.shardId().compareTo(state.myself().shardId()) < 0) {
                rank++;
            }
        }
        return rank;
    }

    @Override
    public boolean siblingsSeeMasterFailed() {
        KnownNode master = state.myself().master();
        return master != null
                && master.replicas().stream()
                        .allMatch(replica -> replica.isMyself() || replica.hasFlag(NodeFlag.MASTER_FAILED));
    }

    @Override
    public long manualTimeoutMs() {
        return settings.manualFailoverTimeoutMs();
    }
}
