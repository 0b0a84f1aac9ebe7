package io.clusterjar.engine.cluster.election;

import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;

/** Fake cluster state for election tests, configured through its fields. */
final class FakeElectionContext implements ElectionContext, ElectionActions {
    boolean master;
    boolean ownsSlots;
    boolean hasMaster = true;
    boolean masterFailed = true;
    boolean masterOwnsSlots = true;
    int quorum = 2;
    int rank;
    int shardRank;
    boolean siblingsSeeMasterFailed;
    long offset = 100;
    long dataAgeMs;
    long currentEpoch = 5;
    long lastVoteEpoch;
    long slotEpoch = 3;
    long nodeTimeoutMs = 2000;
    int validityFactor = 10;
    boolean noFailover;
    boolean site;
    ServerProfile profile = ServerProfile.REDIS_7_2;
    /** The recorded actions, in order. */
    final List<String> actions = new ArrayList<>();

    @Override
    public boolean has(ClusterFeature feature) {
        return profile.has(feature);
    }

    @Override
    public boolean isSite() {
        return site;
    }

    @Override
    public boolean isMaster() {
        return master;
    }

    @Override
    public boolean ownsSlots() {
        return ownsSlots;
    }

    @Override
    public boolean hasMaster() {
        return hasMaster;
    }

    @Override
    public boolean masterFailed() {
        return masterFailed;
    }

    @Override
    public boolean masterOwnsSlots() {
        return masterOwnsSlots;
    }

    @Override
    public int quorum() {
        return quorum;
    }

    @Override
    public int rank() {
        return rank;
    }

    @Override
    public int shardRank(long nowMs) {
        return shardRank;
    }

    @Override
    public boolean siblingsSeeMasterFailed() {
        return siblingsSeeMasterFailed;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public long dataAgeMs() {
        return dataAgeMs;
    }

    @Override
    public long currentEpoch() {
        return currentEpoch;
    }

    @Override
    public long nextEpoch() {
        return ++currentEpoch;
    }

    @Override
    public long lastVoteEpoch() {
        return lastVoteEpoch;
    }

    @Override
    public void lastVoteEpoch(long epoch) {
        lastVoteEpoch = epoch;
    }

    @Override
    public long maxEpochOf(SlotSet slots) {
        return slotEpoch;
    }

    @Override
    public long nodeTimeoutMs() {
        return nodeTimeoutMs;
    }

    @Override
    public int validityFactor() {
        return validityFactor;
    }

    @Override
    public long pingPeriodMs() {
        return 10_000;
    }

    @Override
    public boolean noFailover() {
        return noFailover;
    }

    @Override
    public void saveConfig() {
        actions.add("save " + lastVoteEpoch);
    }

    @Override
    public void requestVotes(boolean force) {
        actions.add(force ? "ask by force" : "ask");
    }

    @Override
    public void pongSiblings(long nowMs) {
        actions.add("announce");
    }

    @Override
    public void promote(long epoch, long nowMs) {
        actions.add("promote " + epoch);
    }

    @Override
    public void requestPause() {
        actions.add("request pause");
    }

    @Override
    public void pauseWrites(long untilMs) {
        actions.add("pause until " + untilMs);
    }

    @Override
    public void resumeWrites() {
        actions.add("resume");
    }

    @Override
    public void scheduleAdvance() {}
}
