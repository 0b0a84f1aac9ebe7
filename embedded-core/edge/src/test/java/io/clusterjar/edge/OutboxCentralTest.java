package io.clusterjar.edge;

import static io.clusterjar.RequestPattern.command;
import static io.clusterjar.edge.OutboxFixture.STREAM;
import static io.clusterjar.edge.OutboxFixture.add;
import static io.clusterjar.edge.OutboxFixture.deliver;
import static io.clusterjar.edge.OutboxFixture.drain;
import static io.clusterjar.edge.OutboxFixture.range;
import static io.clusterjar.edge.OutboxFixture.received;
import static io.clusterjar.edge.OutboxFixture.upstream;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.Moment;
import io.clusterjar.RedisError;
import io.clusterjar.RequestFault;
import io.clusterjar.edge.internal.outbox.OutboxSettings;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The outbox against a central server or cluster that fails. */
class OutboxCentralTest {
    private final OutboxFixture fixture = new OutboxFixture();

    @TempDir
    Path directory;

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"BEFORE_COMMAND", "BEFORE_REPLY", "WITHIN_REPLY", "AFTER_REPLY"})
    void shouldDeliverOnceWhenTheConnectionDrops(Moment moment) throws InterruptedException {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                RequestFault drop = central.when(command("EVAL").first(2)).dropConnection(moment);
                EdgeRedis edge = fixture.machine(directory, upstream(central.initialMaster()))
                        .start()) {
            deliver(edge, 0, 5);
            deliver(edge, 5, 10);
            assertThat(drop.acted()).isEqualTo(2);
            assertThat(received(central.initialMaster())).isEqualTo(range(0, 10));
            assertThat(edge.outbox().lost()).isZero();
        }
    }

    @Test
    @Tag("slow")
    void shouldDeliverOnceWhenBothSidesStopBeforeTheReply() throws InterruptedException {
        fixture.queueOffline(directory, 0, 501);
        try (EmbeddedRedis central = EmbeddedRedis.builder()
                .config("appendonly", "yes")
                .config("appendfsync", "always")
                .start()) {
            ClusterNode master = central.initialMaster();
            central.when(command("EVAL").nth(1)).crashNode(Moment.WITHIN_REPLY);
            try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
                fixture.awaitLog(central, "It keeps 501 events and retries");
                add(edge, 501, 502);
            }
            master.restart();
            assertThat(received(master)).as("one full batch").hasSize(500);
            try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
                deliver(edge, 502, 503);
            }
            assertThat(received(master)).isEqualTo(range(0, 503));
        }
    }

    @Test
    @Tag("slow")
    void shouldLogOnceAndKeepTheEventsWhenTheyAreRejected() throws InterruptedException {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                RequestFault oom = central.when(command("EVAL").first(3)).answerError(RedisError.OOM)) {
            try (EdgeRedis edge = fixture.machine(directory, upstream(central.initialMaster()))
                    .start()) {
                deliver(edge, 0, 6);
            }
            assertThat(oom.acted()).isEqualTo(3);
            assertThat(received(central.initialMaster())).isEqualTo(range(0, 6));
            assertThat(fixture.log).hasSize(2);
            assertThat(fixture.log.get(0)).contains("cannot deliver to events:shop on 127.0.0.1:", "OOM");
            assertThat(fixture.log.get(1)).endsWith(" again");
        }
    }

    /** The stream has IDs left for two events, so the script fails in the middle of the batch. */
    @Test
    void shouldResumeWhenAnEventInABatchWasRejected() throws InterruptedException {
        fixture.queueOffline(directory, 0, 5);
        try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            ClusterNode master = central.initialMaster();
            master.execute("XADD", STREAM, "MAXLEN", "0", "18446744073709551615-18446744073709551613", "n", "-1");
            try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
                fixture.awaitLog(central, "exhausted the last possible ID");
                assertThat(received(master)).isEqualTo(range(0, 2));
                master.execute("DEL", STREAM);
                drain(edge);
            }
            assertThat(received(master)).isEqualTo(range(2, 5));
        }
    }

    @Test
    void shouldDeliverWithAnAclUserOverTls() throws InterruptedException {
        try (EmbeddedRedis central =
                EmbeddedRedis.builder().tls().password("admin").start()) {
            Upstream upstream = upstream(central.initialMaster())
                    .user("shop", "secret")
                    .tls(central.tls().caCertificate());
            try (EdgeRedis edge = fixture.machine(directory, upstream).start()) {
                add(edge, 0, 3);
                fixture.awaitLog(central, "WRONGPASS");
                String rules =
                        "on >secret ~events:shop ~{events:shop}:outbox +eval +xadd +hget +hset +hlen +hgetall +hdel";
                central.initialMaster().execute(("ACL SETUSER shop " + rules).split(" "));
                drain(edge);
            }
            assertThat(received(central.initialMaster())).isEqualTo(range(0, 3));
            assertThat(fixture.log).noneMatch(line -> line.contains("secret"));
        }
    }

    @Test
    void shouldKeepTheEventsUntilTheCentralServerHasFsynced() throws InterruptedException {
        try (EmbeddedRedis central =
                        EmbeddedRedis.builder().config("appendfsync", "always").start();
                EdgeRedis edge = fixture.machine(directory, upstream(central.initialMaster()))
                        .outboxWaitForFsync(true)
                        .start()) {
            add(edge, 0, 3);
            fixture.awaitLog(central, "appendonly is disabled");
            assertThat(edge.outbox().pending()).isEqualTo(3);
            central.initialMaster().execute("CONFIG", "SET", "appendonly", "yes");
            drain(edge);
            assertThat(received(central.initialMaster())).isEqualTo(range(0, 3));
        }
    }

    @Test
    @Tag("slow")
    void shouldFollowTheStreamWhenItsSlotMoves() throws InterruptedException {
        try (EmbeddedCluster central =
                EmbeddedCluster.builder().masters(3).replicas(0).start()) {
            ClusterNode owner = central.masterOf(STREAM);
            ClusterNode other = central.masters().stream()
                    .filter(node -> !node.equals(owner))
                    .findFirst()
                    .orElseThrow();
            String slot = Integer.toString(Slots.slotOf(Bytes.utf8(STREAM)));
            try (EdgeRedis edge = fixture.machine(directory, upstream(other)).start()) {
                deliver(edge, 0, 3); // after MOVED
                other.execute("CLUSTER", "SETSLOT", slot, "IMPORTING", owner.id());
                owner.execute("CLUSTER", "SETSLOT", slot, "MIGRATING", other.id());
                migrate(owner, other, STREAM);
                add(edge, 3, 6);
                fixture.awaitLog(central, "TRYAGAIN");
                migrate(owner, other, OutboxSettings.cursorsKey(STREAM));
                drain(edge); // after ASK
                other.execute("CLUSTER", "SETSLOT", slot, "NODE", other.id());
                owner.execute("CLUSTER", "SETSLOT", slot, "NODE", other.id());
                deliver(edge, 6, 9);
            }
            assertThat(received(other)).isEqualTo(range(0, 9));
        }
    }

    @Test
    @Tag("slow")
    void shouldDeliverAfterARestartWhenTheConfiguredNodeIsGone() throws InterruptedException {
        try (EmbeddedCluster central =
                EmbeddedCluster.builder().masters(3).replicas(1).start()) {
            ClusterNode configured = central.replicas().get(0);
            EdgeRedisBuilder builder = fixture.machine(directory, upstream(configured));
            try (EdgeRedis edge = builder.start()) {
                ClusterNode storage = edge.outbox().service().node();
                central.await()
                        .until(
                                "the nodes are stored before the first event",
                                () -> storage.execute("HGET", "outbox:state", "central-nodes") != null);
            }
            configured.stop();

            try (EdgeRedis edge = builder.start()) {
                deliver(edge, 0, 2);
                edge.client().withEvent(Map.of("n", "2")).incr("sales");
                drain(edge);
            }

            assertThat(received(central.masterOf(STREAM))).isEqualTo(range(0, 3));
        }
    }

    private static void migrate(ClusterNode from, ClusterNode to, String key) {
        try (LocalClient client = from.client()) {
            client.execute("MIGRATE", to.host(), Integer.toString(to.port()), key, "0", "60000");
        }
    }

    /** The configured node is the master, and it crashes with events that its replica has not received. */
    @ParameterizedTest
    @Tag("slow")
    @TieredSource(value = "1", addsLong = "0")
    void shouldLoseNoEventInAFailover(int replicas) throws InterruptedException {
        try (EmbeddedCluster central =
                EmbeddedCluster.builder().masters(3).replicas(1).start()) {
            ClusterNode master = central.masterOf(STREAM);
            ClusterNode replica = central.replicasOf(master).get(0);
            try (EdgeRedis edge = fixture.machine(directory, upstream(master))
                    .outboxWaitForReplicas(replicas)
                    .start()) {
                deliver(edge, 0, 2);
                central.await().replicated();
                central.network().partition(master, replica);
                add(edge, 2, 4);
                if (replicas == 0) {
                    drain(edge);
                } else {
                    fixture.awaitLog(central, "fewer than 1 replicas");
                }
                master.crash();
                replica.execute("CLUSTER", "FAILOVER", "TAKEOVER");
                if (replicas == 1) {
                    central.healAll(); // the new master needs a replica
                }
                deliver(edge, 4, 6);

                assertThat(received(replica)).isEqualTo(range(0, 6));
                assertThat(edge.outbox().lost()).isZero();
            }
        }
    }

    @Test
    void shouldExplainWhenThePasswordIsMissingOrWrong() {
        try (EmbeddedRedis central = EmbeddedRedis.builder().password("secret").start()) {
            Upstream upstream = upstream(central.initialMaster());
            try (EdgeRedis edge = fixture.machine(directory, upstream).start()) {
                add(edge, 0, 1);
                fixture.awaitLog(central, "requires a password. Set password(..)");
            }
            try (EdgeRedis edge =
                    fixture.machine(directory, upstream.password("wrong")).start()) {
                fixture.awaitLog(central, "user is disabled. It keeps 1 events");
                assertThat(edge.health().isReady()).isTrue();
            }
        }
    }

    @Test
    void shouldNotLogThePasswordWhenTheCentralServerLacksAuth() {
        try (EmbeddedRedis central = EmbeddedRedis.builder()
                        .config("rename-command", "AUTH LOGIN")
                        .start();
                EdgeRedis edge = fixture.machine(
                                directory, upstream(central.initialMaster()).password("secret"))
                        .start()) {
            fixture.awaitLog(central, "unknown command");

            assertThat(fixture.log + " " + edge.health()).doesNotContain("secret");
        }
    }
}
