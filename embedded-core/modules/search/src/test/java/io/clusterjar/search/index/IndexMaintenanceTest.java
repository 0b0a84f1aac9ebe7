package io.clusterjar.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an index follows its keys, however they change. */
class IndexMaintenanceTest {
    private static final String CREATE = "FT.CREATE i PREFIX 1 d SCHEMA t TEXT PHONETIC dm:en SORTABLE"
            + " g TAG INDEXMISSING n NUMERIC p GEO v VECTOR FLAT 6 TYPE INT8 DIM 2 DISTANCE_METRIC L2";

    private static final String CREATE_JSON =
            "FT.CREATE j ON JSON FILTER @n<8 SCHEMA $.t AS t TEXT $.n AS n NUMERIC" + " $.g[*] AS g TAG INDEXMISSING";

    private static final List<String> WRITES = List.of(
            "HSET K t running,foxes,N",
            "HSET K g a,N n N",
            "HSET K p N,N v NN",
            "HSET K n bad",
            "HINCRBY K n N",
            "HDEL K n t",
            "HGETDEL K FIELDS 1 g",
            "HSETEX K PX N00 FIELDS 1 t brief",
            "HPEXPIRE K N00 FIELDS 2 g n",
            "HPERSIST K FIELDS 1 g",
            "PEXPIRE K N00",
            "PERSIST K",
            "DEL K",
            "SET K plain",
            "RENAME K L",
            "COPY K L REPLACE",
            "MOVE K 1",
            "SWAPDB 0 1",
            "JSON.SET K $ {\"t\":[\"walked\",\"N\"],\"n\":N,\"g\":[\"a\"]}",
            "JSON.NUMINCRBY K $.n N",
            "JSON.ARRAPPEND K $.g \"N\"",
            "JSON.CLEAR K $.g",
            "JSON.DEL K $.t");

    @Test
    void shouldEqualRebuiltIndexWhenKeysChangeAtRandom() {
        Random random = new Random(1);
        try (EmbeddedRedis redis = builder().replicas(1).startStepped(1)) {
            ClusterNode master = redis.initialMaster();
            run(master, CREATE);
            run(master, CREATE_JSON);
            int documents = 0;
            int rounds = Tier.select(450, 1500);
            for (int step = 0; step < rounds; step++) {
                write(master, random);
                if (step % 10 == 0) {
                    redis.clock().advance(Duration.ofMillis(random.nextInt(100)));
                    for (ClusterNode node : redis.nodes()) {
                        documents +=
                                keysOf(node, "i").size() + keysOf(node, "j").size();
                    }
                }
            }
            assertThat(documents).isGreaterThan(rounds / 3);
        }
    }

    @Test
    void shouldFollowWritesAroundRenameInScriptsAndInAof() {
        try (EmbeddedRedis redis = builder()
                .replicas(1)
                .config("appendonly", "yes")
                .config("appendfsync", "always")
                .startStepped(1)) {
            ClusterNode master = redis.initialMaster();
            run(master, CREATE);
            run(master, "HSET d1 n 1");
            run(master, "FT.TAGVALS i g");
            master.execute("EVAL", """
                    redis.call('HSET', 'd1', 'n', 2)
                    redis.call('RENAME', 'd1', 'd2')
                    redis.call('HSET', 'd2', 'n', 3)
                    redis.call('RENAME', 'd2', 'd3')
                    redis.call('HSET', 'd2', 'n', 4)
                    redis.call('RENAME', 'd2', 'd4')
                    redis.call('HSET', 'd4', 'n', 5)
                    redis.call('HSET', 'd2', 'n', 6)
                    """, "0");
            redis.await().replicated();
            for (ClusterNode node : redis.nodes()) {
                assertThat(keysOf(node, "i")).hasSize(3);
            }
            master.crash();
            master.restart();
            assertThat(keysOf(master, "i")).hasSize(3);
        }
    }

    private static void write(ClusterNode node, Random random) {
        String[] words = WRITES.get(random.nextInt(WRITES.size())).split(" ", -1);
        for (int i = 1; i < words.length; i++) {
            if (words[i].equals("K") || words[i].equals("L")) {
                words[i] = (random.nextInt(5) == 0 ? "x" : "d") + random.nextInt(12);
            } else {
                words[i] = words[i].replace("N", Integer.toString(1 + random.nextInt(9)));
            }
        }
        try {
            node.execute(words);
        } catch (RedisErrorException e) {
            assertThat(e).hasMessageNotContaining("unknown command").hasMessageNotContaining("syntax");
        }
    }

    @Test
    void shouldHideExpiredDataOnReplicaUntilItsClockIsSetBack() {
        try (EmbeddedRedis redis = builder().replicas(1).startStepped(1)) {
            ClusterNode replica = redis.replicas().get(0);
            run(
                    redis.initialMaster(),
                    CREATE,
                    "HSET d1 g a",
                    "EXPIRE d1 100",
                    "HSET d2 g b t x",
                    "HEXPIRE d2 100 FIELDS 1 g");
            redis.await().replicated();

            Fault skew = replica.clock().skew(Duration.ofSeconds(200));
            try (skew) {
                assertThat(keysOf(replica, "i")).containsExactly("d2");
                assertThat(run(replica, "FT.TAGVALS i g")).isEqualTo(List.of());
            }

            assertThat(run(replica, "FT.TAGVALS i g")).isEqualTo(List.of("a", "b"));
        }
    }

    @Test
    void shouldRemoveDocumentsWhenKeysAreEvicted() {
        try (EmbeddedRedis redis = builder().startStepped(1)) {
            run(redis.initialMaster(), CREATE, "HSET d1 g a", "HSET d2 g b", "EXPIRE d1 1000");

            run(
                    redis.initialMaster(),
                    "CONFIG SET maxmemory-policy volatile-ttl maxmemory 1",
                    "CONFIG SET maxmemory 0");

            assertThat(keysOf(redis.initialMaster(), "i")).containsExactly("d2");
        }
    }

    @Test
    void shouldRestoreDefinitionsWhenReplicaResynchronizes() {
        try (EmbeddedRedis redis = builder().replicas(1).startStepped(1)) {
            ClusterNode replica = redis.replicas().get(0);
            define(redis.initialMaster());

            replica.restartWithoutData();
            redis.await().converged();

            assertDefined(replica);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SAVE", "appended", "aof-use-rdb-preamble yes", "aof-use-rdb-preamble no"})
    void shouldRestoreDefinitionsWhenNodeRestarts(String persistence) {
        String appendOnly = persistence.equals("SAVE") ? "no" : "yes";
        try (EmbeddedRedis redis = builder().config("appendonly", appendOnly).startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            define(node);
            if (persistence.equals("SAVE")) {
                run(node, "SAVE");
            } else if (persistence.startsWith("aof")) {
                run(node, "CONFIG SET " + persistence, "BGREWRITEAOF");
                redis.await().until("the rewrite", () -> info(node).contains("aof_rewrite_in_progress:0"));
            }

            node.restart();
            redis.await().until("the load", () -> info(node).contains("\nloading:0"));

            assertDefined(node);
        }
    }

    @Tag("slow")
    @Test
    void shouldRestoreDefinitionsWhenValuesAreOffHeap(@TempDir Path directory) {
        try (EmbeddedRedis redis = builder()
                .storage(ChronicleStorage.at(directory).expecting(100, 100))
                .start()) {
            ClusterNode node = redis.initialMaster();
            define(node);

            node.restart();
            redis.await().until("the load", () -> info(node).contains("\nloading:0"));

            assertDefined(node);
        }
    }

    private static String info(ClusterNode node) {
        return String.valueOf(run(node, "INFO persistence"));
    }

    private static void define(ClusterNode node) {
        run(node, CREATE, CREATE_JSON, "FT.ALTER i SCHEMA ADD SORTABLE TAG", "FT.ALIASADD a i");
        run(node, "FT.SYNUPDATE i pets cat dog", "FT.DICTADD words fig", "FT.CREATE gone SCHEMA t TEXT");
        run(node, "FT.DROPINDEX gone", "HSET d1 t cat SORTABLE x", "JSON.SET k $ {\"n\":1}");
    }

    private static void assertDefined(ClusterNode node) {
        assertThat(run(node, "FT._LIST")).isEqualTo(List.of("i", "j"));
        assertThat(keysOf(node, "a")).containsExactly("d1");
        assertThat(keysOf(node, "j")).containsExactly("k");
        assertThat(run(node, "FT.TAGVALS i SORTABLE")).isEqualTo(List.of("x"));
        assertThat(run(node, "FT.SEARCH i dog NOCONTENT")).isEqualTo(List.of(1L, "d1"));
        assertThat(run(node, "FT.DICTDUMP words")).isEqualTo(List.of("fig"));
    }

    @Test
    void shouldForgetIndexesAndParametersWhenReset() {
        try (EmbeddedRedis redis = builder().replicas(1).startStepped(1)) {
            define(redis.initialMaster());
            run(redis.initialMaster(), "FT.CONFIG SET MINPREFIX 5");

            redis.reset();

            for (ClusterNode node : redis.nodes()) {
                assertThat(run(node, "FT._LIST")).isEqualTo(List.of());
                assertThat(run(node, "FT.DICTDUMP words")).isEqualTo(List.of());
                assertThat(run(node, "FT.CONFIG GET MINPREFIX")).isEqualTo(List.of(List.of("MINPREFIX", "2")));
            }
            define(redis.initialMaster());
            assertDefined(redis.initialMaster());
        }
    }

    @Test
    void shouldKeepIndexesWhenAnotherDatabaseIsFlushed() {
        try (EmbeddedRedis redis = builder().startStepped(1);
                LocalClient other = redis.initialMaster().client()) {
            run(redis.initialMaster(), CREATE, "HSET d1 g a");

            other.execute("SELECT", "1");
            other.execute("HSET", "d2", "g", "b");
            other.execute("FLUSHDB");

            assertThat(keysOf(redis.initialMaster(), "i")).containsExactly("d1");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMoveDocumentsWhenSlotMigrates(boolean isAtomic) {
        try (EmbeddedCluster cluster =
                configure(EmbeddedCluster.builder().masters(2).replicas(1)).startStepped(1)) {
            ClusterNode source = cluster.masterOf("d1");
            ClusterNode target =
                    cluster.masters().get(source.equals(cluster.masters().get(0)) ? 1 : 0);
            run(source, CREATE, "HSET d1 t word");

            if (isAtomic) {
                cluster.reshard("d1").atomically().to(target);
            } else {
                cluster.reshard("d1").to(target);
            }
            cluster.await().until("the removal of the moved key", () -> source.keyCount() == 0);
            cluster.await().replicated();

            assertThat(keysOf(source, "i")).isEmpty();
            assertThat(keysOf(cluster.replicasOf(source).get(0), "i")).isEmpty();
            assertThat(keysOf(target, "i")).containsExactly("d1");
            assertThat(keysOf(cluster.replicasOf(target).get(0), "i")).containsExactly("d1");
        }
    }

    @Test
    void shouldDropTemporaryIndexWithItsDocumentsWhenIdle() {
        try (EmbeddedRedis redis = builder().replicas(1).startStepped(1)) {
            run(redis.initialMaster(), "FT.CREATE i PREFIX 1 d TEMPORARY 10 SCHEMA g TAG", "HSET d1 g a", "HSET x g a");
            redis.clock().advance(Duration.ofSeconds(8));
            run(redis.initialMaster(), "FT.SEARCH i *");
            redis.clock().advance(Duration.ofSeconds(8));
            run(redis.initialMaster(), "HSET d2 g a");
            redis.clock().advance(Duration.ofSeconds(8));
            assertThat(run(redis.initialMaster(), "FT._LIST")).isEqualTo(List.of("i"));

            redis.clock().advance(Duration.ofSeconds(3));

            for (ClusterNode node : redis.nodes()) {
                assertThat(run(node, "FT._LIST")).isEqualTo(List.of());
                assertThat(run(node, "KEYS *")).isEqualTo(List.of("x"));
            }
        }
    }

    private static EmbeddedRedisBuilder builder() {
        return configure(EmbeddedRedis.builder());
    }

    private static <B extends DeploymentBuilder<B>> B configure(B builder) {
        return builder.version(ServerVersion.REDIS_8_8).modules(RedisModule.JSON, RedisModule.SEARCH);
    }

    /** Runs commands whose words are separated by spaces, and returns the last reply. */
    private static Object run(ClusterNode node, String... commands) {
        Object reply = null;
        for (String command : commands) {
            reply = node.execute(command.split(" ", -1));
        }
        return Objects.requireNonNull(reply);
    }

    /** Returns the keys in an index, after checking that it equals one that is built from the keys now. */
    private static List<String> keysOf(ClusterNode node, String index) {
        List<?> lines = (List<?>) run(node, "_FT.DEBUG DUMP " + index);
        assertThat(lines).isEqualTo(run(node, "_FT.DEBUG DUMP_REBUILT " + index));
        return lines.stream()
                .map(line -> line.toString().split(" ", -1))
                .filter(words -> words[0].equals("document"))
                .map(words -> words[1])
                .toList();
    }
}
