package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.testing.Poll;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RedisCli;
import io.clusterjar.testing.RespClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Follows the manual's steps by which real servers take over a site, while the in-process client writes. */
@Tag("slow")
class MoveToRealServersTest {
    /** Longer than twice the node timeout, for which a master refuses a second vote about one shard. */
    private static final long FAILOVER_RETRY_NS = 12_000_000_000L;

    private static final String PASSWORD = "secret";
    private static final int KEYS = 300;

    private final List<RealRedis> servers = new ArrayList<>();

    @AfterEach
    void stopServers() {
        servers.forEach(RealRedis::close);
    }

    @ParameterizedTest
    @TieredSource(
            value = "REDIS_7_2",
            addsLong = {"REDIS_8_8", "VALKEY_9_1"})
    void shouldTakeOverSlotsWithoutErrorOrLoss(RealServer version, @TempDir Path directory) throws Exception {
        String options = "--cluster-enabled yes --cluster-node-timeout 5000"
                + " --repl-diskless-sync-delay 0 --requirepass " + PASSWORD + " --masterauth " + PASSWORD;
        for (int i = 0; i < LoopbackSite.MACHINES; i++) {
            servers.add(RealRedis.start(version, options.split(" ", -1)));
        }
        long count;
        List<NodeLine> embedded;
        try (LoopbackSite site = new LoopbackSite(directory, machine -> machine.password(PASSWORD))) {
            site.start();
            EdgeRedis application = site.machines.get(0);
            embedded = LoopbackSite.nodes(application);
            for (int i = 0; i < KEYS; i++) {
                application.client().set("order:" + i, "paid");
            }

            try (Counters counters = new Counters(application.client())) {
                List<NodeLine> masters =
                        embedded.stream().filter(NodeLine::hasSlots).toList();
                for (int i = 0; i < masters.size(); i++) {
                    takeOver(site, servers.get(i), masters.get(i));
                    counters.awaitProgress();
                }
                count = counters.stop();
            }
        }
        for (RealRedis server : servers) {
            embedded.forEach(node -> call(server, "CLUSTER", "FORGET", node.id()));
        }

        assertThat(RedisCli.cluster("check", address(servers.get(0)), "-a", PASSWORD))
                .contains("[OK] " + (KEYS + Counters.KEYS.size()) + " keys in 3 masters", "All 16384 slots covered")
                .endsWith("exit 0");
        for (String key : Counters.KEYS) {
            String port = "" + servers.get(0).port();
            assertThat(RedisCli.run("--no-auth-warning", "-a", PASSWORD, "-c", "-p", port, "GET", key))
                    .isEqualTo(count + "\nexit 0");
        }
    }

    private void takeOver(LoopbackSite site, RealRedis server, NodeLine master) throws Exception {
        Poll.until(
                "the nodes agree",
                () -> RedisCli.cluster("check", site.peers.get(0), "-a", PASSWORD)
                        .endsWith("exit 0"));
        assertThat(RedisCli.cluster(
                        "add-node",
                        address(server),
                        site.peers.get(0),
                        "-a",
                        PASSWORD,
                        "--cluster-slave",
                        "--cluster-master-id",
                        master.id()))
                .endsWith("exit 0");
        Poll.until(
                server + " is in sync",
                () -> call(server, "INFO", "replication").contains("master_link_status:up"));
        awaitEveryMachine(site, server, "slave");
        Poll.until(
                server + " knows every master",
                () -> call(server, "CLUSTER", "INFO").contains("cluster_slots_ok:16384"));

        failOver(server);

        awaitEveryMachine(site, server, "master");
        // A replica that does not know the server yet still asks its former master, and must not stand.
        Poll.until(
                "the former master gives no pre-vote",
                () -> RedisCli.run(
                                "-a",
                                PASSWORD,
                                "-p",
                                "" + master.port(),
                                "REPLCONF",
                                "clusterjar-site",
                                "STATUS prevote")
                        .contains("BUSY"));
    }

    /** Repeats the command as an operator does, because Redis abandons a manual failover that lacks votes. */
    private static void failOver(RealRedis server) throws Exception {
        assertThat(call(server, "CLUSTER", "FAILOVER")).contains("OK");
        AtomicLong requestedNs = new AtomicLong(System.nanoTime());
        Poll.until(server + " is a master", () -> {
            if (System.nanoTime() - requestedNs.get() > FAILOVER_RETRY_NS) {
                requestedNs.set(System.nanoTime());
                assertThat(call(server, "CLUSTER", "FAILOVER")).containsAnyOf("OK", "to a replica");
            }
            return call(server, "INFO", "replication").contains("role:master");
        });
    }

    /** Waits until every node that can vote knows the server in a role. */
    private void awaitEveryMachine(LoopbackSite site, RealRedis server, String role) throws Exception {
        List<Integer> ports = LoopbackSite.nodes(site.machines.get(0)).stream()
                .filter(NodeLine::hasSlots)
                .map(NodeLine::port)
                .toList();
        for (int port : ports) {
            Poll.until(
                    "port " + port + " knows " + server + " as a " + role,
                    () -> NodeLine.parse(RedisCli.run("-a", PASSWORD, "-p", "" + port, "CLUSTER", "NODES")).stream()
                            .anyMatch(node ->
                                    node.port() == server.port() && node.flags().contains(role)));
        }
    }

    private static String call(RealRedis server, String... command) {
        try (RespClient client = server.connect()) {
            client.call("AUTH", PASSWORD);
            return client.call(command);
        }
    }

    private static String address(RealRedis server) {
        return "127.0.0.1:" + server.port();
    }
}
