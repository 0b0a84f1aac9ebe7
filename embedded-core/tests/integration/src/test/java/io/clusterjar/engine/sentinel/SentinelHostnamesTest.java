package io.clusterjar.engine.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.SentinelNode;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.sentinel.FakeServers.FakeServer;
import io.clusterjar.engine.sentinel.monitor.SentinelTimings;
import io.clusterjar.engine.sentinel.monitor.SentinelTrace;
import io.clusterjar.testing.RespClient;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SentinelHostnamesTest {
    /**
     * Java treats a missing address as the local host, where the master runs. The master would then be made its own
     * replica.
     */
    @Test
    void shouldNotConnectWhenAHostnameDoesNotResolve() throws Exception {
        try (FakeServers servers = new FakeServers()) {
            FakeServer master = servers.add("master");
            List<String> file = new ArrayList<>();
            SentinelServer sentinel = servers.add(ports -> {
                SentinelServer server = new SentinelServer(
                        ports,
                        new ServerConfig(),
                        new Address("127.0.0.1", 0),
                        SentinelTrace.NONE,
                        FakeServers.NO_OP_CONTROL,
                        SentinelEnvironment.NONE);
                server.applyDirectives(List.of(
                        "resolve-hostnames yes",
                        "monitor cart 127.0.0.1 " + master.port + " 1",
                        "known-replica cart gone.invalid " + master.port));
                file.addAll(server.stateMachine().options().directives().lines());
                server.stateMachine().times().set(SentinelTimings.Timing.PUBLISH_PERIOD, 1);
                return server;
            });
            assertThat(file).contains("sentinel known-replica cart gone.invalid " + master.port);
            master.hello.get(30, TimeUnit.SECONDS);

            try (RespClient client = new RespClient(new Socket(
                    InetAddress.getLoopbackAddress(), sentinel.address().port()))) {
                assertThat(client.call("SENTINEL", "REPLICAS", "cart"))
                        .startsWith("*1\r\n")
                        .contains("\r\nflags\r\n$18\r\nslave,disconnected\r\n");
            }
        }
    }

    @Test
    void shouldNotDuplicateAReplicaThatIsReportedByHostname() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .replicas(1)
                .config("replica-announce-ip", "localhost")
                .sentinelConfig("resolve-hostnames", "yes")
                .sentinelConfig("announce-hostnames", "yes")
                .startStepped(1)) {
            ClusterNode old = redis.masterNamed("mymaster");
            ClusterNode next = redis.replicas().get(0);
            // until the master has reported the host names of its replicas
            redis.clock().advance(Duration.ofSeconds(25));
            old.crash();
            redis.await().masterNamed("mymaster").is(next);
            old.restart();
            redis.await().converged();
            redis.clock().advance(Duration.ofMinutes(1));

            assertThat(redis.masters()).containsExactly(next);
            assertThat(old.master()).contains(next);
            for (SentinelNode sentinel : redis.sentinels()) {
                assertThat((List<?>) sentinel.execute("SENTINEL", "REPLICAS", "mymaster"))
                        .hasSize(1);
                assertThat(sentinel.execute("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster"))
                        .isEqualTo(List.of("localhost", Integer.toString(next.port())));
            }
        }
    }

    @Test
    void shouldFinishAFailoverWhenTheNewMasterResolvesAgain() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .sentinels(1)
                .config("replica-announce-ip", "localhost")
                .sentinelConfig("resolve-hostnames", "yes")
                .sentinelConfig("announce-hostnames", "yes")
                .startStepped(1)) {
            SentinelNode sentinel = redis.sentinel(0);
            ClusterNode next = redis.replicas().get(0);
            redis.clock().advance(Duration.ofSeconds(25)); // until the master has reported the host name of its replica

            sentinel.execute("SENTINEL", "CONFIG", "SET", "resolve-hostnames", "no");
            sentinel.execute("SENTINEL", "FAILOVER", "mymaster");
            redis.clock().advance(Duration.ofSeconds(25));
            assertThat(next.isMaster()).isTrue();
            assertThat(sentinel.isRunning()).isTrue();
            assertThat(sentinel.isFailingOver("mymaster")).isTrue();

            sentinel.execute("SENTINEL", "CONFIG", "SET", "resolve-hostnames", "yes");
            redis.clock().advance(Duration.ofSeconds(1));
            assertThat(sentinel.isFailingOver("mymaster")).isFalse();
            assertThat(sentinel.masterNamed("mymaster")).contains(next);
        }
    }

    @Test
    void shouldReportTheInitialMasterByNameWhenHostNamesAreAnnounced() {
        assertThat(initialMasterHost("localhost", "yes", "yes")).isEqualTo("localhost");
    }

    @Test
    void shouldReportTheInitialMasterByAddressWhenItsNameIsNotUsable() {
        assertThat(initialMasterHost("localhost", "no", "yes")).isEqualTo("127.0.0.1");
        assertThat(initialMasterHost("localhost", "yes", "no")).isEqualTo("127.0.0.1");
        assertThat(initialMasterHost("gone.invalid", "yes", "yes")).isEqualTo("127.255.255.255");
    }

    private static Object initialMasterHost(String announced, String resolve, String announce) {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .replicas(0)
                .config("replica-announce-ip", announced)
                .sentinelConfig("resolve-hostnames", resolve)
                .sentinelConfig("announce-hostnames", announce)
                .startStepped(1)) {
            return ((List<?>) redis.sentinel(0).execute("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster")).get(0);
        }
    }
}
