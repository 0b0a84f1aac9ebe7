package io.clusterjar.api.external;

import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EngineLimitException;
import io.clusterjar.ExternalData;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeEngine;
import io.clusterjar.Plane;
import io.clusterjar.StartFailedException;
import io.clusterjar.internal.settings.SystemSettings;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the {@code EXTERNAL} engine. The servers belong to an embedded deployment, so that the tests can inject faults.
 */
class ExternalServersTest {
    private static EmbeddedCluster running;

    @BeforeAll
    static void start() {
        running = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .engine(NodeEngine.EMBEDDED)
                .start();
    }

    @AfterAll
    static void stop() {
        running.close();
    }

    @BeforeEach
    void reset() {
        running.reset();
    }

    private static EmbeddedClusterBuilder external() {
        return EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .external(running.node(4).address());
    }

    private static void write(String key) {
        try (LocalClient client = running.client()) {
            client.set(key, "theirs");
        }
    }

    private static String parameter(ClusterNode node, String name) {
        return String.valueOf(((List<?>) node.execute("CONFIG", "GET", name)).get(1));
    }

    @Test
    void shouldDiscoverAllNodesFromOneAddress() {
        try (EmbeddedCluster cluster = external().start()) {
            assertThat(cluster.engine()).isEqualTo(NodeEngine.EXTERNAL);
            assertThat(cluster.addresses()).isEqualTo(running.addresses());
            assertThat(cluster.masters()).hasSize(3);
            try (LocalClient client = cluster.client()) {
                client.set("cart:42", "book");
            }
            cluster.await().replicated();
            ClusterNode master = cluster.masterOf("cart:42");
            assertThat(master.address()).isEqualTo(running.masterOf("cart:42").address());
            assertThat(cluster.replicaOf("cart:42").keyCount()).isEqualTo(1);
            assertThat(running.masterOf("cart:42").execute("GET", "cart:42")).isEqualTo("book");
        }
        assertThat(running.isClusterOk()).isTrue();
    }

    @Test
    void shouldDetectAFailoverAndReconnect() {
        try (EmbeddedCluster cluster = external().start()) {
            ClusterNode old = cluster.masterOf("cart:42");
            Fault crash = running.masterOf("cart:42").crash();
            running.await().fastForward().masterOf("cart:42").isNot(running.node(old.address()));

            ClusterNode next = cluster.await().masterOf("cart:42").isNot(old);

            assertThat(next.address()).isEqualTo(running.masterOf("cart:42").address());
            cluster.await().node(old).isDown();
            crash.close();
            running.await().fastForward().converged();
            cluster.healAll();
            cluster.await().converged();
            assertThat(old.master()).contains(next);
        }
    }

    @Test
    void shouldNotUseStaleServerStatus() {
        try (EmbeddedCluster cluster = external().start();
                LocalClient client = running.client()) {
            cluster.await().replicated();
            running.network().isolate(running.replicaOf("cart:42"), Cut.BLACKHOLE.on(Plane.REPLICATION));
            client.set("cart:42", "book");
            assertThat(cluster.isReplicated()).isFalse();
        }
    }

    @Test
    void shouldRemoveNothingUnlessItIsAllowed() {
        write("cart:42");
        assertThatThrownBy(external()::start)
                .isInstanceOf(EngineLimitException.class)
                .hasMessageContaining(running.masterOf("cart:42").address() + " has 1")
                .hasMessageContaining("clusterjar.external.data=flush");

        try (EmbeddedCluster cluster =
                external().externalData(ExternalData.KEEP).start()) {
            cluster.reset();
            assertThat(cluster.masterOf("cart:42").execute("GET", "cart:42")).isEqualTo("theirs");
        }
        try (EmbeddedCluster cluster =
                external().externalData(ExternalData.FLUSH).start()) {
            assertThat(running.masterOf("cart:42").keyCount()).isZero();
            write("cart:42");
            cluster.reset();
            assertThat(running.masterOf("cart:42").keyCount()).isZero();
        }
    }

    @Test
    void shouldRejectResetWhenKeysRemain() {
        try (EmbeddedCluster cluster = external().start()) {
            cluster.reset();
            write("cart:42");
            assertThatThrownBy(cluster::reset).isInstanceOf(EngineLimitException.class);
            assertThat(running.masterOf("cart:42").keyCount()).isEqualTo(1);
        }
    }

    @Test
    void shouldKeepPasswordsOutOfMessages() {
        assertThatThrownBy(external().config("user", "alice on >secret ~* +@all")::start)
                .hasMessageContaining("user=alice")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(external().config("tls-key-file-pass", "secret")::start)
                .hasMessageContaining("tls-key-file-pass=(redacted)")
                .hasMessageNotContaining("secret");
    }

    @Test
    void shouldRestoreTheConfigurationWhenClosed() {
        EmbeddedClusterBuilder builder =
                external().config(Map.of("maxmemory", "100mb", "user", "alice on >secret ~* +@all"));
        assertThatThrownBy(builder::start)
                .isInstanceOf(EngineLimitException.class)
                .hasMessageContaining("maxmemory=104857600")
                .hasMessageContaining("has 0");
        ClusterNode server = running.node(0);
        server.execute("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");

        try (EmbeddedCluster cluster = builder.externalData(ExternalData.FLUSH).start()) {
            assertThat(parameter(server, "maxmemory")).isEqualTo("104857600");
            try (LocalClient alice = cluster.client("alice", "secret")) {
                alice.set("k", "v");
            }
            server.execute("CONFIG", "SET", "maxmemory-policy", "noeviction");
            server.execute("ACL", "SETUSER", "bob");
            cluster.reset();
            assertThat(parameter(server, "maxmemory-policy")).isEqualTo("allkeys-lru");
            assertThat(server.execute("ACL", "USERS")).isEqualTo(List.of("alice", "default"));
        }

        assertThat(parameter(server, "maxmemory")).isEqualTo("0");
        assertThat(server.execute("ACL", "USERS")).isEqualTo(List.of("default"));
    }

    @Test
    void shouldResetAfterAFailover() {
        try (EmbeddedCluster cluster =
                external().externalData(ExternalData.FLUSH).start()) {
            ClusterNode master = running.masterOf("cart:42");
            running.replicaOf("cart:42").execute("CLUSTER", "FAILOVER");
            running.await().masterOf("cart:42").isNot(master);
            running.await().converged();
            cluster.await().converged();
            master.execute("CONFIG", "SET", "timeout", "100");

            cluster.reset();

            assertThat(parameter(master, "timeout")).isEqualTo("0");
        }
    }

    /** A node that has not reported its role yet must not be flushed as if it were a master. */
    @Tag("slow")
    @Test
    void shouldWaitForAReplicaThatIsBusyWhenTheOthersAreEmptied() {
        running.when(command("INFO").on(running.node(3)).first(3)).delay(Duration.ofMillis(400));
        try (EmbeddedCluster cluster =
                external().externalData(ExternalData.FLUSH).start()) {
            assertThat(cluster.replicas()).hasSize(3);
        }
    }

    @Test
    void shouldNameTheRequiredEngineWhenAnOperationIsUnsupported() {
        try (EmbeddedCluster cluster = external().start()) {
            ClusterNode node = cluster.node(0);
            List<Runnable> impossible = List.of(
                    node::crash,
                    node::pause,
                    node::stop,
                    node::restart,
                    () -> cluster.network().isolate(node),
                    () -> cluster.network().messages().drop());
            for (Runnable each : impossible) {
                assertThatThrownBy(each::run)
                        .isInstanceOf(EngineLimitException.class)
                        .hasMessageContaining("engine EMBEDDED or PROCESS");
            }
            assertThatThrownBy(() -> cluster.clock().freeze())
                    .isInstanceOf(EngineLimitException.class)
                    .hasMessageContaining("engine EMBEDDED");
            cluster.clock().advance(Duration.ofMillis(1));
            assertThatCode(cluster::healAll).doesNotThrowAnyException();
        }
        assertThat(running.faults()).isEmpty();
    }

    @Test
    void shouldRefuseServersOfAnotherKind() {
        assertThatThrownBy(external().masters(4)::start)
                .isInstanceOf(EngineLimitException.class)
                .hasMessageContaining("masters=4")
                .hasMessageContaining(running.node(0).address());
        assertThatThrownBy(EmbeddedRedis.builder().external(running.node(0).address())::start)
                .isInstanceOf(EngineLimitException.class)
                .hasMessageContaining("is a cluster node");
        assertThatThrownBy(external().password("secret")::start)
                .isInstanceOf(EngineLimitException.class)
                .hasMessageContaining("password");
        assertThatThrownBy(external().external("127.0.0.1:1")::start)
                .isInstanceOf(StartFailedException.class)
                .hasMessageContaining("127.0.0.1:1");
        assertThatThrownBy(() -> external().external("7000"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("addresses=7000");
    }

    @Test
    void shouldRunOnARedisWithoutACluster() {
        try (RealRedis master = RealRedis.start(
                        RealServer.REDIS_7_2,
                        "--requirepass",
                        "secret",
                        "--maxmemory",
                        "1gb",
                        "--repl-diskless-sync-delay",
                        "0");
                RealRedis replica = RealRedis.start(
                        RealServer.REDIS_7_2,
                        "--requirepass",
                        "secret",
                        "--masterauth",
                        "secret",
                        "--replicaof",
                        "localhost " + master.port());
                EmbeddedRedis redis = EmbeddedRedis.builder()
                        .password("secret")
                        .config("notify-keyspace-events", "AKE")
                        .external("127.0.0.1:" + replica.port())
                        .externalData(ExternalData.FLUSH)
                        .start()) {
            assertThat(redis.initialMaster().port()).isEqualTo(master.port());
            assertThat(parameter(redis.initialMaster(), "notify-keyspace-events"))
                    .isEqualTo("AKE");
            assertThat(parameter(redis.initialMaster(), "maxmemory")).isEqualTo("1073741824");
            assertThat(redis.initialMaster().execute("SET", "k", "v")).isEqualTo("OK");
            redis.await().replicated();
            assertThat(redis.replicas().get(0).execute("GET", "k")).isEqualTo("v");
            redis.reset();
            assertThat(redis.initialMaster().keyCount()).isZero();
        }
    }

    @Test
    void shouldReadSettingsFromEnvironmentVariables() {
        Map<String, String> environment = Map.of("CLUSTERJAR_REDIS_SERVER", "/opt/redis", "CLUSTERJAR_ENGINE", "");
        assertThat(SystemSettings.find(NodeEngine.BINARY_PROPERTY, environment)).isEqualTo("/opt/redis");
        assertThat(SystemSettings.find(NodeEngine.PROPERTY, environment)).isNull();
        assertThat(SystemSettings.find(NodeEngine.EXTERNAL_PROPERTY, environment))
                .isNull();
    }
}
