package io.clusterjar.search.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what clients see while an index is built. In a stepped deployment, it grows only while the test waits. */
@Tag("slow")
class BackgroundIndexingTest {
    private static final long KEYS = Indexes.SMALL_KEYS + 1;
    private static final String CREATE = "FT.CREATE i SCHEMA t TEXT";
    private static final String COUNT = "FT.SEARCH i lamp LIMIT 0 0";

    @Test
    void shouldReportProgressAndFinishWhenClockAdvances() {
        try (EmbeddedRedis redis = configure(EmbeddedRedis.builder()).startStepped(1)) {
            ClusterNode node = startIndexing(redis.initialMaster());
            assertThat(info(node, "percent_indexed")).isEqualTo("0");

            redis.clock().advance(Duration.ofMillis(8));
            assertThat(info(node, "indexing")).isEqualTo("1");
            assertThat(Double.parseDouble(info(node, "percent_indexed"))).isStrictlyBetween(0.0, 1.0);

            redis.clock().advance(Duration.ofDays(1));
            assertThat(info(node, "indexing")).isEqualTo("0");
            assertThat(info(node, "percent_indexed")).isEqualTo("1");
            assertThat(info(node, "num_docs")).isEqualTo(Long.toString(KEYS));
        }
    }

    @Test
    void shouldServeOthersAndRepeatItselfWhenQueryWaitsInSimulation() {
        List<String> replies = new ArrayList<>();
        Simulation simulation = simulation(run -> {
            send(run, "reader", COUNT, replies);
            run.schedule(Duration.ofMillis(5), () -> send(run, "writer", "HSET new t lamp", replies));
        });

        SeedResult first = simulation.runSeed(1);

        assertThat(replies).containsExactly("1", List.of(KEYS + 1).toString());
        assertThat(simulation.runSeed(1).traceHash()).isEqualTo(first.traceHash());
    }

    @ParameterizedTest
    @ValueSource(strings = {"FT.DROPINDEX i", "FLUSHALL"})
    void shouldFailWaitingQueryWhenIndexDisappears(String command) {
        List<String> replies = new ArrayList<>();

        simulation(run -> {
                    send(run, "reader", COUNT, replies);
                    run.schedule(Duration.ofMillis(5), () -> send(run, "writer", command, replies));
                })
                .runSeed(1);

        assertThat(replies).hasSize(2).anyMatch(reply -> reply.contains("Index not found"));
    }

    private static Simulation simulation(Consumer<Run> whileIndexing) {
        return Simulation.of(configure(EmbeddedRedis.builder()))
                .duration(Duration.ofSeconds(1))
                .workload(run -> {
                    startIndexing(run.deployment().nodes().get(0));
                    whileIndexing.accept(run);
                });
    }

    private static void send(Run run, String client, String command, List<String> replies) {
        var _ = run.client(client)
                .executeAsync(command.split(" ", -1))
                .whenComplete((reply, failure) -> replies.add(String.valueOf(failure == null ? reply : failure)));
    }

    @Test
    void shouldSeeAllDocumentsWhenCallerCannotWait() {
        try (EmbeddedRedis redis = configure(EmbeddedRedis.builder()).startStepped(1);
                LocalClient client = redis.client()) {
            ClusterNode node = startIndexing(redis.initialMaster());
            assertThat(run(node, COUNT)).isEqualTo(List.of(KEYS));

            run(node, "FT.DROPINDEX i", CREATE);
            assertThat(run(client, "MULTI", COUNT, "EXEC")).isEqualTo(List.of(List.of(KEYS)));

            run(node, "FT.DROPINDEX i", CREATE);
            assertThat(client.execute("EVAL", "return redis.call('FT.SEARCH', 'i', 'lamp', 'LIMIT', 0, 0)", "0"))
                    .isEqualTo(List.of(KEYS));
        }
    }

    @Test
    void shouldSkipEveryExistingKeyWhenAlterSkipsThemDuringScan() {
        try (EmbeddedRedis redis = configure(EmbeddedRedis.builder()).startStepped(1);
                LocalClient client = redis.client()) {
            startIndexing(redis.initialMaster());

            run(client, "FT.ALTER i SKIPINITIALSCAN SCHEMA ADD t AS g TAG");

            assertThat(run(client, "FT.SEARCH i @g:{lamp} LIMIT 0 0")).isEqualTo(List.of(0L));
            assertThat(run(client, COUNT)).isEqualTo(List.of(KEYS));
        }
    }

    @Test
    void shouldFollowChangesOnMasterAndReplicaWhenScanIsHalfDone() {
        try (EmbeddedRedis redis =
                configure(EmbeddedRedis.builder().replicas(1)).startStepped(1)) {
            ClusterNode master = startIndexing(redis.initialMaster());
            redis.clock().advance(Duration.ofMillis(8));

            run(master, "DEL d1 d9991", "RENAME d2 z", "RENAME d9992 a", "PEXPIRE d3 1", "PEXPIRE d9993 1");
            run(master, "HSET d4 t sofa g x", "HSET d9994 t sofa g x", "FT.SYNUPDATE i seats sofa couch");
            run(master, "FT.ALTER i SCHEMA ADD g TAG");
            assertThat(info(master, "indexing")).isEqualTo("1");
            redis.await().replicated();

            for (ClusterNode node : redis.nodes()) {
                try (LocalClient client = node.client()) {
                    assertThat(run(client, COUNT)).isEqualTo(List.of(KEYS - 6));
                    assertThat(run(client, "FT.SEARCH i couch@g:{x} NOCONTENT")).isEqualTo(List.of(2L, "d4", "d9994"));
                    assertThat(run(client, "_FT.DEBUG DUMP i")).isEqualTo(run(client, "_FT.DEBUG DUMP_REBUILT i"));
                }
            }
        }
    }

    @Test
    void shouldStartAgainWhenKeysAreSwappedOrReloaded() {
        try (EmbeddedRedis redis = configure(EmbeddedRedis.builder()).startStepped(1);
                LocalClient client = redis.client()) {
            ClusterNode node = startIndexing(redis.initialMaster());

            run(node, "SWAPDB 0 1");
            assertThat(run(client, COUNT)).isEqualTo(List.of(0L));
            run(node, "SWAPDB 0 1", "DEBUG RELOAD");

            assertThat(run(client, COUNT)).isEqualTo(List.of(KEYS));
        }
    }

    @Test
    void shouldDeleteAllDocumentsWhenIndexIsDroppedDuringScan() {
        try (EmbeddedRedis redis = configure(EmbeddedRedis.builder()).startStepped(1);
                LocalClient client = redis.client()) {
            ClusterNode node = startIndexing(redis.initialMaster());

            run(client, "FT.DROPINDEX i DD");

            assertThat(node.keyCount()).isZero();
        }
    }

    @Test
    void shouldIndexAgainWhenResetDuringScan() {
        try (EmbeddedRedis redis = configure(EmbeddedRedis.builder()).startStepped(1)) {
            startIndexing(redis.initialMaster());

            redis.reset();
            startIndexing(redis.initialMaster());

            redis.await()
                    .until(
                            "the scan",
                            () -> info(redis.initialMaster(), "indexing").equals("0"));
        }
    }

    @Test
    void shouldWaitForEveryShardWhenClockIsFrozen() {
        try (EmbeddedCluster cluster =
                configure(EmbeddedCluster.builder().masters(2)).start()) {
            ClusterNode full = fill(cluster.masterOf("a"), "{a}");
            cluster.clock().freeze();

            for (ClusterNode node : cluster.masters()) {
                assertThat(run(node, CREATE, COUNT)).isEqualTo(List.of(KEYS));
                run(node, "FT.DROPINDEX i");
            }
            run(otherMaster(cluster, full), CREATE, "FT.DROPINDEX i DD");

            assertThat(full.keyCount()).isZero();
        }
    }

    @Tag("long")
    @Test
    void shouldNotTimeOutWhenShardIndexesForLongerThanTheTimeout() {
        try (EmbeddedCluster cluster = configure(EmbeddedCluster.builder().masters(2))
                .config("cluster-node-timeout", "5000")
                .startStepped(1)) {
            ClusterNode other = otherMaster(cluster, fill(cluster.masterOf("a"), "{a}"));
            for (int i = 0; i < 700; i++) { // The indexes take turns, so each needs 700 times as long.
                run(other, "FT.CREATE other" + i + " ON JSON SCHEMA $.t TEXT");
            }
            run(other, CREATE);
            assertThat(info(other, "indexing")).isEqualTo("1");
            long startMs = cluster.clock().asJavaClock().millis();

            assertThat(run(other, COUNT)).isEqualTo(List.of(KEYS));

            assertThat(cluster.clock().asJavaClock().millis() - startMs).isGreaterThan(5000);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCountEachKeyOnceWhenSlotMigratesDuringScan(boolean isAtomic) {
        try (EmbeddedCluster cluster =
                configure(EmbeddedCluster.builder().masters(2)).startStepped(1)) {
            ClusterNode source = fill(cluster.masterOf("a"), "{a}");
            ClusterNode target = otherMaster(cluster, source);
            run(source, "HSET {e}1 t lamp", "HSET {e}2 t lamp", CREATE);

            if (isAtomic) {
                cluster.reshard("e").atomically().to(target);
            } else {
                cluster.reshard("e").to(target);
            }

            assertThat(run(target, COUNT)).isEqualTo(List.of(KEYS + 2));
            assertThat(run(source, "_FT.DEBUG DUMP i")).isEqualTo(run(source, "_FT.DEBUG DUMP_REBUILT i"));
        }
    }

    @Test
    void shouldFinishInsideCreateWhenDatabaseIsSmall() {
        try (EmbeddedRedis redis = configure(EmbeddedRedis.builder()).startStepped(1);
                LocalClient client = redis.client()) {
            client.execute("EVAL", "for i = 1, 1000 do redis.call('HSET', i, 't', 'red lamp') end", "0");

            run(client, CREATE);

            assertThat(info(redis.initialMaster(), "num_docs")).isEqualTo("1000");
            assertThatThrownBy(() -> run(client, CREATE)).hasMessageContaining("already exists");
        }
    }

    private static ClusterNode otherMaster(EmbeddedCluster cluster, ClusterNode master) {
        return cluster.masters().get(master.equals(cluster.masters().get(0)) ? 1 : 0);
    }

    private static <B extends DeploymentBuilder<B>> B configure(B builder) {
        return builder.version(ServerVersion.REDIS_8_8).modules(RedisModule.JSON, RedisModule.SEARCH);
    }

    private static ClusterNode startIndexing(ClusterNode node) {
        run(fill(node, "d"), CREATE);
        assertThat(info(node, "indexing")).isEqualTo("1");
        return node;
    }

    private static ClusterNode fill(ClusterNode node, String prefix) {
        for (int i = 0; i < KEYS; i++) {
            node.execute("HSET", prefix + i, "t", "red lamp");
        }
        return node;
    }

    private static String info(ClusterNode node, String name) {
        List<?> info = (List<?>) run(node, "FT.INFO i");
        return info.get(info.indexOf(name) + 1).toString();
    }

    /** Runs commands whose words are separated by spaces, and returns the last reply. */
    private static Object run(ClusterNode node, String... commands) {
        Object reply = null;
        for (String command : commands) {
            reply = node.execute(command.split(" ", -1));
        }
        return Objects.requireNonNull(reply);
    }

    private static Object run(LocalClient client, String... commands) {
        Object reply = null;
        for (String command : commands) {
            reply = client.execute(command.split(" ", -1));
        }
        return Objects.requireNonNull(reply);
    }
}
