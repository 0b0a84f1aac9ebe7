package io.clusterjar.clients.modules;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.util.function.IntConsumer;

/** Takes a client's filters, sketches, series and vector sets through a resharding and a failover. */
final class DataTypeScenario {
    /** The hash tag of the keys that move and fail over. */
    static final String TAG = "{shop}";

    private DataTypeScenario() {}

    /**
     * Runs four rounds, which are numbered from 1.
     *
     * @param write adds the item of a round to each value
     * @param check asserts that the values have the items of all rounds up to the given one
     */
    static void run(EmbeddedCluster cluster, IntConsumer write, IntConsumer check) {
        IntConsumer round = write.andThen(check);
        round.accept(1);

        ClusterNode source = cluster.masterOf(TAG);
        ClusterNode target = cluster.masters().stream()
                .filter(node -> !node.equals(source))
                .findFirst()
                .orElseThrow();
        cluster.reshard(TAG).to(target);
        round.accept(2);

        cluster.await().replicated();
        target.crash();
        cluster.await().fastForward().masterOf(TAG).isNot(target);
        cluster.await().untilAsserted(() -> check.accept(2));
        round.accept(3);

        target.restart();
        cluster.await().converged();
        cluster.reshard(TAG).to(source);
        round.accept(4);
    }
}
