package io.clusterjar.engine.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.Predixy;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.Twemproxy;
import io.clusterjar.access.Handles;
import io.clusterjar.runtime.ClusterTime;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.endurance.BrokenPeer;
import io.clusterjar.testing.endurance.BrokenPeer.Failure;
import io.clusterjar.testing.endurance.Endurance;
import io.clusterjar.testing.endurance.VanishingClients;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The proxies on real sockets, under faults that last. */
@Tag("slow")
class ProxyEnduranceTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"REFUSED, 60000", "RESET, 60000", "SILENT, 1", "REJECTED, 60000"})
    void shouldNotGrowWhenAServerOfTwemproxyFails(Failure failure, int timeoutMs) throws Exception {
        String pool = "pool: {listen: '127.0.0.1:22121', redis: true, timeout: %s, servers: ['127.0.0.1:%s:1']}";
        try (BrokenPeer server = new BrokenPeer(failure);
                EmbeddedRedis redis =
                        EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start();
                ProxyNode proxy = redis.proxy(Twemproxy.config(pool.formatted(timeoutMs, server.port()))
                        .asWritten()
                        .port(0))) {
            assertEnduresFailingRequests(proxy, () -> {});
        }
    }

    /** Predixy reaches only the nodes of its deployment, so only its clients use real sockets. */
    @Test
    void shouldNotGrowWhenTheServersOfPredixyAreDown() throws Exception {
        try (EmbeddedCluster cluster = cluster();
                ProxyNode proxy = cluster.proxy(Predixy.defaults())) {
            cluster.nodes().forEach(ClusterNode::crash);
            // The public clock would record each advance in the timeline.
            ClusterTime time = Handles.deployment(cluster).launcher().runtime().time();
            assertEnduresFailingRequests(proxy, () -> time.advance(Duration.ofSeconds(1)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotGrowWhenClientsVanish(boolean predixy) throws Exception {
        try (RedisDeployment servers = predixy
                        ? cluster()
                        : EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start();
                ProxyNode proxy = servers.proxy(predixy ? Predixy.defaults() : Twemproxy.defaults())) {
            new Endurance(directory)
                    .firstRound(250)
                    .assertNoGrowthPer(new VanishingClients(proxy.port(), VanishingClients.PROBES));
            new Endurance(directory)
                    .firstRound(250)
                    .assertNoGrowthPer(new VanishingClients(proxy.port(), VanishingClients.SESSIONS));
        }
    }

    private static EmbeddedCluster cluster() {
        return EmbeddedCluster.builder().engine(NodeEngine.EMBEDDED).start();
    }

    private void assertEnduresFailingRequests(ProxyNode proxy, Runnable afterRequest) throws Exception {
        try (RespClient client = new RespClient(new Socket(proxy.host(), proxy.port()))) {
            new Endurance(directory).assertNoGrowthPer(() -> {
                assertThat(client.call("GET", "key")).startsWith("-");
                afterRequest.run();
            });
        }
    }
}
