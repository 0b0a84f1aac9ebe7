package io.clusterjar.junit5;

import static io.clusterjar.assertj.ClusterAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.LostWrite;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.report.FindingSections;
import io.clusterjar.internal.report.Section;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which keys a lost write has, and when its loss does not matter because they were gone. */
class LostKeysTest {
    private static EmbeddedRedis start() {
        return EmbeddedRedis.builder()
                .version(ServerVersion.REDIS_8_8)
                .recordRequests(true)
                .startStepped(1);
    }

    /** Runs commands that are separated by semicolons. {@code WAIT n} advances the clock by that many seconds. */
    private static void run(EmbeddedRedis redis, String commands) {
        try (LocalClient client = redis.client()) {
            for (String command : commands.split("; ", -1)) {
                String[] words = command.split(" ", -1);
                if (words[0].equals("WAIT")) {
                    redis.clock().advance(Duration.ofSeconds(Long.parseLong(words[1])));
                } else {
                    client.execute(words);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PING                       | MSET a v b v                                         | a b
            PING                       | MSETEX 2 a v b v EX 100                              | a b
            RPUSH a v                  | LMOVE a b LEFT LEFT                                  | a b
            SET a v                    | RENAME a b                                           | a b
            MSET a v b v               | DEL a b                                              | a b
            RPUSH a 1                  | SORT a STORE b                                       | a b
            GEOADD a 1 1 v             | GEORADIUS a 1 1 1 km STORE b                         | a b
            ZADD a 1 v                 | ZUNIONSTORE b 2 a c WEIGHTS 1 1                      | a b c
            RPUSH b v                  | LMPOP 2 a b LEFT                                     | a b
            PING                       | EVAL redis.call('mset','a','v',KEYS[1],'v') 2 b c    | a b
            """)
    void shouldMatchEveryKeyAndNoOtherArgument(String saved, String lost, String keys) {
        try (EmbeddedRedis redis = start()) {
            run(redis, saved + "; SAVE; " + lost);
            redis.node(0).crash();

            assertThat(redis.lostWrites()).hasSize(1);
            assertThat(List.of("a", "b", "c", "v", "1", "2", "LEFT"))
                    .filteredOn(redis.lostWrites().get(0)::hasKey)
                    .containsExactly(keys.split(" ", -1));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"3000, true", "65537, false"})
    void shouldMatchLongKeysUpToTheLimit(int count, boolean matchesLast) {
        List<String> command = new ArrayList<>(List.of("MSET"));
        String prefix = "k".repeat(70);
        for (int i = 1; i <= count; i++) {
            command.addAll(List.of(prefix + i, "v"));
        }
        try (EmbeddedRedis redis = start()) {
            redis.node(0).execute(command.toArray(String[]::new));
            redis.node(0).execute("SET", "next", "v");
            redis.node(0).crash();

            assertThat(redis.lostWrites().isComplete()).isTrue();
            LostWrite write = redis.lostWrites().get(0);
            assertThat(write.hasKey(prefix + (count - 1))).isTrue();
            assertThat(write.hasKey(prefix + count)).isEqualTo(matchesLast);
            assertThat(write.hasKey("next")).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SET k 1 EX 10; WAIT 3600                               |
            SET k 1 EX 10; WAIT 5                                  | SET
            INCR k; EXPIRE k 10; INCR k; WAIT 11                   |
            SET k 1 EX 10; PERSIST k; WAIT 11                      | SET PERSIST
            SET k 1 EX 10; WAIT 11; INCR k                         | INCR
            SET k 1 EX 10; SAVE; INCR k; WAIT 11                   |
            SET k 1 EX 10; SAVE; EXPIRE k 99; WAIT 11              | EXPIRE
            SET k 1; SAVE; SET k 2 EX 10; WAIT 11                  | SET
            SET k 1; SAVE; EXPIRE k 10; WAIT 11                    | EXPIRE
            SET k 1; SAVE; DEL k                                   | DEL
            SET k 1; DEL k                                         |
            SADD k 1; SREM k 1                                     |
            SET k 1; FLUSHDB                                       | FLUSHDB
            MSET k 1 other 1; DEL k                                | MSET
            SET k 1; RENAME k other                                | SET RENAME
            SET k 1; MOVE k 1                                      | SET MOVE
            SET k 1; SELECT 1; SET k 1 EX 10; WAIT 11              | SET
            SADD k 1; SAVE; SUNIONSTORE to k; EXPIRE to 1; WAIT 2  |
            HSETEX k EX 10 FIELDS 1 f v; WAIT 11                   |
            HSET k f v g v; HEXPIRE k 10 FIELDS 1 f; WAIT 11       | HSET HEXPIRE
            """)
    void shouldListAWriteUnlessItsKeysWereGoneWithAndWithoutIt(String commands, String lost) {
        try (EmbeddedRedis redis = start()) {
            run(redis, commands);
            redis.node(0).crash();
            redis.clock().advance(Duration.ofHours(1));

            assertThat(redis.lostWrites())
                    .extracting(LostWrite::command)
                    .containsExactly(lost == null ? new String[0] : lost.split(" ", -1));
        }
    }

    @Test
    void shouldKeepListingALockThatExpiresBetweenTheFailoverAndTheResync() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(1))
                .recordRequests(true)
                .startStepped(1)) {
            ClusterNode old = cluster.masterOf("lock");
            Fault isolation = cluster.network().isolate(old);
            old.execute("SET", "lock", "1", "EX", "30");
            old.execute("SET", "{lock}:short", "1", "PX", "100");
            cluster.await().masterOf("lock").isNot(old);
            assertThat(cluster).hasLostWriteTo("lock");

            cluster.clock().advance(Duration.ofMinutes(1));
            isolation.close();
            cluster.await().converged();

            assertThat(cluster.lostWrites()).extracting(LostWrite::request).containsExactly("SET lock 1 EX 30");
        }
    }

    private static Section.Item reported(EmbeddedRedis redis, String message) {
        return FindingSections.of(Handles.deployment(redis), message)
                .get(0)
                .items()
                .get(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MSET a 1 b 2        | expected: <2>    | MSET a and 1 more key
            MSET a 1 b 2        | <b> is missing   | MSET b and 1 more key
            MSET a 1 b 2; DEL a | expected: <2>    | MSET b and 1 more key
            MSET a 1 b 2 c 3    | bc is missing    | MSET a and 2 more keys
            MSET a 1 a:é 2      | a:é is missing   | MSET a:é and 1 more key
            MSET a 1 a 2        | a is missing     | MSET a
            """)
    void shouldShowTheNamedKeyAndCountTheOthers(String commands, String message, String shown) {
        try (EmbeddedRedis redis = start()) {
            run(redis, commands);
            redis.node(0).crash();

            assertThat(reported(redis, message).lines().get(0)).startsWith(shown + "  from ");
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"0, 200, true", "0, 201, false", "1900, 100, true", "1901, 100, false"})
    void shouldPreferAnUnrecordedKeyWhenItIsNamedWithinTheLimits(int offset, int length, boolean found) {
        String key = "k".repeat(length);
        try (EmbeddedRedis redis = start()) {
            run(redis, "MSET " + "a v ".repeat(15) + key + " v");
            redis.node(0).crash();

            Section.Item item = reported(redis, " ".repeat(offset) + key);
            assertThat(item.lines().get(0)).startsWith("MSET " + (found ? key : "a") + " and 1 more key ");
            assertThat(item.priority() > 0).isEqualTo(found);
        }
    }
}
