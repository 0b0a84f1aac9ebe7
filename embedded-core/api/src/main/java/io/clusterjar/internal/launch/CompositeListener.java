package io.clusterjar.internal.launch;

import java.util.List;

/** Forwards each event to two listeners in order. */
record CompositeListener(DeploymentListener first, DeploymentListener second) implements DeploymentListener {
    static DeploymentListener of(DeploymentListener first, DeploymentListener second) {
        return first == NONE ? second : second == NONE ? first : new CompositeListener(first, second);
    }

    /** Returns {@code all} without its expired listeners. */
    static DeploymentListener withoutExpired(DeploymentListener all) {
        if (all instanceof CompositeListener composite) {
            return of(withoutExpired(composite.first), withoutExpired(composite.second));
        }
        return all.isExpired() ? NONE : all;
    }

    @Override
    public void onChange(String node) {
        first.onChange(node);
        second.onChange(node);
    }

    @Override
    public void onEvent(String node, String event) {
        first.onEvent(node, event);
        second.onEvent(node, event);
    }

    @Override
    public void onVote(String voter, String candidateId, long epoch) {
        first.onVote(voter, candidateId, epoch);
        second.onVote(voter, candidateId, epoch);
    }

    @Override
    public void onElectionStarted(String node, long epoch, int rank) {
        first.onElectionStarted(node, epoch, rank);
        second.onElectionStarted(node, epoch, rank);
    }

    @Override
    public void onElected(String node, long epoch, int votes) {
        first.onElected(node, epoch, votes);
        second.onElected(node, epoch, votes);
    }

    @Override
    public void onLeaderVote(String node, String master, String leaderId, long epoch) {
        first.onLeaderVote(node, master, leaderId, epoch);
        second.onLeaderVote(node, master, leaderId, epoch);
    }

    @Override
    public void onLeader(String node, String master, long epoch, boolean forced) {
        first.onLeader(node, master, epoch, forced);
        second.onLeader(node, master, epoch, forced);
    }

    @Override
    public void onPromoted(String node, String master, String address, long epoch) {
        first.onPromoted(node, master, address, epoch);
        second.onPromoted(node, master, address, epoch);
    }

    @Override
    public void onMasterSwitched(String node, String master, String address, long epoch) {
        first.onMasterSwitched(node, master, address, epoch);
        second.onMasterSwitched(node, master, address, epoch);
    }

    @Override
    public void onSentinelEvent(String node, String event, String message) {
        first.onSentinelEvent(node, event, message);
        second.onSentinelEvent(node, event, message);
    }

    @Override
    public void onScript(String node, List<String> args) {
        first.onScript(node, args);
        second.onScript(node, args);
    }

    @Override
    public void onFailure(String node, Throwable failure) {
        first.onFailure(node, failure);
        second.onFailure(node, failure);
    }
}
