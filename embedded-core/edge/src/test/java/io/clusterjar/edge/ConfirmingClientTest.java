package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.RedisErrorException;
import io.clusterjar.edge.internal.machine.MachineLauncher;
import io.clusterjar.testing.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

class ConfirmingClientTest {
    @TempDir
    Path directory;

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReturnAnErrorOfAnExecutedCommandOnlyWhenItIsConfirmed(boolean confirmReplies) {
        try (EdgeSite site = EdgeSite.start(EdgeRedis.builder(directory)
                .peers("127.0.0.1:7000", "127.0.0.1:7010", "127.0.0.1:7020")
                .replicas(2)
                .confirmReplies(confirmReplies))) {
            List<EdgeClient> clients = List.of(0, 1, 2).stream()
                    .map(index -> site.machine(index).client())
                    .map(client -> confirmReplies ? client : client.waitingForMajority())
                    .toList();
            for (EdgeClient client : clients) {
                client.waitingForMajority().set("k", "text");
                assertThatThrownBy(() -> client.incr("k")).isInstanceOf(RedisErrorException.class);
                assertThatThrownBy(() -> client.execute("SET", "k")).isInstanceOf(RedisErrorException.class);
                assertThat(client.get("k")).isEqualTo("text");
            }

            ClusterNode master = site.deployment().masterOf("k");
            int home = master.index() / 3;
            EdgeClient cutOff = clients.get(home);
            EdgeClient hasty = cutOff.withTimeout(Duration.ofMillis(100));
            try (Fault _ = site.deployment().network().isolate(site.nodes(home))) {
                assertThat(SentWrite.failureOf(() -> hasty.incr("k"))).isInstanceOf(UnconfirmedWriteException.class);
                assertThatThrownBy(() -> cutOff.execute("SET", "k")).isInstanceOf(RedisErrorException.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "everysec", "always"})
    void shouldFsyncBeforeTheReplyOnASingleMachineWhateverItsFsyncPolicy(String policy) throws IOException {
        Path file = Files.writeString(directory.resolve("redis.conf"), "appendfsync " + policy + "\n");
        try (EdgeRedis edge = EdgeRedis.builder(directory.resolve("data"))
                        .configFile(file)
                        .start();
                Jedis jedis = new Jedis("127.0.0.1", edge.port(), 20_000)) {
            assertThat(jedis.get("k")).isNull();
            jedis.set("k", "1");
            assertThat(jedis.waitAOF(0, 0, 1).getKey()).isEqualTo(1);
            assertThat(edge.client().incr("k")).isEqualTo(2);

            jedis.configSet("appendfsync", "no");
            jedis.set("k", "3");
            assertThat(jedis.waitAOF(0, 0, 1).getKey()).isEqualTo(1);
        }
    }

    @Test
    void shouldReplyBeforeTheFsyncWhenConfirmationIsOff() {
        try (EdgeRedis edge = EdgeRedis.builder(directory)
                        .config("appendfsync", "no")
                        .confirmReplies(false)
                        .start();
                Jedis jedis = new Jedis("127.0.0.1", edge.port(), 20_000)) {
            jedis.set("k", "1");
            assertThat(jedis.waitAOF(0, 0, 1).getKey()).isZero();
        }
    }

    @Test
    @Tag("slow")
    void shouldServeAsAReplicaAfterReplicaofAndConfirmAgainAsAMaster() throws Exception {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EdgeRedis edge =
                        EdgeRedis.builder(directory).config("appendfsync", "no").start();
                Jedis jedis = new Jedis("127.0.0.1", edge.port(), 20_000)) {
            central.node(0).execute("SET", "k", "central");
            jedis.replicaof("127.0.0.1", central.node(0).port());
            Poll.until("it has the data", () -> "central".equals(edge.client().get("k")));
            Poll.until("health names the option", () -> edge.health().toString().contains("replicaOf"));

            jedis.replicaofNoOne();

            jedis.set("k", "own");
            assertThat(jedis.waitAOF(0, 0, 1).getKey()).isEqualTo(1);
        }
    }

    @Test
    void shouldNotConfirmOnAReplicaOfACentralServer() throws IOException {
        Path file = Files.writeString(directory.resolve("redis.conf"), "replicaof 127.0.0.1 1\n");
        for (EdgeRedisBuilder replica : List.of(
                EdgeRedis.builder(directory).replicaOf(Upstream.at("127.0.0.1", 1)),
                EdgeRedis.builder(directory).configFile(file))) {
            assertThat(MachineLauncher.configOf(replica.settings()).edge().confirmsReplies())
                    .isFalse();
            assertThatIllegalArgumentException()
                    .isThrownBy(replica.confirmReplies(true)::start)
                    .withMessageContaining("confirmReplies is not possible with replicaOf");
        }
    }
}
