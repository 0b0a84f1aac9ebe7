package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that a standalone deployment restores its last state when its directory is reopened. */
class RedisOpenedAgainTest {
    @TempDir
    private Path directory;

    /** Real time or virtual time. */
    enum Life {
        LIVE,
        STEPPED;

        private static final long SEED = 5;

        EmbeddedRedis start(EmbeddedRedisBuilder builder) {
            return this == LIVE ? builder.start() : builder.startStepped(SEED);
        }
    }

    private EmbeddedRedisBuilder builder(int replicas) {
        return EmbeddedRedis.builder()
                .replicas(replicas)
                .config("save", "3600 1")
                .directory(directory);
    }

    private static void promote(EmbeddedRedis redis, ClusterNode successor) {
        successor.execute("REPLICAOF", "NO", "ONE");
        for (ClusterNode node : redis.nodes()) {
            if (node != successor && node.isRunning()) {
                node.execute("REPLICAOF", successor.host(), Integer.toString(successor.port()));
            }
        }
        redis.await().replicated();
    }

    @ParameterizedTest
    @EnumSource
    void shouldHaveEveryKeyWhenAReplicaHadTakenThePlaceOfADeadMaster(Life life) {
        try (EmbeddedRedis redis = life.start(builder(2))) {
            redis.initialMaster().execute("SET", "first", "1");
            redis.await().replicated();
            redis.initialMaster().crash();
            promote(redis, redis.node("node-3"));
            redis.node("node-3").execute("SET", "second", "2");
        }
        for (int i = 0; i < 2; i++) { // The second run reopens without any change.
            try (EmbeddedRedis redis = life.start(builder(2))) {
                ClusterNode master = redis.node("node-3");
                assertThat(redis.masters()).containsExactly(master);
                assertThat(redis.initialMaster()).isEqualTo(master);
                assertThat(redis.replicasOf(master)).hasSize(2);
                for (ClusterNode node : redis.nodes()) {
                    assertThat(node.execute("GET", "first")).isEqualTo("1");
                    assertThat(node.execute("GET", "second")).isEqualTo("2");
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheRolesThatWereChangedWhileAllRan(Life life) {
        try (EmbeddedRedis redis = life.start(builder(1))) {
            promote(redis, redis.node("node-2"));
            redis.node("node-2").execute("SET", "k", "v");
        }
        try (EmbeddedRedis redis = life.start(builder(1))) {
            assertThat(redis.initialMaster().name()).isEqualTo("node-2");
            assertThat(redis.initialMaster().execute("GET", "k")).isEqualTo("v");
            redis.reset();
            assertThat(redis.initialMaster().name()).isEqualTo("node-1");
            assertThat(redis.masters()).containsExactly(redis.initialMaster());
        }
        try (EmbeddedRedis redis = life.start(builder(1))) {
            assertThat(redis.initialMaster().name()).isEqualTo("node-1");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldFollowItsSuccessorWhenThereAreOtherMasters(Life life) {
        try (EmbeddedRedis redis = life.start(builder(1).masters(2))) {
            redis.node(0).execute("SET", "k", "old");
            redis.node(0).execute("SAVE");
            redis.await().replicated();
            redis.node(0).crash();
            redis.node(1).crash(); // This master is not replaced.
            redis.node(2).execute("REPLICAOF", "NO", "ONE");
            redis.node(2).execute("SET", "k", "new");
            redis.clock().advance(Duration.ofMillis(1));
        }
        try (EmbeddedRedis redis = life.start(builder(1).masters(2))) {
            assertThat(redis.masters()).containsExactly(redis.node(1), redis.node(2));
            assertThat(redis.node(0).execute("GET", "k")).isEqualTo("new");
            assertThat(redis.node(3).master()).contains(redis.node(1));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldHaveWhatADeadMasterHadSavedWhenNobodyTookItsPlace(Life life) {
        try (EmbeddedRedis redis = life.start(builder(1))) {
            redis.initialMaster().execute("SET", "k", "v");
            redis.initialMaster().execute("SAVE");
            redis.initialMaster().crash();
        }
        try (EmbeddedRedis redis = life.start(builder(1))) {
            assertThat(redis.initialMaster().name()).isEqualTo("node-1");
            assertThat(redis.node("node-2").execute("GET", "k")).isEqualTo("v");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldHaveAMasterWhenItHadSteppedBackAndNobodyHadTakenOver(Life life) {
        try (EmbeddedRedis redis = life.start(builder(1))) {
            redis.initialMaster().execute("SET", "k", "v");
            redis.await().replicated();
            redis.node("node-2").pause();
            stepBack(redis, redis.initialMaster(), redis.node("node-2"));
        }
        try (EmbeddedRedis redis = life.start(builder(1))) {
            assertThat(redis.initialMaster().name()).isEqualTo("node-1");
            assertThat(redis.initialMaster().execute("APPEND", "k", "w")).isEqualTo(2L);
            assertThat(redis.node("node-2").master()).contains(redis.initialMaster());
        }
    }

    private static void stepBack(EmbeddedRedis redis, ClusterNode master, ClusterNode next) {
        String port = Integer.toString(next.port());
        master.execute("FAILOVER", "TO", next.host(), port, "FORCE", "TIMEOUT", "100");
        redis.clock().advance(Duration.ofMillis(500));
        assertThat(redis.masters()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldHaveTheNewestDataWhenTheFirstNodeHadNotTakenOverAgain(Life life) {
        try (EmbeddedRedis redis = life.start(builder(1))) {
            ClusterNode first = redis.node("node-1");
            ClusterNode second = redis.node("node-2");
            first.execute("SET", "k", "old");
            redis.await().replicated();
            promote(redis, second);
            first.pause();
            second.execute("SET", "k", "new");
            stepBack(redis, second, first);
        }
        try (EmbeddedRedis redis = life.start(builder(1))) {
            assertThat(redis.initialMaster().name()).isEqualTo("node-2");
            assertThat(redis.node("node-1").master()).contains(redis.initialMaster());
            assertThat(redis.initialMaster().execute("GET", "k")).isEqualTo("new");
        }
    }

    @Test
    void shouldTakeAnotherNumberOfReplicasUnlessTheMasterIsLeftOut() {
        try (EmbeddedRedis redis = builder(1).startStepped(1)) {
            redis.initialMaster().execute("SET", "k", "v");
        }
        try (EmbeddedRedis redis = builder(2).startStepped(1)) {
            assertThat(redis.node("node-3").execute("GET", "k")).isEqualTo("v");
        }
        try (EmbeddedRedis redis = builder(0).startStepped(1)) {
            assertThat(redis.initialMaster().execute("GET", "k")).isEqualTo("v");
        }
        try (EmbeddedRedis redis = builder(1).startStepped(1)) {
            promote(redis, redis.node("node-2"));
        }
        assertThatThrownBy(() -> builder(0).startStepped(1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("directory=" + directory
                        + " contains a standalone master with 1 replica, but the builder requests "
                        + "a standalone master with 0 replicas, which excludes the current master node-2. "
                        + "Configure the same topology or use another directory");
        assertThatThrownBy(() -> EmbeddedCluster.builder().directory(directory).start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(
                        "contains a standalone master with 1 replica, but the builder requests a cluster of 3 masters");
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    /** Checks that the start fails without changing any RDB file. */
    private void assertRefusesAndKeepsData(EmbeddedRedisBuilder builder) throws IOException {
        List<Path> dumps = List.of(file("node-1/dump.rdb"), file("node-2/dump.rdb"));
        List<byte[]> before = List.of(Files.readAllBytes(dumps.get(0)), Files.readAllBytes(dumps.get(1)));
        assertThatThrownBy(builder::start).isInstanceOf(RuntimeException.class);
        for (int i = 0; i < dumps.size(); i++) {
            assertThat(dumps.get(i)).hasBinaryContent(before.get(i));
        }
    }

    @Test
    void shouldKeepWhatWasSavedWhenAStartFails() throws IOException {
        try (EmbeddedRedis redis = builder(1).start()) {
            redis.initialMaster().execute("SET", "k", "v");
            redis.await().replicated();
        }
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertRefusesAndKeepsData(builder(1).port(taken.getLocalPort() - 1));
        }
        byte[] whole = Files.readAllBytes(file("node-1/dump.rdb"));
        Files.write(file("node-1/dump.rdb"), new byte[] {'R'});
        assertRefusesAndKeepsData(builder(1));
        Files.write(file("node-1/dump.rdb"), whole);

        Path manifest = Files.createDirectory(file("node-1/appendonlydir")).resolve("appendonly.aof.manifest");
        Files.writeString(manifest, "file appendonly.aof.1.incr.aof seq 1 type i\n");
        assertRefusesAndKeepsData(builder(1).config("appendonly", "yes"));
        Files.delete(manifest);

        try (EmbeddedRedis redis = builder(1).start()) {
            assertThat(redis.initialMaster().execute("GET", "k")).isEqualTo("v");
            assertThat(redis.node("node-2").execute("GET", "k")).isEqualTo("v");
        }
    }

    @Test
    void shouldNotBeConvergedWhileItsMasterIsDown() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(2).startStepped(1)) {
            assertThat(redis.isConverged()).isTrue();
            Fault crash = redis.initialMaster().crash();
            assertThat(redis.isConverged()).isFalse();
            redis.node("node-2").execute("REPLICAOF", "NO", "ONE");
            assertThat(redis.isConverged()).as("node-3 still follows the dead").isFalse();
            redis.node("node-3")
                    .execute(
                            "REPLICAOF",
                            "127.0.0.1",
                            Integer.toString(redis.node("node-2").port()));
            redis.await().converged();
            crash.close();
        }
    }
}
