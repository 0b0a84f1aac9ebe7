package io.clusterjar.api.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EngineLimitException;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisErrorException;
import io.clusterjar.StartFailedException;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.ProcessExit;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the {@code PROCESS} engine, which applies the same test API to redis-server processes. */
class ProcessEngineTest {
    private static EmbeddedCluster cluster;

    @BeforeAll
    static void start() {
        RealRedis.require(RealServer.REDIS_7_0);
        cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(1))
                .engine(NodeEngine.PROCESS)
                .start();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void reset() {
        cluster.reset();
    }

    private static String call(ClusterNode node, String... args) throws IOException {
        try (RespClient client = new RespClient(new Socket(node.host(), node.port()))) {
            return client.call(args);
        }
    }

    @Tag("slow")
    @Test
    void shouldKeepWhatWasReplicatedWhenAMasterDies() throws IOException {
        ClusterNode master = cluster.masterOf("cart:42");
        assertThat(call(master, "SET", "cart:42", "book")).startsWith("+OK");
        assertThat(call(master, "INFO", "server")).contains("executable:/");
        cluster.await().replicated();

        Fault crash = master.crash();
        ClusterNode next = cluster.await().fastForward().masterOf("cart:42").isNot(master);

        assertThat(next.execute("GET", "cart:42")).isEqualTo("book");
        try (LocalClient client = cluster.client()) {
            assertThat(client.get("cart:42")).isEqualTo("book");
        }
        crash.close();
        cluster.await().converged();
        assertThat(master.master()).contains(next);
    }

    @Tag("slow")
    @Test
    void shouldLoseWritesToAnIsolatedMaster() throws IOException {
        ClusterNode old = cluster.masterOf("cart:42");
        ClusterNode otherMaster = cluster.masterOf("cart:1");
        assertThat(otherMaster).isNotSameAs(old);
        old.execute("CONFIG", "SET", "cluster-node-timeout", "20000"); // Keeps it serving until the write.
        Fault cut = cluster.network().partition(List.of(old), others(old));
        assertThat(call(old, "SET", "cart:42", "lost")).startsWith("+OK");
        ClusterNode next = cluster.await().masterOf("cart:42").isNot(old);
        cut.close();
        cluster.await().node(old).isReplicaOf(next);
        assertThat(call(next, "EXISTS", "cart:42")).startsWith(":0");
    }

    private static List<ClusterNode> others(ClusterNode node) {
        return cluster.nodes().stream().filter(other -> other != node).toList();
    }

    @Tag("slow")
    @Test
    void shouldOnlySuspectWhenOneLinkIsCut() {
        ClusterNode a = cluster.node(0);
        ClusterNode b = cluster.node(1);
        // Prevents false failures on a busy machine.
        cluster.node(2).execute("CONFIG", "SET", "cluster-node-timeout", "20000");
        try (Fault cut = cluster.network().partition(a, b)) {
            cluster.await().until(cut + " is felt", () -> a.suspects(b) && b.suspects(a));
            assertThat(cluster.node(2).seesFailed(a)).isFalse();
        }
        cluster.await().converged();
    }

    @Tag("slow")
    @Test
    void shouldMarkAPausedNodeAsFailedUntilItResumes() {
        ClusterNode replica = cluster.node(3);
        Fault pause = replica.pause();
        cluster.await().node(cluster.node(1)).seesFailed(replica);
        pause.close();
        cluster.await().converged();
    }

    @Tag("slow")
    @Test
    void shouldRejectEmbeddedOnlyOperations() {
        assertThatThrownBy(() -> cluster.clock().freeze())
                .isInstanceOf(EngineLimitException.class)
                .hasMessageContaining("freeze()")
                .hasMessageContaining("EMBEDDED");
        assertThatThrownBy(() -> cluster.clientView("z1")).isInstanceOf(EngineLimitException.class);
        assertThatThrownBy(() -> cluster.node(0).crash(CrashMode.POWER_LOSS))
                .isInstanceOf(EngineLimitException.class)
                .hasMessageContaining("crash(POWER_LOSS)");
    }

    @Tag("slow")
    @Test
    void shouldReportServerOutputWhenTheStartFails() {
        assertThatThrownBy(() -> EmbeddedRedis.builder()
                        .config("user", "alice on +nothing")
                        .engine(NodeEngine.PROCESS)
                        .start())
                .isInstanceOf(StartFailedException.class)
                .hasMessageContaining("redis-server failed to start")
                .hasMessageContaining("+nothing");
    }

    @Test
    void shouldReplicateWithoutACluster() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .password("secret")
                .engine(NodeEngine.PROCESS)
                .start()) {
            ClusterNode master = redis.initialMaster();
            assertThat(master.execute("SET", "k", "v")).isEqualTo("OK");
            assertThat(call(master, "GET", "k")).startsWith("-NOAUTH");
            redis.await().replicated();
            assertThat(redis.node(1).execute("GET", "k")).isEqualTo("v");
            try (LocalClient client = redis.client()) {
                assertThat(client.get("k")).isEqualTo("v");
                client.execute("SELECT", "5");
                master.restart();
                assertThat(client.execute("CLIENT", "INFO")).asString().contains(" db=5 ");
            }
            assertThat(master.execute("GET", "k")).isNull();
            master.execute("SET", "k", "v");
            master.execute("CONFIG", "SET", "maxmemory", "10mb");
            redis.reset();
            assertThat(redis.initialMaster()).isSameAs(master);
            assertThat(master.execute("DBSIZE")).isEqualTo(0L);
            assertThat(master.execute("CONFIG", "GET", "maxmemory")).isEqualTo(List.of("maxmemory", "0"));
        }
    }

    @Test
    void shouldKeepControlAfterKillsPausesAclChangesAndBusyScripts() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .config("busy-reply-threshold", "20")
                .engine(NodeEngine.PROCESS)
                .start()) {
            ClusterNode node = redis.initialMaster();
            assertThat(call(node, "CLIENT", "KILL", "TYPE", "normal")).startsWith(":");
            assertThat(node.execute("SET", "k", "v")).isEqualTo("OK");

            node.execute("CLIENT", "PAUSE", "100000", "WRITE");
            redis.reset();
            assertThat(node.execute("SET", "k", "v")).isEqualTo("OK");

            node.execute("ACL", "SETUSER", "default", "-@admin");
            redis.reset();
            assertThat(node.execute("DBSIZE")).isEqualTo(0L);
            assertThat(node.execute("ACL", "WHOAMI")).isEqualTo("default");

            try (Socket looping = new Socket(node.host(), node.port())) {
                looping.getOutputStream().write("EVAL 'while true do end' 0\r\n".getBytes(StandardCharsets.UTF_8));
                cluster.await().until("the script runs", () -> isBusy(node));
                redis.reset();
            }
            assertThat(node.execute("SET", "k", "v")).isEqualTo("OK");

            node.execute("ACL", "SETUSER", "default", "-config");
            node.stop();
            assertThat(node.isRunning()).isFalse();
        }
    }

    private static boolean isBusy(ClusterNode node) {
        try {
            return call(node, "GET", "k").startsWith("-BUSY");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Tag("slow")
    @Test
    void shouldNotRetryWhenACommandCausesADisconnect() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .config("client-output-buffer-limit", "normal 1mb 0 0")
                .engine(NodeEngine.PROCESS)
                .start()) {
            ClusterNode node = redis.initialMaster();
            String script = "redis.call('incr', 'n') return string.rep('x', 2000000)";
            assertThatThrownBy(() -> node.execute("EVAL", script, "0")).hasMessageContaining("did not reply");
            assertThat(node.execute("GET", "n")).isEqualTo("1");
        }
    }

    /** Matches the behaviour that {@link io.clusterjar.api.clients.ExecuteTest} checks for embedded nodes. */
    @Test
    void shouldExecuteWithoutBlockingOrConnectionState() {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().engine(NodeEngine.PROCESS).start()) {
            ClusterNode node = redis.initialMaster();
            assertThat(node.execute("BLPOP", "queue", "0")).isNull();
            assertThat(node.execute("WAIT", "1", "0")).isEqualTo(0L);
            for (String[] args : List.of(
                    new String[] {"MULTI"}, new String[] {"SUBSCRIBE", "news"}, new String[] {"CLIENT", "REPLY", "OFF"
                    })) {
                assertThatThrownBy(() -> node.execute(args))
                        .isInstanceOf(RedisErrorException.class)
                        .hasMessageContaining("requires a persistent connection");
            }
            node.execute("SELECT", "3");
            node.execute("SET", "k", "v");
            assertThat(String.valueOf(node.execute("INFO", "keyspace"))).contains("db0:keys=1");
        }
    }

    /** Starts a redis-server process and prints its PID. */
    static final class Application {
        private Application() {}

        public static void main(String[] args) throws IOException {
            EmbeddedRedis redis =
                    EmbeddedRedis.builder().engine(NodeEngine.PROCESS).start();
            String info = String.valueOf(redis.initialMaster().execute("INFO", "server"));
            System.out.println(info.lines()
                    .filter(line -> line.startsWith("process_id:"))
                    .findFirst()
                    .orElseThrow());
            System.in.read(); // Blocks until the JVM is killed.
        }
    }

    @Tag("slow")
    @Test
    void shouldLeaveNoProcessBehindAJvmThatIsKilled() throws IOException {
        Process jvm = OtherJvm.start(
                System.getProperty("java.home"),
                List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
                Application.class);
        try (BufferedReader output =
                new BufferedReader(new InputStreamReader(jvm.getInputStream(), StandardCharsets.UTF_8))) {
            String line = output.readLine();
            assertThat(line).startsWith("process_id:");
            ProcessHandle server = ProcessHandle.of(Long.parseLong(line.substring("process_id:".length())))
                    .orElseThrow();
            jvm.destroyForcibly();
            ProcessExit.await(server);
        } finally {
            jvm.destroyForcibly();
        }
    }
}
