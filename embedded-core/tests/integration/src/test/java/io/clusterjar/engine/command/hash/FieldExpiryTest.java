package io.clusterjar.engine.command.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Active expiry of hash fields by the test clock, on replicas, after a restart and after {@code MIGRATE}. */
class FieldExpiryTest {
    private static final Duration PAST_TTL = Duration.ofSeconds(101);

    private static String run(ClusterNode node, String line) {
        return String.valueOf(node.execute(line.split(" ")));
    }

    private static void createHash(ClusterNode node) {
        run(node, "HSET h a 1 b 2");
        run(node, "HEXPIRE h 100 FIELDS 1 a");
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7_4", "REDIS_8_8", "VALKEY_9_1"})
    void shouldHideFieldOnReplicaUntilPromoted(ServerVersion version) {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().version(version).replicas(1).start()) {
            ClusterNode master = redis.initialMaster();
            ClusterNode replica = redis.node(1);
            createHash(master);
            redis.await().replicated();
            replica.restartWithoutData(); // the TTL now arrives in a snapshot
            redis.await().fastForward().replicated();
            master.crash();
            redis.clock().advance(PAST_TTL);

            assertThat(run(replica, "HGET h a")).isEqualTo("null");
            assertThat(run(replica, "HLEN h")).isEqualTo("2");

            run(replica, "REPLICAOF NO ONE");
            redis.clock().advance(Duration.ofSeconds(1));
            assertThat(run(replica, "HLEN h")).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(names = {"REDIS_7_4", "VALKEY_9_1"})
    void shouldDeleteKeyEverywhereWhenMoreFieldsExpireThanOneCycleDeletes(ServerVersion version) {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().version(version).replicas(1).start()) {
            ClusterNode master = redis.initialMaster();
            List<String> set = new ArrayList<>(List.of("HSET", "h"));
            List<String> expire = new ArrayList<>(List.of("HEXPIRE", "h", "100", "FIELDS", "20001"));
            for (int i = 0; i < 20_001; i++) {
                set.addAll(List.of("f" + i, "v"));
                expire.add("f" + i);
            }
            master.execute(set.toArray(String[]::new));
            master.execute(expire.toArray(String[]::new));
            run(master, "RENAME h g");
            run(master, "SWAPDB 0 1");

            redis.clock().advance(PAST_TTL);
            redis.await()
                    .until(
                            "the hash is deleted",
                            () -> !run(master, "INFO keyspace").contains("db1"));
            redis.await().replicated();

            assertThat(run(master, "INFO stats")).containsPattern("expired_(subkeys|fields):20001\r");
            assertThat(run(redis.node(1), "INFO keyspace")).doesNotContain("db1");
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS_8_8,yes", "REDIS_8_8,no", "VALKEY_9_1,yes", "VALKEY_9_1,no"})
    void shouldKeepTtlWhenAofWasRewritten(ServerVersion version, String preamble, @TempDir Path directory) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .version(version)
                .directory(directory)
                .config("appendonly", "yes")
                .config("aof-use-rdb-preamble", preamble)
                .start()) {
            ClusterNode node = redis.initialMaster();
            createHash(node);
            String expiry = run(node, "HPEXPIRETIME h FIELDS 2 a b");
            run(node, "BGREWRITEAOF");
            redis.await()
                    .until(
                            "the rewrite ends",
                            () -> run(node, "INFO persistence")
                                    .matches("(?s).*aof_rewrite_in_progress:0.*aof_rewrite_scheduled:0.*"));
            node.stop();
            node.restart();

            assertThat(run(node, "HPEXPIRETIME h FIELDS 2 a b")).isEqualTo(expiry);
            redis.clock().advance(PAST_TTL);
            assertThat(run(node, "HLEN h")).isEqualTo("1");
        }
    }

    @Test
    void shouldKeepTtlWhenKeyIsMigrated() throws IOException {
        try (EmbeddedRedis source =
                        EmbeddedRedis.builder().version(ServerVersion.REDIS_7_4).start();
                EmbeddedRedis target =
                        EmbeddedRedis.builder().version(ServerVersion.REDIS_8_8).start();
                RespClient client = new RespClient(
                        new Socket("127.0.0.1", source.initialMaster().port()))) {
            createHash(source.initialMaster());
            String expiry = run(source.initialMaster(), "HPEXPIRETIME h FIELDS 2 a b");

            assertThat(client.call(
                            "MIGRATE", "127.0.0.1", "" + target.initialMaster().port(), "h", "0", "30000"))
                    .startsWith("+OK");
            assertThat(run(target.initialMaster(), "HPEXPIRETIME h FIELDS 2 a b"))
                    .isEqualTo(expiry);
        }
    }
}
