package io.clusterjar.edge;

import static io.clusterjar.edge.OutboxFixture.OFFLINE;
import static io.clusterjar.edge.OutboxFixture.drain;
import static io.clusterjar.edge.OutboxFixture.range;
import static io.clusterjar.edge.OutboxFixture.received;
import static io.clusterjar.edge.OutboxFixture.upstream;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisErrorException;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Transaction;

class EventWithWriteTest {
    private static final String QUEUE = "clusterjar:outbox:{3560}";

    @TempDir
    Path directory;

    private final OutboxFixture fixture = new OutboxFixture();
    private final EmbeddedRedis central =
            EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start();

    @AfterEach
    void close() {
        central.close();
    }

    private EdgeRedisBuilder online() {
        return fixture.machine(directory, upstream(central.initialMaster()));
    }

    private EdgeRedisBuilder offline() {
        return fixture.machine(directory, OFFLINE);
    }

    private static EdgeClient with(EdgeRedis edge, int number) {
        return edge.client().withEvent(Map.of("n", Integer.toString(number)));
    }

    @Test
    void shouldReportQueuedEventsWhenTheMachineRestartsWithoutItsOutbox() throws Exception {
        try (EdgeRedis edge = offline().start()) {
            with(edge, 1).set("stock", "7");
        }
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThat(edge.health())
                    .hasToString("ready: node-1: has queued events, but this machine has no outbox to deliver them");
        }
    }

    @Test
    void shouldKeepUndeliveredEventsWhenTheDataIsFlushed() throws Exception {
        try (EdgeRedis edge = offline().start();
                Jedis client = new Jedis("127.0.0.1", edge.port(), 60_000)) {
            for (int number = 0; number < 130; number++) {
                with(edge, number).set("stock", "7");
            }
            client.flushDB();
            client.eval("redis.call('SET', 'a', 1) redis.call('FLUSHALL', 'ASYNC')");
            client.select(3);
            client.flushDB();
            try (Transaction transaction = client.multi()) {
                transaction.sendCommand(Protocol.Command.FLUSHALL, "SYNC");
                transaction.set("elsewhere", "1");
                transaction.exec();
            }
            with(edge, 130).set("later", "1");
            assertThat(edge.client().execute("DBSIZE")).isEqualTo(2L);
        }
        try (EdgeRedis edge = online().start()) {
            drain(edge);

            assertThat(received(central.initialMaster())).isEqualTo(range(0, 131));
            assertThat(edge.client().execute("KEYS", "*")).isEqualTo(List.of("later"));
        }
    }

    @Test
    void shouldQueueAnEventExactlyWhenTheCommandChangesData() throws Exception {
        try (EdgeRedis edge = online().start()) {
            assertThat(with(edge, 0).execute("SET", "stock", "7", "NX")).isEqualTo("OK");
            assertThat(with(edge, -1).execute("SET", "stock", "8", "NX")).isNull();
            assertThat(with(edge, -2).get("stock")).isEqualTo("7");
            assertThatThrownBy(() -> with(edge, -3).execute("LPUSH", "stock", "x"))
                    .isInstanceOf(RedisErrorException.class);
            with(edge, -4).eval("return redis.call('GET', KEYS[1])", List.of("stock"));
            edge.client().set("other", "without an event");
            assertThat(with(edge, 1)
                            .eval("redis.call('DECR', KEYS[1]) return redis.call('DECR', KEYS[1])", List.of("stock")))
                    .isEqualTo(5L);
            assertThatThrownBy(() -> with(edge, 2).eval("redis.call('DECR', KEYS[1]) error('late')", List.of("stock")))
                    .hasMessageContaining("late");

            drain(edge);

            assertThat(received(central.initialMaster())).isEqualTo(range(0, 3));
            assertThat(edge.client().execute("KEYS", "clusterjar:*")).isEqualTo(List.of());
            assertThat(edge.outbox().lost()).isZero();
        }
    }

    @Test
    void shouldQueueTheEventWhenABlockedCommandOrALongScriptEnds() throws Exception {
        try (EdgeRedis edge = online().config("busy-reply-threshold", "1").start()) {
            with(edge, -1).execute("BLPOP", "jobs", "0.01");
            CompletableFuture<Object> popped =
                    CompletableFuture.supplyAsync(() -> with(edge, 0).execute("BLPOP", "jobs", "0"));
            central.await()
                    .until(
                            "it blocks",
                            () -> String.valueOf(edge.client().execute("INFO", "clients"))
                                    .contains("blocked_clients:1"));
            edge.client().execute("RPUSH", "jobs", "first");
            assertThat(popped.get()).isEqualTo(List.of("jobs", "first"));
            with(edge, 1).eval("redis.call('INCR', KEYS[1]) for i = 1, 3e6 do local x = i % 7 end", List.of("count"));

            drain(edge);

            assertThat(received(central.initialMaster())).isEqualTo(range(0, 2));
        }
    }

    /** A power cut can leave any prefix of the last append. */
    @ParameterizedTest
    @ValueSource(strings = {"$4\r\nINCR", "$5\r\nRPUSH", "$4\r\nEXEC"})
    void shouldLoseBothOrNeitherWhenTheAofEndsInsideTheWrite(String cutAt) throws Exception {
        try (EdgeRedis edge = offline().start()) {
            with(edge, 0).waitingForMajority().incr("sold");
            with(edge, 1).waitingForMajority().incr("sold");
        }
        Path aof = directory.resolve("node-1/appendonlydir/appendonly.aof.1.incr.aof");
        String content = Files.readString(aof, ISO_8859_1);
        Files.writeString(aof, content.substring(0, content.lastIndexOf(cutAt)), ISO_8859_1);

        try (EdgeRedis edge = online().start()) {
            drain(edge);

            assertThat(edge.client().get("sold")).isEqualTo("1");
            assertThat(received(central.initialMaster())).containsExactly(0);
        }
    }

    @Test
    void shouldDeliverAnEventInTheFirstStoredFormat() throws Exception {
        try (EdgeRedis edge = online().start()) {
            edge.client().execute("RPUSH", QUEUE, "1c1d0a9e2-6f43-4b1e-9a57-0e8d3c2b7f10\0\0\0\1n\0\0\0\00242");

            drain(edge);

            assertThat(received(central.initialMaster())).containsExactly(42);
        }
    }

    @Test
    @Tag("slow")
    void shouldDeliverToARealServerWithTheRightsThatTheGuideLists() throws Exception {
        try (RealRedis real = RealRedis.start();
                RespClient admin = real.connect()) {
            admin.call(("ACL SETUSER shop on >secret ~events ~{events}:outbox:ids"
                            + " +eval +xadd +time +zadd +zscore +zremrangebyscore")
                    .split(" "));
            Upstream upstream = Upstream.at("127.0.0.1", real.port()).user("shop", "secret");
            try (EdgeRedis edge =
                    EdgeRedis.builder(directory).outbox(upstream, "events").start()) {
                edge.client().withEvent(Map.of("sold", "tea")).execute("DECR", "stock:tea");
                drain(edge);
            }

            assertThat(admin.call("XRANGE", "events", "-", "+"))
                    .containsOnlyOnce("sold")
                    .contains("tea");
        }
    }

    @Test
    @Tag("slow")
    void shouldNameAnElementThatIsNoEvent() {
        try (EdgeRedis edge = online().start()) {
            edge.client().execute("RPUSH", QUEUE, "1 is too short");

            fixture.awaitLog(central, "the list " + QUEUE + " has an element");
        }
    }

    @Test
    void shouldChangeNothingAtTheLimitAndContinueAfterDelivery() throws Exception {
        try (EdgeRedis edge = offline().outboxLimit(2, 10_000).start()) {
            with(edge, 0).incr("sold");
            with(edge, 1).incr("sold");

            assertThatThrownBy(() -> with(edge, -1).incr("sold"))
                    .isInstanceOf(OutboxFullException.class)
                    .hasMessageStartingWith("The outbox is full with 2 events");
            assertThat(edge.client().get("sold")).isEqualTo("2");
            assertThat(edge.outbox().awaitDelivery(Duration.ZERO)).isFalse();
            central.await().until("the events are counted", () -> edge.outbox().pending() == 2);
        }
        try (EdgeRedis edge = online().outboxLimit(2, 10_000).start()) {
            drain(edge);
            with(edge, 2).incr("sold");
            drain(edge);
        }
        assertThat(received(central.initialMaster())).isEqualTo(range(0, 3));
    }

    @Test
    void shouldRefuseAWriteWhoseEventCouldNotBeKept() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThatThrownBy(() -> with(edge, 0).incr("sold")).hasMessageContaining("has no outbox");
        }
        try (EdgeRedis edge = online().start()) {
            assertThatThrownBy(() -> with(edge, 0).execute("FLUSHALL")).isInstanceOf(IllegalArgumentException.class);
            assertThat(edge.client().exists("sold")).isFalse();
        }
    }

    @Test
    @Tag("slow")
    void shouldDeliverTheEventsOfAMachineThatIsLostWhileTheLinkIsDown() throws Exception {
        ClusterNode master = central.initialMaster();
        master.execute("CONFIG", "SET", "maxmemory", "1");
        try (EdgeSite site = EdgeSite.start(
                online().port(6379).peers("a:6379", "b:6379", "c:6379").replicas(2))) {
            for (int number = 0; number < 30; number++) {
                with(site.machine(number % 3), number).waitingForMajority().set("order:" + number, "paid");
            }

            site.nodes(0).forEach(ClusterNode::restartWithoutData);
            site.awaitPlacement();
            master.execute("CONFIG", "SET", "maxmemory", "0");
            drain(site.machine(1));

            assertThat(received(master)).containsExactlyInAnyOrderElementsOf(range(0, 30));
        }
    }

    @Test
    void shouldRefuseTheEventOfAUserWhoMayNotWriteTheOutbox() {
        try (EdgeRedis edge = offline().start();
                Jedis jedis = new Jedis("127.0.0.1", edge.port(), 60_000)) {
            edge.client().execute("ACL", "SETUSER", "till", "on", ">secret", "~stock*", "+@all");
            jedis.auth("till", "secret");

            assertThatThrownBy(() -> jedis.sendCommand(
                            () -> "CLUSTERJAR.EVENT".getBytes(ISO_8859_1), "entry", "SET", "stock", "7"))
                    .hasMessageStartingWith("NOPERM");
            assertThat(edge.client().execute("DBSIZE")).isEqualTo(0L);
        }
    }
}
