package io.clusterjar.internal.launch;

import java.util.ArrayList;
import java.util.List;

/**
 * Forwards each event to a deployment's listeners in registration order. Allocates nothing while there are none.
 * Modified at safepoints only.
 */
final class CompositeListener implements DeploymentListener {
    private volatile DeploymentListener[] listeners = {};

    /** Adds a listener and removes expired ones. */
    void add(DeploymentListener listener) {
        List<DeploymentListener> all = new ArrayList<>(List.of(listeners));
        all.removeIf(DeploymentListener::isExpired);
        all.add(listener);
        listeners = all.toArray(new DeploymentListener[0]);
    }

    @Override
    public void onChange(String node) {
        for (DeploymentListener listener : listeners) {
            listener.onChange(node);
        }
    }

    @Override
    public void onEvent(String node, String event) {
        for (DeploymentListener listener : listeners) {
            listener.dispatch(target -> target.onEvent(node, event));
        }
    }

    @Override
    public void onVote(String voter, String candidateId, long epoch) {
        for (DeploymentListener listener : listeners) {
            listener.dispatch(target -> target.onVote(voter, candidateId, epoch));
        }
    }

    @Override
    public void onElectionStarted(String node, long epoch, int rank) {
        for (DeploymentListener listener : listeners) {
            listener.dispatch(target -> target.onElectionStarted(node, epoch, rank));
        }
    }

    @Override
    public void onElected(String node, long epoch, int votes) {
        for (DeploymentListener listener : listeners) {
            listener.dispatch(target -> target.onElected(node, epoch, votes));
        }
    }

    @Override
    public void onLeaderVote(String node, String master, String leaderId, long epoch) {
        for (DeploymentListener listener : listeners) {
            listener.dispatch(target -> target.onLeaderVote(node, master, leaderId, epoch));
        }
    }

    @Override
    public void onLeader(String node, String master, long epoch, boolean forced) {
        for (DeploymentListener listener : listeners) {
            listener.dispatch(target -> target.onLeader(node, master, epoch, forced));
        }
    }

    @Override
    public void onPromoted(String node, String master, String address, long epoch) {
        for (DeploymentListener listener : listeners) {
            listener.dispatch(target -> target.onPromoted(node, master, address, epoch));
        }
    }

    @Override
    public void onMasterSwitched(String node, String master, String address, long epoch) {
        for (DeploymentListener listener : listeners) {
            listener.dispatch(target -> target.onMasterSwitched(node, master, address, epoch));
        }
    }

    @Override
    public void onSentinelEvent(String node, String event, String message) {
        for (DeploymentListener listener : listeners) {
            listener.onSentinelEvent(node, event, message);
        }
    }

    @Override
    public void onScript(String node, List<String> args) {
        for (DeploymentListener listener : listeners) {
            listener.onScript(node, args);
        }
    }

    @Override
    public void onFailure(String node, Throwable failure) {
        for (DeploymentListener listener : listeners) {
            listener.onFailure(node, failure);
        }
    }
}
