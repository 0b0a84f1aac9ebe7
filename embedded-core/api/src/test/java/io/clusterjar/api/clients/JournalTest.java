package io.clusterjar.api.clients;

import static io.clusterjar.RequestPattern.anyRequest;
import static io.clusterjar.RequestPattern.command;
import static io.clusterjar.RequestPattern.reads;
import static io.clusterjar.RequestPattern.writes;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Journal;
import io.clusterjar.JournalEntry;
import io.clusterjar.LocalClient;
import io.clusterjar.ReplyKind;
import io.clusterjar.RequestSource;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.intercept.JournalBuffer;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.testing.Allocated;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Transaction;

class JournalTest {
    private static final String KEY = "cart:42";

    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).start();
    private final ClusterNode master = cluster.masterOf(KEY);

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Jedis connect(ClusterNode node) {
        return new Jedis(node.host(), node.port(), 60_000);
    }

    private static List<String> lines(List<JournalEntry> entries) {
        return entries.stream()
                .map(JournalEntry::toString)
                .map(line -> line.replaceFirst("^[0-9:.]{12} ", ""))
                .toList();
    }

    @Test
    void shouldRecordClientNodeRequestAndReply() {
        try (Journal journal = cluster.journal();
                Jedis jedis = connect(master)) {
            jedis.clientSetname("shop");
            jedis.set(KEY, "book");
            jedis.get(KEY);

            JournalEntry get = journal.requests(command("GET")).get(0);
            assertThat(journal.requests()).contains(get);
            assertThat(get.node()).isSameAs(master);
            assertThat(get.clientName()).isEqualTo("shop");
            assertThat(get.library()).contains("jedis");
            assertThat(get.arguments()).containsExactly("GET", KEY);
            assertThat(get.keys()).containsExactly(KEY);
            assertThat(get.slot()).hasValue(EmbeddedCluster.slotOf(KEY));
            assertThat(get.replyKind()).isEqualTo(ReplyKind.STRING);
            assertThat(get.isRead()).isTrue();
            assertThat(get.isServedByReplica()).isFalse();
            assertThat(get.took()).isBetween(Duration.ZERO, Duration.ofSeconds(5));
            assertThat(get.time())
                    .isBetween(
                            cluster.clock().now().minusSeconds(10),
                            cluster.clock().now());
            assertThat(lines(journal.requests(anyRequest().key("cart:*"))))
                    .containsExactly(
                            "shop#" + get.connectionId() + " > " + master.name() + ": SET cart:42 book -> OK",
                            "shop#" + get.connectionId() + " > " + master.name() + ": GET cart:42 -> \"book\"");
        }
    }

    @Test
    void shouldListBlockedRequests() throws Exception {
        try (Journal journal = cluster.journal();
                Jedis jedis = connect(master)) {
            jedis.clientSetname("worker");
            CompletableFuture<List<String>> popped = CompletableFuture.supplyAsync(() -> jedis.blpop(0, KEY));
            cluster.await().until("it waits", () -> !journal.waiting().isEmpty());

            JournalEntry waiting = journal.waiting().get(0);
            assertThat(waiting.arguments()).containsExactly("BLPOP", KEY, "0");
            assertThat(waiting.isWaiting()).isTrue();
            assertThat(journal.waiting()).containsExactly(waiting);
            assertThat(waiting.replyKind()).isEqualTo(ReplyKind.NONE);
            assertThat(waiting.toString()).contains("worker#", "BLPOP cart:42 0 -> pending for ");
            assertThat(journal.requests(command("BLPOP"))).isEmpty();
            assertThat(journal.received(command("BLPOP").key(KEY))).hasSize(1);
            assertThat(journal.received(command("BLPOP").nth(2))).isEmpty();

            master.execute("RPUSH", KEY, "book");
            assertThat(popped.get(10, TimeUnit.SECONDS)).containsExactly(KEY, "book");
            assertThat(journal.waiting()).isEmpty();
            assertThat(journal.requests(command("BLPOP"))).hasSize(1).doesNotContain(waiting);
        }
    }

    @Test
    void shouldRecordRedirectsAndReplicaReads() {
        ClusterNode replica = cluster.replicaOf(KEY);
        try (Journal journal = cluster.journal();
                Jedis jedis = connect(replica)) {
            assertThat(org.assertj.core.api.Assertions.catchThrowable(() -> jedis.get(KEY)))
                    .isNotNull();
            jedis.readonly();
            jedis.get(KEY);

            List<JournalEntry> gets = journal.requests(reads().on(replica));
            assertThat(gets).extracting(JournalEntry::isRedirect).containsExactly(true, false);
            assertThat(gets).extracting(JournalEntry::isServedByReplica).containsExactly(true, true);
            assertThat(gets.get(0).redirectedTo()).containsSame(master);
            assertThat(gets.get(0).isError()).isTrue();
            assertThat(gets.get(1).redirectedTo()).isEmpty();
            assertThat(journal.requests(writes())).isEmpty();
        }
    }

    @Test
    void shouldRecordCommandsInTransactionsAndScripts() {
        try (Journal journal = cluster.journal();
                Jedis jedis = connect(master)) {
            jedis.clientSetname("shop");
            journal.clear();
            try (Transaction transaction = jedis.multi()) {
                transaction.incr(KEY);
                transaction.exec();
            }
            jedis.eval("redis.call('INCR', KEYS[1]) redis.pcall('LPOP', KEYS[1]) return 7", 1, KEY);

            assertThat(lines(journal.entries()).stream().map(line -> line.replaceFirst("^.*?: ", "")))
                    .containsExactly(
                            "MULTI -> OK",
                            "INCR cart:42 -> QUEUED",
                            "in EXEC: INCR cart:42 -> 1",
                            "EXEC -> [1]",
                            "in a script: INCR cart:42 -> 2",
                            "in a script: LPOP cart:42 -> "
                                    + "WRONGTYPE Operation against a key holding the wrong kind of value",
                            "EVAL redis.call('INCR', KEYS[1]) redis.pcall('LPOP', KEYS[1]) return 7 1 cart:42 -> 7");
            assertThat(journal.requests(command("INCR"))).hasSize(1);
            assertThat(journal.entries()).extracting(JournalEntry::source).contains(RequestSource.SCRIPT);
        }
    }

    @Test
    void shouldRecordPipelinesSubscriptionsAndBlockingCommands() throws Exception {
        try (Journal journal = cluster.journal();
                Jedis jedis = connect(master);
                Jedis blocked = new Jedis(
                        master.host(),
                        master.port(),
                        DefaultJedisClientConfig.builder()
                                .protocol(RedisProtocol.RESP3)
                                .timeoutMillis(60_000)
                                .build())) {
            try (Pipeline pipeline = jedis.pipelined()) {
                pipeline.set(KEY, "1");
                pipeline.incr(KEY);
                pipeline.sync();
            }
            Thread waiter = new Thread(() -> blocked.blpop(0, "{cart:42}:queue"));
            waiter.start();
            cluster.await()
                    .until(
                            "it waits",
                            () -> ((String) master.execute("INFO", "clients")).contains("blocked_clients:1"));
            cluster.clock().advance(Duration.ofSeconds(2));
            jedis.rpush("{cart:42}:queue", "a");
            waiter.join();
            jedis.subscribe(
                    new JedisPubSub() {
                        @Override
                        public void onSubscribe(String channel, int count) {
                            unsubscribe();
                        }
                    },
                    "news");

            assertThat(lines(journal.requests(command("SET", "INCR", "BLPOP", "SUBSCRIBE", "UNSUBSCRIBE"))))
                    .extracting(line -> line.replaceFirst("^.*?: ", ""))
                    .containsExactly(
                            "SET cart:42 1 -> OK",
                            "INCR cart:42 -> 2",
                            "BLPOP {cart:42}:queue 0 -> [\"{cart:42}:queue\", \"a\"]",
                            "SUBSCRIBE news -> [\"subscribe\", \"news\", 1]",
                            "UNSUBSCRIBE -> [\"unsubscribe\", \"news\", 0]");
            assertThat(journal.requests(command("BLPOP")).get(0).took()).isGreaterThan(Duration.ofSeconds(2));
        }
    }

    @Test
    void shouldOmitSecretsReplicationAndTestCommands() {
        try (Journal journal = cluster.journal();
                Jedis jedis = connect(master)) {
            master.execute("SET", KEY, "book");
            cluster.await().replicated();
            assertThat(org.assertj.core.api.Assertions.catchThrowable(() -> jedis.auth("hunter2")))
                    .isNotNull();

            assertThat(journal.requests(command("SET", "REPLCONF", "PING"))).isEmpty();
            assertThat(journal.toString()).contains("AUTH (redacted)").doesNotContain("hunter2");
        }
    }

    @Test
    void shouldStopRecordingWhenClosed() {
        Journal journal = cluster.journal();
        try (LocalClient client = cluster.client()) {
            client.set(KEY, "1");
            journal.close();
            journal.close();
            client.incr(KEY);
        }
        cluster.close();

        assertThat(lines(journal.requests()))
                .containsExactly("in-jvm#" + journal.requests().get(0).connectionId() + " > " + master.name()
                        + ": SET cart:42 1 -> OK");
    }

    @Test
    void shouldBeReadByPatternsWhenTheDeploymentIsClosed() {
        Journal journal = cluster.journal();
        try (LocalClient client = cluster.client()) {
            client.set(KEY, "1");
            client.get(KEY);
        }
        cluster.close();

        assertThat(journal.requests(command("GET").key(KEY).on(master))).hasSize(1);
        assertThat(journal.calls(command("GET"))).isEmpty();
        assertThat(journal.requests(reads()).get(0).redirectedTo()).isEmpty();
    }

    @Test
    void shouldKeepEntriesOfRemovedNodes() {
        try (Journal journal = cluster.journal()) {
            ClusterNode late = cluster.addMaster();
            try (LocalClient client = late.client()) {
                client.execute("PING");
            }
            cluster.removeNode(late);

            assertThat(journal.requests(command("PING")))
                    .extracting(JournalEntry::node)
                    .containsExactly(late);
        }
    }

    @Test
    void shouldKnowTheSlotOfAKeyThatIsTooLongToKeep() {
        String key = "k".repeat(3000);
        try (Journal journal = cluster.journal();
                LocalClient client = cluster.client()) {
            client.get(key);

            JournalEntry get = journal.requests(command("GET")).get(0);
            assertThat(get.slot()).hasValue(EmbeddedCluster.slotOf(key));
            assertThat(get.keys()).containsExactly(key.substring(0, 1024));
        }
    }

    @Test
    void shouldRecordFromTheStartWhenEnabledInTheBuilder() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().journal(true).startStepped(1);
                LocalClient client = redis.client()) {
            client.set("a", "1");
            redis.journal().close();
            client.incr("a");

            assertThat(redis.journal().requests(command("INCR", "SET"))).hasSize(2);
            assertThat(redis.journal().requests(anyRequest().nth(2)).get(0).command())
                    .isEqualTo("INCR");
            assertThat(redis.describe()).contains("last requests:\n").contains("node-1: INCR a -> 2\n");
            redis.reset();
            assertThat(redis.journal().requests()).isEmpty();
        }
    }

    @Test
    void shouldStopRecordingAfterResetWhenUnreferenced() {
        JournalBuffer log = new JournalBuffer();
        Handles.deployment(cluster).launcher().requests().startJournal(log, new Object());
        cluster.faults(); // Replaces the last safepoint action, which the nodes still reference.
        Allocated.inUseBytes(); // Forces a garbage collection.
        cluster.reset();
        try (Journal journal = cluster.journal();
                LocalClient client = cluster.client()) {
            client.set(KEY, "1");
            assertThat(journal.requests()).hasSize(1);
            assertThat(log.all()).isEmpty();
        }
    }

    @Test
    void shouldAppearInTheTimelineWhenEnabled() {
        try (Journal journal = cluster.journal().showInTimeline();
                LocalClient client = cluster.client()) {
            client.set(KEY, "1");

            assertThat(journal.requests()).hasSize(1);
            assertThat(cluster.timeline().jsonLines())
                    .contains("\"kind\":\"request\",\"lane\":\"in-jvm\",\"other\":\"" + master.name() + "\"")
                    .contains("\"request\":\"SET cart:42 -");
            assertThat(cluster.timeline().ascii(120)).contains("SET cart:42 -> OK");
        }
    }

    @Test
    void shouldNotAffectARunInVirtualTime() {
        assertThat(hashOfARun(true)).isEqualTo(hashOfARun(false));
    }

    private static long hashOfARun(boolean journal) {
        try (EmbeddedCluster stepped = EmbeddedCluster.builder()
                        .masters(3)
                        .replicas(1)
                        .journal(journal)
                        .startStepped(5);
                LocalClient client = stepped.client()) {
            if (journal) {
                stepped.when(command("GET").key("nobody")).answer("x");
            }
            for (int i = 0; i < 50; i++) {
                client.incr("key " + i % 7);
                stepped.clock().advance(Duration.ofMillis(100));
            }
            return VirtualTimeRuntime.of(Handles.deployment(stepped).launcher().runtime())
                    .traceHash();
        }
    }
}
