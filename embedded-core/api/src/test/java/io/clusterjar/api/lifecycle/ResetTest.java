package io.clusterjar.api.lifecycle;

import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.NodeClock;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ResetTest {
    @Test
    void shouldRestoreTheInitialStateAfterAFailover() {
        try (var cluster = EmbeddedCluster.builder().masters(3).replicas(1).start()) {
            ClusterNode first = cluster.masterOf("a");
            first.execute("SET", "a", "1");
            first.crash();
            ClusterNode second = cluster.await().fastForward().masterOf("a").isNot(first);
            second.execute("SET", "a", "2");
            second.execute("CONFIG", "SET", "maxmemory-samples", "7");
            cluster.network().isolate(second);

            cluster.reset();

            assertThat(cluster.masterOf("a")).isSameAs(first);
            assertThat(second.master()).contains(first);
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.keyCount()).isZero());
            assertThat(cluster.faults()).isEmpty();
            assertThat(cluster.recentEvents())
                    .anyMatch(line -> line.contains("reset"))
                    .noneMatch(line -> line.contains("crashed"));
            assertThat(second.execute("CONFIG", "GET", "maxmemory-samples").toString())
                    .contains("5")
                    .doesNotContain("7");
        }
    }

    @Test
    void shouldClearTheFaultsOfAddedNodes() {
        try (var cluster = EmbeddedCluster.builder().masters(2).startStepped(1)) {
            Fault crash = cluster.addMaster().crash();

            cluster.reset();

            assertThat(cluster.faults()).isEmpty();
            crash.close();
        }
    }

    /** The third master becomes a replica when it loses its last slot. */
    @Test
    void shouldHaveAShardForEachMasterWhenOneHadBeenAReplica() {
        try (var cluster = EmbeddedCluster.builder().masters(3).start()) {
            ClusterNode third = cluster.node(2);
            cluster.rebalance(Map.of(third, 0.0), progress -> {});
            cluster.await().fastForward().until("it is a replica", () -> !third.isMaster());

            cluster.reset();

            assertThat((List<?>) cluster.node(0).execute("CLUSTER", "SHARDS")).hasSize(3);
        }
    }

    @Test
    void shouldUnsubscribeShardChannelsWhenTheirSlotMovesBack() throws IOException {
        try (var cluster = EmbeddedCluster.builder().masters(2).start()) {
            ClusterNode first = cluster.masterOf("moved");
            ClusterNode other = cluster.node(1 - first.index());
            cluster.reshard("moved").to(other);
            try (RespClient subscriber = client(other.port())) {
                subscriber.call("SSUBSCRIBE", "moved");

                cluster.reset();

                assertThat(Bytes.text(subscriber.read())).contains("sunsubscribe", "moved");
            }
        }
    }

    @Test
    void shouldDiscardDelayedRequestsOfDisconnectedClients() throws IOException {
        try (var redis = EmbeddedRedis.builder().start()) {
            redis.when(command("INCR")).delay(Duration.ofMinutes(10));
            try (RespClient gone = new RespClient(new Socket(InetAddress.getLoopbackAddress(), redis.port()))) {
                gone.send("INCR".getBytes(StandardCharsets.US_ASCII), "a".getBytes(StandardCharsets.US_ASCII));
                redis.await().until("it waits", () -> clients(redis).contains("blocked_clients:1\r\n"));
            }

            redis.reset();
            redis.await().until("nobody is there", () -> clients(redis).contains("connected_clients:0\r\n"));
            redis.clock().advance(Duration.ofMinutes(11));

            assertThat(redis.initialMaster().keyCount()).isZero();
        }
    }

    @Test
    void shouldDiscardDelayedRequests() throws IOException {
        try (var redis = EmbeddedRedis.builder().start();
                RespClient client = client(redis.port())) {
            redis.when(command("INCR")).delay(Duration.ofMinutes(10));
            client.send(Bytes.latin1("INCR"), Bytes.latin1("a"));
            redis.await().until("it waits", () -> clients(redis).contains("blocked_clients:1\r\n"));

            redis.reset();
            redis.clock().advance(Duration.ofMinutes(11));

            assertThat(redis.initialMaster().keyCount()).isZero();
        }
    }

    @Tag("slow")
    @Test
    void shouldDiscardDelayedRequestWhenResetFollowsInTheSameMillisecond() throws IOException {
        try (var redis = EmbeddedRedis.builder().start()) {
            for (int round = 0; round < 100; round++) {
                try (RespClient client = client(redis.port())) {
                    redis.when(command("INCR")).delay(Duration.ofMinutes(10));
                    client.send(Bytes.latin1("INCR"), Bytes.latin1("a"));
                    while (!clients(redis).contains("blocked_clients:1\r\n")) {
                        Thread.onSpinWait(); // An await would let the millisecond pass.
                    }

                    redis.reset();
                    redis.await().until("it has ended", () -> clients(redis).contains("blocked_clients:0\r\n"));

                    assertThat(redis.initialMaster().keyCount()).isZero();
                }
            }
        }
    }

    @Test
    void shouldDiscardRequestsHeldByAFault() throws IOException {
        List<Consumer<EmbeddedRedis>> faults = List.of(
                redis -> redis.network().isolate(redis.initialMaster()),
                redis -> redis.initialMaster().pause());
        try (var redis = EmbeddedRedis.builder().start()) {
            for (Consumer<EmbeddedRedis> fault : faults) {
                try (RespClient gone = client(redis.port())) {
                    gone.call("SET", "a", "1");
                    fault.accept(redis);
                    gone.send(Bytes.latin1("SET"), Bytes.latin1("b"), Bytes.latin1("2"));
                }

                redis.reset();
                redis.await().until("nobody is there", () -> clients(redis).contains("connected_clients:0\r\n"));
                redis.clock().advance(Duration.ofMinutes(5)); // Allows for TCP retransmissions.

                assertThat(redis.initialMaster().keyCount()).isZero();
            }
        }
    }

    private static String clients(EmbeddedRedis redis) {
        return String.valueOf(redis.initialMaster().execute("INFO", "clients"));
    }

    @Test
    void shouldRestoreClocks() {
        try (var cluster = EmbeddedCluster.builder().masters(1).start()) {
            cluster.clock().speed(100);
            cluster.clock().freeze();
            cluster.node(0).clock().skew(Duration.ofHours(1));

            cluster.reset();

            Duration ahead = Duration.between(
                    cluster.clock().now(), cluster.node(0).clock().now());
            assertThat(ahead).isLessThan(Duration.ofMinutes(1));
            var before = cluster.clock().now();
            cluster.await().until("time passes", () -> cluster.clock().now().isAfter(before));
        }
    }

    @Test
    void shouldKeepAccumulatedDriftUntilReset() {
        try (var cluster = EmbeddedCluster.builder().masters(1).startStepped(7)) {
            NodeClock clock = cluster.node(0).clock();
            Fault drift = clock.drift(2);
            cluster.clock().advance(Duration.ofSeconds(30));
            drift.close();
            assertThat(clock.now()).isEqualTo(cluster.clock().now().plusSeconds(30));

            cluster.node(0).restart();
            assertThat(clock.now()).isEqualTo(cluster.clock().now().plusSeconds(30));

            cluster.reset();
            assertThat(clock.now()).isEqualTo(cluster.clock().now());
        }
    }

    @Test
    void shouldFollowTheFirstMasterAgainWhenStandaloneWasReset() {
        try (var redis = EmbeddedRedis.builder().replicas(1).start()) {
            redis.node(1).execute("REPLICAOF", "NO", "ONE");
            redis.node(1).execute("SET", "a", "1");

            redis.reset();

            assertThat(redis.node(1).isLinkedTo(redis.initialMaster())).isTrue();
            assertThat(redis.node(1).keyCount()).isZero();
        }
    }

    @Test
    void shouldSendClientsToTheFirstMasterWhenSentinelsHadPromotedAnother() throws IOException {
        try (var redis = EmbeddedSentinel.builder()
                        .replicas(1)
                        .config("rename-command", "CLIENT hidden")
                        .start();
                RespClient subscriber = client(redis.sentinel(0).port())) {
            subscriber.call("SUBSCRIBE", "+switch-master");
            BlockingQueue<String> events = new LinkedBlockingQueue<>();
            redis.listen((sentinel, event, message) -> {
                if (event.equals("+switch-master")
                        && sentinel.equals(redis.sentinel(0).name())) {
                    events.add(message);
                }
            });
            ClusterNode promoted = redis.node(1);
            redis.node(0).crash();
            redis.await().fastForward().masterNamed("mymaster").is(promoted);
            String switchMessage = Bytes.text(subscriber.read());
            try (RespClient client = client(promoted.port())) {
                client.call("SET", "cart:42", "book");

                redis.reset();

                assertThatThrownBy(() -> client.call("SET", "cart:42", "pen")).isInstanceOf(UncheckedIOException.class);
            }
            String[] ports = {" " + redis.node(0).port(), " " + promoted.port()};
            assertThat(switchMessage).contains("mymaster 127.0.0.1" + ports[0] + " 127.0.0.1" + ports[1]);
            String switchBackMessage = "mymaster 127.0.0.1" + ports[1] + " 127.0.0.1" + ports[0];
            assertThat(Bytes.text(subscriber.read())).contains(switchBackMessage);
            assertThat(events).as("it belonged to what is over").hasSize(1);
        }
    }

    @Test
    void shouldUnblockAReaderOnlyWhenTheRoleOfItsNodeChanges() throws IOException {
        try (var redis = EmbeddedRedis.builder().replicas(1).start();
                RespClient reader = client(redis.node(1).port())) {
            ClusterNode replica = redis.node(1);
            blockInRead(redis, reader, replica);
            redis.reset();
            redis.node(0).execute("XADD", "news", "*", "text", "hello");
            assertThat(Bytes.text(reader.read())).contains("hello");

            replica.execute("REPLICAOF", "NO", "ONE");
            blockInRead(redis, reader, replica);
            replica.execute("REPLICAOF", "127.0.0.1", String.valueOf(redis.port()));
            assertThat(Bytes.text(reader.read())).startsWith("-UNBLOCKED");
        }
    }

    private static void blockInRead(EmbeddedRedis redis, RespClient reader, ClusterNode node) {
        reader.send(Stream.of("XREAD", "BLOCK", "0", "STREAMS", "news", "$")
                .map(Bytes::latin1)
                .toArray(byte[][]::new));
        redis.await()
                .until(
                        "it waits",
                        () -> String.valueOf(node.execute("INFO", "clients")).contains("blocked_clients:1"));
    }

    private static RespClient client(int port) throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    @Test
    void shouldRefuseResetWhenClosed() {
        var redis = EmbeddedRedis.builder().start();
        redis.close();

        assertThatThrownBy(redis::reset)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("closed");
    }
}
