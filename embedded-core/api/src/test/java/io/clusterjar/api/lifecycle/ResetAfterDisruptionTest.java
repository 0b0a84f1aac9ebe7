package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.BusMessageType;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Plane;
import io.clusterjar.RedisErrorException;
import io.clusterjar.SlotRange;
import io.clusterjar.engine.cluster.gossip.BusType;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that {@code reset()} restores a cluster's initial state after many kinds of disruption. */
class ResetAfterDisruptionTest {
    private EmbeddedCluster cluster;

    @BeforeEach
    void start() {
        cluster = EmbeddedCluster.builder().masters(3).replicas(1).start();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    static Stream<Arguments> deeds() {
        return Stream.of(
                disruption("crashed masters", cluster -> cluster.masters().forEach(ClusterNode::crash)),
                disruption("crashed everything", cluster -> cluster.nodes().forEach(ClusterNode::crash)),
                disruption("machines without power", cluster -> {
                    cluster.network().tcpRetries(3);
                    cluster.masters().forEach(node -> node.crash(CrashMode.POWER_LOSS));
                    cluster.clock().advance(Duration.ofSeconds(20));
                }),
                disruption("a fail-over and a restart", cluster -> {
                    ClusterNode old = cluster.node(0);
                    old.crash();
                    cluster.await().fastForward().masterOfSlot(0).isNot(old);
                    old.restart();
                    cluster.await().fastForward().node(old).isReplica();
                }),
                disruption("a crash in the middle of a fail-over", cluster -> {
                    cluster.node(0).crash();
                    cluster.clock().advance(Duration.ofMillis(15_600));
                    cluster.node(1).crash();
                }),
                disruption("a restart without data", cluster -> cluster.node(0).restartWithoutData()),
                disruption("a moved slot and one half moved", cluster -> {
                    ClusterNode source = cluster.masterOfSlot(0);
                    ClusterNode target = cluster.masterOfSlot(16_383);
                    target.execute("CLUSTER", "SETSLOT", "0", "IMPORTING", source.id());
                    source.execute("CLUSTER", "SETSLOT", "0", "MIGRATING", target.id());
                    target.execute("CLUSTER", "SETSLOT", "0", "NODE", target.id());
                    target.execute("CLUSTER", "SETSLOT", "1", "IMPORTING", source.id());
                    source.execute("CLUSTER", "SETSLOT", "1", "MIGRATING", target.id());
                }),
                disruption("unowned slots", cluster -> cluster.node(0).execute("CLUSTER", "DELSLOTSRANGE", "0", "100")),
                disruption(
                        "forgotten nodes",
                        cluster -> cluster.node(0)
                                .execute("CLUSTER", "FORGET", cluster.node(2).id())),
                disruption("CLUSTER RESET HARD", cluster -> {
                    cluster.node(2).execute("FLUSHALL");
                    cluster.node(2).execute("CLUSTER", "RESET", "HARD");
                }),
                disruption("a take-over", cluster -> {
                    cluster.node(3).execute("CLUSTER", "FAILOVER", "TAKEOVER");
                    cluster.await().node(cluster.node(0)).isReplica();
                }),
                disruption("faults of all kinds", cluster -> {
                    cluster.network().isolate(cluster.node(0));
                    cluster.network().partition(cluster.node(1), cluster.node(2), Cut.BLACKHOLE.oneWay());
                    cluster.network().allLinks().latency(Duration.ofSeconds(2), Duration.ofSeconds(1));
                    cluster.network().linksOf(cluster.node(4)).loss(0.5);
                    cluster.network().messages(BusMessageType.PONG).hold();
                    cluster.clock().advance(Duration.ofSeconds(40));
                    cluster.node(5).pause();
                    cluster.node(4).clock().skew(Duration.ofHours(-3));
                    cluster.clock().speed(50);
                }),
                disruption("sleepers", cluster -> {
                    cluster.node(0).execute("DEBUG", "SLEEP", "1000");
                    cluster.node(5).execute("DEBUG", "SLEEP", "1000");
                }),
                disruption(
                        "paused clients",
                        cluster -> cluster.nodes().forEach(node -> node.execute("CLIENT", "PAUSE", "100000", "WRITE"))),
                disruption("writers that wait for a fail-over by hand", cluster -> {
                    ClusterNode master = cluster.node(0);
                    ClusterNode replica = cluster.replicasOf(master).get(0);
                    cluster.network().isolate(replica, Cut.BLACKHOLE.on(Plane.REPLICATION));
                    master.execute("SET", keyOf(master), "v");
                    replica.execute("CLUSTER", "FAILOVER");
                    cluster.await().until("writers wait", () -> isPaused(master));
                }),
                disruption(
                        "changed parameters",
                        cluster -> cluster.nodes()
                                .forEach(node -> node.execute(
                                        "CONFIG",
                                        "SET",
                                        "cluster-node-timeout",
                                        "500",
                                        "min-replicas-to-write",
                                        "2",
                                        "maxclients",
                                        "50"))),
                disruption(
                        "a password",
                        cluster -> cluster.nodes()
                                .forEach(node -> node.execute(
                                        "CONFIG", "SET", "requirepass", "secret", "masterauth", "secret"))),
                disruption(
                        "other users",
                        cluster -> cluster.nodes().forEach(node -> {
                            node.execute("ACL", "SETUSER", "alice", "on", "nopass", "+@all");
                            node.execute("ACL", "SETUSER", "default", "resetpass", "-@write", "resetkeys");
                        })),
                disruption(
                        "keys of every kind",
                        cluster -> cluster.masters().forEach(node -> {
                            String tag = "{" + keyOf(node) + "}";
                            node.execute("SET", tag, "v", "PX", "100000");
                            node.execute("RPUSH", tag + "l", "a", "b");
                            node.execute("HSET", tag + "h", "f", "v");
                            node.execute("ZADD", tag + "z", "1", "m");
                        })));
    }

    private static Arguments disruption(String name, Consumer<EmbeddedCluster> action) {
        return Arguments.of(name, action);
    }

    private static boolean isPaused(ClusterNode node) {
        try {
            return !"OK".equals(node.execute("SET", keyOf(node), "v"));
        } catch (RedisErrorException e) {
            return e.getMessage().contains("paused");
        }
    }

    private static String keyOf(ClusterNode node) {
        SlotRange range = node.slots().get(0);
        for (int i = 0; ; i++) {
            int slot = EmbeddedCluster.slotOf("k" + i);
            if (range.contains(slot)) {
                return "k" + i;
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("deeds")
    void shouldBeAsAtTheStartWhenReset(String name, Consumer<EmbeddedCluster> disruption) throws Exception {
        Map<String, Object> first = observableState();
        disruption.accept(cluster);

        cluster.reset();

        assertThat(observableState()).isEqualTo(first);
        assertWorks();
        disruption.accept(cluster); // Some leftover state shows only in a second round.
        cluster.reset();
        assertThat(observableState()).isEqualTo(first);
        assertWorks();
    }

    @Test
    void shouldKeepConnectionsToRunningNodesWhenReset() throws Exception {
        List<RespClient> clients = new ArrayList<>();
        for (ClusterNode node : cluster.nodes()) {
            clients.add(connect(node));
        }
        RespClient writer = clients.get(0);
        String key = keyOf(cluster.node(0));
        assertThat(writer.call("SET", key, "1")).isEqualTo("+OK\r\n");
        assertThat(writer.call("WATCH", key)).isEqualTo("+OK\r\n");

        cluster.reset();

        for (RespClient client : clients) {
            assertThat(client.call("PING")).isEqualTo("+PONG\r\n");
        }
        assertThat(writer.call("GET", key)).isEqualTo("$-1\r\n");
        assertThat(writer.call("SET", key, "2")).isEqualTo("+OK\r\n");
        clients.forEach(RespClient::close);
    }

    @Test
    void shouldDiscardWritesHeldByAClientPause() throws Exception {
        ClusterNode master = cluster.node(0);
        String key = keyOf(master);
        master.execute("CLIENT", "PAUSE", "100000", "WRITE");
        try (Socket writer = new Socket(master.host(), master.port())) {
            writer.getOutputStream().write(("SET " + key + " old\r\n").getBytes(StandardCharsets.US_ASCII));
            cluster.await()
                    .until(
                            "it waits",
                            () -> String.valueOf(master.execute("INFO", "clients"))
                                    .contains("blocked_clients:1"));

            cluster.reset();

            assertThat(writer.getInputStream().readNBytes(5)).asString().isEqualTo("+OK\r\n");
            assertThat(master.keyCount()).isZero();
        }
    }

    @Test
    void shouldFailAPendingMigrate() throws Exception {
        ClusterNode source = cluster.node(0);
        String key = keyOf(source);
        source.execute("SET", key, "old");
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket operator = new Socket(source.host(), source.port())) {
            String request = "MIGRATE 127.0.0.1 " + silent.getLocalPort() + " " + key + " 0 60000\r\n";
            operator.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            cluster.await().until("writers wait", () -> isPaused(source));

            cluster.reset();

            assertThat(operator.getInputStream().readNBytes(6)).asString().isEqualTo("-IOERR");
            assertThat(source.execute("SET", key, "new")).isEqualTo("OK");
        }
    }

    @Test
    void shouldSwitchOnAgainWhatDebugHasSwitchedOff() {
        String votes = Integer.toString(BusType.AUTH_REQUEST.ordinal());
        for (ClusterNode node : cluster.nodes()) {
            node.execute("DEBUG", "PAUSE-CRON", "1");
            node.execute("DEBUG", "SET-ACTIVE-EXPIRE", "0");
            node.execute("DEBUG", "DROP-CLUSTER-PACKET-FILTER", votes);
        }

        cluster.reset();

        ClusterNode master = cluster.node(0);
        master.execute("SET", keyOf(master), "v", "PX", "1");
        cluster.clock().advance(Duration.ofSeconds(2));
        assertThat(master.execute("DBSIZE")).isEqualTo(0L);
        master.crash();
        cluster.await().fastForward().masterOfSlot(0).isNot(master);
    }

    @Test
    void shouldClearStatisticsAndTheSlowLog() {
        ClusterNode master = cluster.node(0);
        master.execute("CONFIG", "SET", "slowlog-log-slower-than", "0", "latency-monitor-threshold", "1");
        master.execute("GET", keyOf(master));
        master.execute("DEBUG", "SLEEP", "0.01");

        cluster.reset();

        assertThat(master.execute("SLOWLOG", "LEN")).isEqualTo(0L);
        assertThat(master.execute("LATENCY", "LATEST")).isEqualTo(List.of());
        assertThat(String.valueOf(master.execute("INFO", "stats", "commandstats")))
                .contains("keyspace_misses:0\r\n")
                .doesNotContain("cmdstat_get:");
    }

    @Test
    void shouldForgetAFailOverThatWaitedForAScript() throws IOException {
        ClusterNode master = cluster.node(0);
        try (RespClient script = connect(master)) {
            script.call("SCRIPT", "DEBUG", "SYNC");
            script.call("EVAL", "redis.call('SET', KEYS[1], 1)\nlocal done = 1\nreturn done", "1", keyOf(master));
            cluster.replicasOf(master).get(0).execute("CLUSTER", "FAILOVER");
            cluster.clock().advance(Duration.ofMillis(500));
            cluster.reset();
        }
        cluster.clock().freeze(); // A leftover client pause would now never end.
        try (Socket socket = new Socket(master.host(), master.port())) {
            socket.setSoTimeout(10_000);
            assertThat(new RespClient(socket).call("SET", keyOf(master), "v")).isEqualTo("+OK\r\n");
        }
    }

    private static RespClient connect(ClusterNode node) throws IOException {
        return new RespClient(new Socket(node.host(), node.port()));
    }

    /** Returns the state that the next test could observe. */
    private Map<String, Object> observableState() {
        Map<String, Object> state = new TreeMap<>();
        for (ClusterNode node : cluster.nodes()) {
            state.put(node.name() + " address", node.address());
            state.put(node.name() + " role", node.role());
            state.put(node.name() + " master", node.master().map(ClusterNode::name));
            state.put(node.name() + " slots", node.slots());
            state.put(node.name() + " keys", node.keyCount());
            state.put(node.name() + " epoch", node.configEpoch());
            state.put(node.name() + " current epoch", node.currentEpoch());
            state.put(node.name() + " config", node.execute("CONFIG", "GET", "*"));
            state.put(node.name() + " users", node.execute("ACL", "LIST"));
            state.put(
                    node.name() + " known",
                    String.valueOf(node.execute("CLUSTER", "NODES")).lines().count());
        }
        state.put("faults", cluster.faults());
        return state;
    }

    private void assertWorks() throws IOException {
        for (ClusterNode master : List.of(cluster.node(0), cluster.node(1), cluster.node(2))) {
            try (RespClient client = connect(master)) {
                String key = keyOf(master);
                assertThat(client.call("SET", key, "v")).isEqualTo("+OK\r\n");
                assertThat(client.call("WAIT", "1", "50000")).isEqualTo(":1\r\n");
                assertThat(client.call("CLUSTER", "INFO")).contains("cluster_state:ok");
            }
        }
        String slots = String.valueOf(cluster.node(0).execute("CLUSTER", "SLOTS"));
        cluster.nodes().forEach(node -> assertThat(slots).contains(Integer.toString(node.port())));
    }
}
