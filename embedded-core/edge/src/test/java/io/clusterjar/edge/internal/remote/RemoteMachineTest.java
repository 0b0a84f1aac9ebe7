package io.clusterjar.edge.internal.remote;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.monitor.MachineStatus;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.edge.internal.remote.SiteStatus.Condition;
import io.clusterjar.edge.internal.remote.SiteStatus.MachineState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;

class RemoteMachineTest {
    private static final String LOOPBACK = "127.0.0.1";
    private static final List<String> TEA = List.of("item", "t\u00e9 = \n");

    @TempDir
    Path directory;

    private static Upstream at(int port) {
        return Upstream.at(LOOPBACK, port);
    }

    private static MachineState only(RemoteMachine machine) {
        List<MachineState> machines = machine.status().machines();
        assertThat(machines).hasSize(1);
        return machines.get(0);
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 8, InetAddress.getByName(LOOPBACK));
    }

    @Test
    void shouldReportAReplicaAndDeliverItsEvents() throws InterruptedException {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EdgeRedis edge = EdgeRedis.builder(directory)
                        .name("shop-1")
                        .replicaOf(at(central.port()))
                        .outbox(at(central.port()), "sales")
                        .start()) {
            RemoteMachine remote = new RemoteMachine(at(edge.port()));
            central.await().until("in sync", () -> only(remote).condition() == Condition.HEALTHY);

            remote.addEvent(TEA);

            assertThat(edge.outbox().awaitDelivery(Duration.ofMinutes(1))).isTrue();
            assertThat(String.valueOf(central.node(0).execute("XRANGE", "sales", "-", "+")))
                    .containsOnlyOnce(TEA.toString());
            central.node(0).crash();
            remote.addEvent(TEA);
            central.await().untilAsserted(() -> {
                MachineState machine = only(remote);
                assertThat(machine.name()).isEqualTo("shop-1");
                assertThat(machine.condition()).isEqualTo(Condition.DEGRADED);
                assertThat(machine.outboxEvents()).isEqualTo(1);
                assertThat(machine.reasons()).hasSize(2).isEqualTo(edge.health().reasons());
                assertThat(machine.reasonCodes()).containsExactly("OUTBOX_UNDELIVERED", "REPLICA_BEHIND");
                assertThat(machine.copies()).singleElement().satisfies(copy -> {
                    assertThat(copy.role()).isEqualTo("replica");
                    assertThat(copy.linkUp()).isFalse();
                    assertThat(copy.lagBytes()).isNull();
                    assertThat(copy.dataAgeMs()).isNotNegative();
                });
            });
        }
    }

    @Test
    @Tag("slow")
    void shouldAnswerAfterItsNodeHasRestarted() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            RemoteMachine remote = new RemoteMachine(at(edge.port()));
            ClusterNode node = EdgeHandles.deployment(edge).node(0);
            node.crash();

            EdgeHandles.deployment(edge)
                    .await()
                    .until("healthy", () -> only(remote).condition() == Condition.HEALTHY);

            assertThatThrownBy(() -> remote.addEvent(TEA)).hasMessageEndingWith("edge has no outbox");
        }
    }

    @Test
    void shouldApplyTheAclAndTheLimitsOfTheOutbox() throws IOException {
        Path acl = Files.writeString(directory.resolve("users.acl"), """
                user default on >secret ~* &* +@all
                user app on >secret ~* +@all -@admin
                user replica on >secret +replconf +psync +ping
                user till on >secret ~clusterjar:outbox +replconf +xadd
                """);
        try (ServerSocket silent = listen();
                EdgeRedis edge = EdgeRedis.builder(directory.resolve("data"))
                        .aclFile(acl)
                        .outbox(at(silent.getLocalPort()), "sales")
                        .outboxLimit(1, 1 << 20)
                        .start()) {
            Upstream member = at(edge.port());
            RemoteMachine till = new RemoteMachine(member.user("till", "secret"));
            for (Upstream denied : List.of(member, member.password("wrong"), member.user("app", "secret"))) {
                MachineState machine = only(new RemoteMachine(denied));
                assertThat(machine.condition()).isEqualTo(Condition.UNKNOWN);
                assertThat(machine.reasons().get(0)).containsPattern("NOAUTH|WRONGPASS|NOPERM");
                assertThat(machine.reasonCodes()).containsExactly("CREDENTIALS");
                assertThatThrownBy(() -> new RemoteMachine(denied).addEvent(TEA))
                        .hasMessageMatching(".*(NOAUTH|WRONGPASS|NOPERM).*");
            }
            assertThatThrownBy(() -> new RemoteMachine(member.user("replica", "secret")).addEvent(TEA))
                    .hasMessageContaining("XADD on the key clusterjar:outbox");
            assertThatThrownBy(() -> till.addEvent(List.of("item", "x".repeat(300_000))))
                    .hasMessageContaining("the limit is 262144");
            assertThatThrownBy(() -> till.addEvent(List.of("item", "x".repeat(1 << 20))))
                    .hasMessageContaining("too large");
            try (Jedis jedis = new Jedis(LOOPBACK, edge.port(), 60_000)) {
                jedis.auth("secret");
                Transaction transaction = jedis.multi();
                transaction.sendCommand(
                        () -> "REPLCONF".getBytes(ISO_8859_1), "clusterjar-machine", "ADD-EVENT", "a", "b");
                assertThat(transaction.exec()).asString().contains("BUSY");
            }
            assertThat(edge.outbox().pending()).isZero();

            till.addEvent(TEA);

            assertThatThrownBy(() -> till.addEvent(TEA)).hasMessageContaining("is full with 1 events");
            assertThat(edge.outbox().pending()).isOne();
        }
    }

    @Test
    void shouldRequireACodeForEachReasonAndAcceptUnknownOnes() {
        String reply = "machine a live true ready true outbox-events 0 reason x node n id i port 1 role master keys 0"
                + " slots 0 master m link-up false offset 0 data-age-ms 0";

        assertThatThrownBy(() -> MachineStatus.parse(List.of(reply.split(" ", -1))))
                .hasMessage("it has 0 codes for 1 reasons");
        assertThat(MachineStatus.parse(List.of(("code LATER " + reply).split(" ", -1)))
                        .reasonCodes())
                .containsExactly("LATER");
    }

    @Test
    void shouldLeaveTestDeploymentsUnchanged() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            assertThat(only(new RemoteMachine(at(redis.port()))).reasons())
                    .containsExactly("the server is not an edge machine");
        }
    }

    @Test
    void shouldGiveUpOnAServerThatDoesNotAnswer() throws IOException {
        try (ServerSocket silent = listen()) {
            MachineState machine = only(new RemoteMachine(at(silent.getLocalPort()), Duration.ofMillis(100)));

            assertThat(machine.condition()).isEqualTo(Condition.UNREACHABLE);
            assertThat(machine.reasonCodes()).containsExactly("MACHINE_MISSING");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"+OK\r\n", "HTTP/1.1 400\r\n", "*2\r\n+node\r\n+x\r\n", "-ERR \u001b[2J\r\n", "$9999999\r\n"})
    void shouldNotTakeAnInvalidReplyForAStatus(String reply) throws IOException {
        try (ServerSocket server = listen()) {
            RemoteMachine remote = new RemoteMachine(at(server.getLocalPort()));
            CompletableFuture<MachineState> result = CompletableFuture.supplyAsync(() -> only(remote));
            try (Socket client = server.accept()) {
                client.getOutputStream().write(reply.getBytes(ISO_8859_1));
                client.shutdownOutput();

                assertThat(result.join().condition().isReported()).isFalse();
                assertThat(result.join().reasons().get(0)).doesNotContainPattern("\\p{Cntrl}");
            }
        }
    }
}
