package io.clusterjar.engine.cluster;

import static io.clusterjar.testing.RealServer.REDIS_7_2;
import static io.clusterjar.testing.RealServer.REDIS_7_4;
import static io.clusterjar.testing.RealServer.REDIS_8_8;
import static io.clusterjar.testing.RealServer.VALKEY_8_1;
import static io.clusterjar.testing.RealServer.VALKEY_9_1;

import io.clusterjar.testing.RealServer;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Elections that depend on timing. At a node timeout of one second, Valkey 9's delays are as short as the network's.
 * Each names the versions that leave node 3 a master, and those that leave it a replica. {@link ScenarioDriver}
 * describes the steps.
 */
enum ElectionScenario {
    DISTANT_REPLICA_BEATS_EMPTY_ONE(
            Set.of(REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
            Set.of(),
            "0 SET b kept; meet 0 6; delay 3 150",
            "0 CONFIG SET repl-diskless-sync-delay 1000; 6 CONFIG SET cluster-replica-validity-factor 0; "
                    + "6 CLUSTER REPLICATE @0",
            "node-timeout 1000; kill 0"),
    SMALLER_ID_WINS_AMONG_EQUAL_REPLICAS(
            Set.of(VALKEY_8_1, VALKEY_9_1),
            Set.of(),
            "0 SET b kept; 0 CONFIG SET repl-ping-replica-period 1000; 5 CLUSTER REPLICATE @0",
            "node-timeout 1000; kill 0"),
    REPLICA_MISSES_THE_EPOCH_OF_ITS_MASTER(
            Set.of(VALKEY_9_1),
            Set.of(VALKEY_8_1),
            "3 DEBUG DROP-CLUSTER-PACKET-FILTER -2; 0 CLUSTER BUMPEPOCH; elapse 300; kill 0; elapse 300; "
                    + "3 DEBUG DROP-CLUSTER-PACKET-FILTER -1; node-timeout 1000"),
    /** The long timeout leaves only the random pings, so few nodes learn the old master's role without a broadcast. */
    OLD_MASTER_FAILS_BACK_AT_ONCE(
            Set.of(REDIS_7_2, REDIS_7_4),
            Set.of(REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
            "node-timeout 15000; 3 CLUSTER FAILOVER; elapse 400; 0 CLUSTER FAILOVER; elapse 1000; node-timeout 1500");

    private final Set<RealServer> promoting;
    private final Set<RealServer> notPromoting;
    private final List<String> steps;

    ElectionScenario(Set<RealServer> promoting, Set<RealServer> notPromoting, String... steps) {
        this.promoting = promoting;
        this.notPromoting = notPromoting;
        this.steps = List.of(steps);
    }

    List<RealServer> servers() {
        return Stream.concat(promoting.stream(), notPromoting.stream()).sorted().toList();
    }

    /** Returns a line that {@link ClusterObservation} has after the last step. */
    String outcome(RealServer server) {
        return "node 3 sees @3 myself," + (promoting.contains(server) ? "master - 0-5460" : "slave @0");
    }

    Scenario record(RealServer server) {
        return Scenario.record(name(), server, driver -> steps.iterator());
    }
}
