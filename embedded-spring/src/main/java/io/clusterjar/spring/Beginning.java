package io.clusterjar.spring;

import io.clusterjar.Backstage;
import io.clusterjar.RedisDeployment;
import java.util.List;

/** A bean that records the state of a deployment after its last cleanup. */
final class Beginning {
    private volatile Moment last;

    /**
     * A snapshot for change detection.
     *
     * @param events the recent node events
     * @param faults the number of network faults so far, including healed ones
     */
    private record Moment(List<String> events, long faults) {
        static Moment of(RedisDeployment deployment) {
            return new Moment(deployment.recentEvents(), Backstage.faultsBegun(deployment));
        }
    }

    Beginning(RedisDeployment deployment) {
        last = Moment.of(deployment);
    }

    void note(RedisDeployment deployment) {
        last = Moment.of(deployment);
    }

    /** Returns true if nothing has happened since then that could have broken client connections. */
    boolean isStill(RedisDeployment deployment) {
        return deployment.faults().isEmpty() && Moment.of(deployment).equals(last);
    }
}
