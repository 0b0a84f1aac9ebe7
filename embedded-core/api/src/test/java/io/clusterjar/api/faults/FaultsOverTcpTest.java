package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.Plane;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.FailoverParams;

/** Tests how network and node faults appear to a Jedis client. */
class FaultsOverTcpTest {
    private static final DefaultJedisClientConfig SHORT_TIMEOUT =
            DefaultJedisClientConfig.builder().timeoutMillis(200).build();

    private static final DefaultJedisClientConfig LONG_TIMEOUT =
            DefaultJedisClientConfig.builder().timeoutMillis(60_000).build();

    private EmbeddedCluster cluster;
    private RedisClusterClient client;
    private ClusterNode master;
    private ClusterNode replica;

    @BeforeEach
    void start() {
        cluster = EmbeddedCluster.builder().masters(3).replicas(1).start();
        // Jedis does not retry its first slot discovery, which can exceed the short timeout.
        cluster.await()
                .untilAsserted(() -> client = RedisClusterClient.builder()
                        .nodes(Set.of(new HostAndPort(
                                cluster.node(0).host(), cluster.node(0).port())))
                        .clientConfig(SHORT_TIMEOUT)
                        .maxAttempts(50)
                        .maxTotalRetriesDuration(Duration.ofSeconds(30))
                        .build());
        master = cluster.masterOf("key");
        replica = cluster.replicaOf("key");
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private Jedis direct(ClusterNode node) {
        return new Jedis(node.host(), node.port(), LONG_TIMEOUT);
    }

    // ---- Partitions

    @Test
    void shouldLoseWhatWasAcknowledgedWhenReplicationWasCutAndTheMasterCrashed() {
        client.set("key", "replicated");
        cluster.await().replicated();
        try (Jedis jedis = direct(master);
                Fault cut = cluster.network().isolate(master, Cut.BLACKHOLE.on(Plane.REPLICATION))) {
            assertThat(jedis.set("key", "only on the master")).isEqualTo("OK");
            assertThat(jedis.waitReplicas(1, 50)).isZero(); // WAIT reveals the missing replica.
            cluster.clock().advance(Duration.ofSeconds(20));
            assertThat(cluster.nodes()).noneMatch(node -> node.suspects(master)); // The cluster bus is unaffected.
            assertThat(cluster.masterOf("key")).isSameAs(master);

            master.crash();
            assertThat(cluster.await().fastForward().masterOf("key").isNot(master))
                    .isSameAs(replica);
            assertThat(cut.isActive()).isTrue();
        }
        cluster.await().fastForward().clusterOk();
        assertThat(client.get("key")).isEqualTo("replicated");
    }

    @Test
    void shouldConfirmByWaitWhenReplicationWorks() {
        try (Jedis jedis = direct(master)) {
            jedis.set("key", "safe");
            assertThat(jedis.waitReplicas(1, 50_000)).isEqualTo(1);
        }
        master.crash();
        cluster.await().fastForward().masterOf("key").isNot(master);
        cluster.await().fastForward().clusterOk();
        assertThat(client.get("key")).isEqualTo("safe");
    }

    @Tag("slow")
    @Test
    void shouldFailOverWhenAMasterCanReceiveButNotSend() {
        client.set("key", "before");
        cluster.await().replicated();
        try (Fault cut = cluster.network().isolate(master, Cut.BLACKHOLE.oneWay())) {
            cluster.await().fastForward().masterOf("key").isNot(master);
            assertThat(cut.isActive()).isTrue();
            cluster.await().fastForward().node(replica).isClusterOk();
            assertThat(client.get("key")).isEqualTo("before");
            client.set("key", "after");
        }
        cluster.await().fastForward().node(master).isReplicaOf(replica);
        cluster.await().fastForward().converged();
        assertThat(client.get("key")).isEqualTo("after");
    }

    @Test
    void shouldHoldCommandsAndAnswerThemAfterwardsWhenHeld() throws Exception {
        try (Jedis jedis = direct(master)) {
            jedis.ping();
            Fault cut = cluster.network().isolate(master, Cut.HOLD.on(Plane.CLIENT));
            CompletableFuture<String> reply = CompletableFuture.supplyAsync(() -> jedis.set("key", "late"));
            assertThatThrownBy(() -> reply.get(50, TimeUnit.MILLISECONDS))
                    .isInstanceOf(java.util.concurrent.TimeoutException.class);
            assertThat(master.execute("GET", "key")).isNull();
            cut.close();
            assertThat(reply.get(50, TimeUnit.SECONDS)).isEqualTo("OK");
        }
    }

    @Test
    void shouldResetConnectionsAndRefuseNewOnesWhenTheCutIsAReset() {
        try (Jedis jedis = direct(master)) {
            jedis.ping();
            try (Fault cut = cluster.network().isolate(master, Cut.RESET.on(Plane.CLIENT))) {
                assertThatThrownBy(jedis::ping).isInstanceOf(JedisConnectionException.class);
                assertThatThrownBy(() -> {
                            try (Jedis other = direct(master)) {
                                other.ping();
                            }
                        })
                        .isInstanceOf(JedisConnectionException.class);
                assertThat(cut.isActive()).isTrue();
            }
        } catch (JedisConnectionException closingABrokenOne) {
            assertThat(closingABrokenOne).hasRootCauseInstanceOf(SocketException.class);
        }
        client.set("key", "again");
        assertThat(client.get("key")).isEqualTo("again");
    }

    // ---- Node faults

    @ParameterizedTest
    @EnumSource(CrashMode.class)
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows refuses connections to a full backlog")
    void shouldRestartAtTheAddressOfAViewCreatedWhileDown(CrashMode mode) {
        master.crash(mode);
        ClientView late = cluster.clientView("late");
        HostAndPort seen = HostAndPort.from(late.addressOf(master));
        assertThat(late.addresses()).doesNotContainAnyElementsOf(addresses());
        assertThatThrownBy(() -> {
                    try (Socket socket = new Socket()) {
                        socket.connect(
                                new InetSocketAddress(seen.getHost(), seen.getPort()),
                                mode == CrashMode.PROCESS ? 60_000 : 200);
                    }
                })
                .isInstanceOf(mode == CrashMode.PROCESS ? ConnectException.class : SocketTimeoutException.class);

        master.restart();

        assertThat(late.addressOf(master)).isEqualTo(seen.toString());
        try (Jedis jedis = new Jedis(seen, LONG_TIMEOUT)) {
            assertThat(jedis.clusterNodes()).contains(late.addresses()).doesNotContain(addresses());
        }
    }

    /** Clients use these commands to discover replicas without a cluster or Sentinel. */
    @Test
    void shouldReportViewAddressesInRoleAndInfo() {
        ClientView view = cluster.clientView("z1");
        try (Jedis ofMaster = new Jedis(HostAndPort.from(view.addressOf(master)), LONG_TIMEOUT);
                Jedis ofReplica = new Jedis(HostAndPort.from(view.addressOf(replica)), LONG_TIMEOUT)) {
            assertThat(ofMaster.info("replication")).contains("ip=127.0.0.1,port=" + view.portOf(replica) + ",");
            assertThat(ofReplica.info("replication")).contains("master_port:" + view.portOf(master) + "\r\n");
            assertThat(ofMaster.role().toString()).contains("[127.0.0.1, " + view.portOf(replica) + ",");
            assertThat(ofReplica.role().toString()).contains("127.0.0.1, " + view.portOf(master) + ",");
        }
    }

    @Test
    void shouldResolveViewAddressesInCommands() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start()) {
            ClientView view = redis.clientView("z1");
            ClusterNode first = redis.node("node-1");
            ClusterNode second = redis.node("node-2");
            try (Jedis ofFirst = new Jedis(HostAndPort.from(view.addressOf(first)), LONG_TIMEOUT);
                    Jedis ofSecond = new Jedis(HostAndPort.from(view.addressOf(second)), LONG_TIMEOUT)) {
                assertThat(ofSecond.replicaof("127.0.0.1", view.portOf(first)))
                        .isEqualTo("OK Already connected to specified master");
                HostAndPort next = HostAndPort.from(view.addressOf(second));
                assertThat(ofFirst.failover(FailoverParams.failoverParams().to(next)))
                        .isEqualTo("OK");
            }
        }
    }

    private List<String> addresses() {
        return cluster.nodes().stream().map(ClusterNode::address).toList();
    }

    @Tag("slow")
    @Test
    void shouldStepDownWhenItWasPausedForLongerThanTheNodeTimeout() {
        client.set("key", "before");
        cluster.await().replicated();
        Fault pause = master.pause();
        cluster.await().fastForward().masterOf("key").isNot(master);
        cluster.await().fastForward().clusterOk();
        client.set("key", "after");

        pause.close();
        cluster.await().fastForward().node(master).isReplicaOf(replica);
        cluster.await().fastForward().converged();
        assertThat(client.get("key")).isEqualTo("after");
        try (Jedis jedis = direct(master)) {
            jedis.readonly();
            assertThat(jedis.get("key")).isEqualTo("after");
        }
    }

    @Test
    void shouldCrashOnDebugSegfault() {
        try (Jedis jedis = direct(master)) {
            assertThatThrownBy(() -> jedis.sendCommand(() -> "DEBUG".getBytes(StandardCharsets.US_ASCII), "SEGFAULT"))
                    .isInstanceOf(JedisConnectionException.class);
        } catch (JedisConnectionException closingABrokenOne) {
            assertThat(closingABrokenOne).hasMessageContaining("roken pipe");
        }
        cluster.await().until("it is down", () -> master.state() == NodeState.DOWN);
        cluster.await().fastForward().masterOf("key").isNot(master);
        cluster.await().fastForward().clusterOk();
        client.set("key", "alive");
        assertThat(client.get("key")).isEqualTo("alive");
    }

    @Test
    void shouldStayMasterWithoutDataWhenRestartedBeforeFailover() {
        client.set("key", "in memory only");
        String id = master.id();
        String oldReplicationId = replicationId();
        master.crash();
        master.restart();
        assertThat(master.id()).isEqualTo(id);
        assertThat(replicationId()).isNotEqualTo(oldReplicationId); // A new ID forces a full resync.
        cluster.await().fastForward().converged();
        assertThat(cluster.masterOf("key")).isSameAs(master);
        assertThat(client.get("key")).isNull(); // As in Redis, the replica copies the empty master.
        assertThat(replica.keyCount()).isZero();
    }

    private String replicationId() {
        return String.valueOf(master.execute("INFO", "replication"))
                .lines()
                .filter(line -> line.startsWith("master_replid:"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldRestartWithItsSavedData() {
        client.set("key", "saved");
        try (Jedis jedis = direct(master)) {
            jedis.save();
        }
        client.set("key2{key}", "not saved");
        master.crash();
        master.restart();
        cluster.await().fastForward().converged();
        assertThat(client.get("key")).isEqualTo("saved");
        assertThat(client.get("key2{key}")).isNull();
    }

    @Test
    void shouldRestartWithANewIdWhenItsDiskIsLost() {
        String id = master.id();
        client.set("key", "kept by the replica");
        cluster.await().replicated();
        master.crash();
        cluster.await().fastForward().masterOf("key").isNot(master);
        master.restartWithoutData();
        assertThat(master.id()).isNotEqualTo(id);
        assertThat(master.slots()).isEmpty();
        assertThat(String.valueOf(master.execute("CLUSTER", "NODES")).lines()).hasSize(1);
        try (Jedis wiped = direct(master);
                Jedis promoted = direct(replica)) {
            assertThatThrownBy(() -> wiped.get("key")).hasMessage("CLUSTERDOWN Hash slot not served");
            cluster.await().fastForward().node(replica).isClusterOk();
            assertThat(promoted.get("key")).isEqualTo("kept by the replica");
        }
    }

    // ---- Manual operations

    @ParameterizedTest
    @ValueSource(strings = {"", "FORCE", "TAKEOVER"})
    void shouldSwitchRolesOnManualFailover(String option) {
        AtomicBoolean done = new AtomicBoolean();
        AtomicInteger acknowledged = new AtomicInteger();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (boolean last = false; !last; ) { // The last round starts after the old master has been demoted.
                last = done.get() && acknowledged.get() >= 50;
                client.set("key", "value " + (acknowledged.get() + 1));
                client.set("{key}" + acknowledged.get(), "kept");
                acknowledged.incrementAndGet();
            }
        });
        try (Jedis jedis = direct(replica)) {
            if (option.isEmpty()) {
                assertThat(jedis.clusterFailover()).isEqualTo("OK");
            } else {
                assertThat(jedis.clusterFailover(redis.clients.jedis.args.ClusterFailoverOption.valueOf(option)))
                        .isEqualTo("OK");
            }
        }
        cluster.await().masterOf("key").is(replica);
        cluster.await().node(master).isReplicaOf(replica);
        done.set(true);
        writer.join();
        cluster.await().converged();

        assertThat(client.get("key")).isEqualTo("value " + acknowledged.get());
        if (option.isEmpty()) { // Only the default mode waits for the replica to catch up.
            for (int i = 0; i < acknowledged.get(); i++) {
                assertThat(client.get("{key}" + i)).isEqualTo("kept");
            }
        }
    }

    @Test
    void shouldMigrateAReplicaToAnOrphanedMaster() {
        cluster.close();
        client.close();
        cluster = EmbeddedCluster.builder().masters(3).replicas(2).start();
        client = RedisClusterClient.create(
                Set.of(new HostAndPort(cluster.node(0).host(), cluster.node(0).port())));
        ClusterNode orphan = cluster.node(0);
        cluster.replicasOf(orphan).forEach(ClusterNode::crash);
        cluster.await()
                .fastForward()
                .until("a replica moved", () -> !cluster.replicasOf(orphan).isEmpty());
        ClusterNode moved = cluster.replicasOf(orphan).get(0);
        cluster.await().fastForward().node(moved).isReplicaOf(orphan);
        cluster.await().fastForward().converged();
        assertThat(cluster.masters())
                .allSatisfy(node -> assertThat(cluster.replicasOf(node)).isNotEmpty());

        String key = java.util.stream.IntStream.range(0, 100)
                .mapToObj(i -> "k" + i)
                .filter(name -> cluster.masterOf(name) == orphan)
                .findFirst()
                .orElseThrow();
        client.set(key, "kept");
        cluster.await().replicated();
        orphan.crash();
        assertThat(cluster.await().fastForward().masterOf(key).isNot(orphan)).isSameAs(moved);
    }

    @Test
    void shouldReplyClusterDownWhenAShardIsLost() {
        master.crash();
        replica.crash();
        ClusterNode other = cluster.masters().get(0);
        cluster.await().fastForward().node(other).isClusterDown();
        try (Jedis jedis = direct(other)) {
            assertThatThrownBy(() -> jedis.get("key"))
                    .isInstanceOf(JedisDataException.class)
                    .hasMessage("CLUSTERDOWN The cluster is down");
        }
    }
}
