package io.clusterjar.engine.persistence;

import static io.clusterjar.engine.persistence.VersionedData.body;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Fails over in both directions within a cluster of an embedded node and the server that it emulates. */
class VersionFailoverTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Runs the versions concurrently, because each waits several seconds for the real server's timers. */
    @TestFactory
    List<DynamicTest> shouldKeepTheDataWhenEachSideSucceedsTheOther() {
        return Stream.of(RealServer.REDIS_7_4, RealServer.REDIS_8_8, RealServer.VALKEY_8_1, RealServer.VALKEY_9_1)
                .map(VersionFailoverTest::startInBackground)
                .toList();
    }

    private static DynamicTest startInBackground(RealServer server) {
        FutureTask<Void> run = new FutureTask<>(() -> {
            failOverBothWays(server);
            return null;
        });
        new Thread(run, "failover-" + server.name()).start();
        return DynamicTest.dynamicTest("beside " + server, () -> {
            try {
                run.get();
            } catch (ExecutionException e) {
                throw e.getCause(); // a missing server must skip the test
            }
        });
    }

    private static void failOverBothWays(RealServer server) throws IOException {
        try (RealRedis redis = RealRedis.start(
                        server,
                        "--cluster-enabled",
                        "yes",
                        "--cluster-port",
                        Integer.toString(FreePorts.next()),
                        "--enable-debug-command",
                        "yes",
                        "--repl-diskless-sync-delay",
                        "0");
                EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .version(ServerVersion.parse(server.profileName()))
                        .config("enable-debug-command", "yes")
                        .unformed(1)
                        .openBus()
                        .start();
                RespClient real = redis.connect();
                RespClient embedded = VersionedData.connect(cluster.node(0))) {
            embedded.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            real.call("CLUSTER", "MEET", "127.0.0.1", "" + cluster.node(0).port());
            await(cluster, embedded, "cluster_state:ok", "CLUSTER", "INFO");
            VersionedData.fill(embedded);
            List<String> expected = VersionedData.describe(embedded);
            await(cluster, real, "+OK", "CLUSTER", "REPLICATE", body(embedded.call("CLUSTER", "MYID")));

            failOver(cluster, embedded, real);
            assertThat(VersionedData.describe(real)).isEqualTo(expected);
            real.call("DEBUG", "CHANGE-REPL-ID"); // forces a full resync from a cluster node's RDB
            real.call("CLIENT", "KILL", "TYPE", "replica");
            await(cluster, real, "sync_full:1", "INFO", "stats");
            failOver(cluster, real, embedded);
            assertThat(VersionedData.describe(embedded)).isEqualTo(expected);
        }
    }

    private static void failOver(EmbeddedCluster cluster, RespClient master, RespClient replica) {
        await(cluster, replica, "master_link_status:up", "INFO", "replication");
        await(
                cluster,
                master,
                body(replica.call("CLUSTER", "MYID")),
                "CLUSTER",
                "REPLICAS",
                body(master.call("CLUSTER", "MYID")));
        assertThat(replica.call("CLUSTER", "FAILOVER")).isEqualTo("+OK\r\n");
        await(cluster, master, "master_link_status:up", "INFO", "replication");
        await(cluster, replica, "cluster_state:ok", "CLUSTER", "INFO");
    }

    private static void await(EmbeddedCluster cluster, RespClient client, String text, String... request) {
        cluster.await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(client.call(request)).contains(text));
    }
}
