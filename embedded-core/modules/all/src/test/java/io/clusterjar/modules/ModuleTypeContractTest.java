package io.clusterjar.modules;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import io.clusterjar.engine.persistence.rdb.Crc64;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.modules.TypeSample.EachKeyType;
import io.clusterjar.modules.TypeSample.EachKeyTypeOfTier;
import io.clusterjar.modules.TypeSample.EachType;
import io.clusterjar.modules.TypeSample.EachTypeOfTier;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the values and the auxiliary data of every module work wherever the built-in types do. */
class ModuleTypeContractTest {
    private static final String KEY = "{k}1";
    private static final String OTHER = "{k}2";
    private static final String WRONG_TYPE = "(?is).*(wrong.*type|exists).*";
    private static final int FOOTER_BYTES = 10;
    private static final int MUTATIONS = 500;

    private static EmbeddedRedisBuilder redis(TypeSample sample) {
        return EmbeddedRedis.builder()
                .version(ServerVersion.REDIS_7_2)
                .modules(sample.module())
                .config("enable-debug-command", "yes");
    }

    private static EmbeddedCluster cluster(TypeSample sample, ServerVersion version) {
        return EmbeddedCluster.builder()
                .version(version)
                .modules(sample.module())
                .masters(3)
                .replicas(1)
                .startStepped(1);
    }

    private static String info(ClusterNode node, String field) {
        return String.valueOf(node.execute("INFO", "everything"))
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1))
                .findFirst()
                .orElseThrow();
    }

    private static long usedBytes(EmbeddedRedis redis) {
        return Long.parseLong(info(redis.initialMaster(), "used_memory_dataset"));
    }

    private static long number(LocalClient client, String... command) {
        return (Long) Objects.requireNonNull(client.execute(command));
    }

    private static void assertRefused(TypeSample sample, ThrowingCallable start) {
        String id = sample.module().name().toLowerCase(Locale.ROOT).replace("_", "");
        assertThatThrownBy(start)
                .isInstanceOf(StartFailedException.class)
                .hasMessageContainingAll(
                        sample.type().name(), "Set modules(RedisModule." + sample.module(), "--modules " + id);
    }

    @EachKeyType
    void shouldDescribeKeyInEveryVersion(TypeSample sample) {
        String name = sample.type().name();
        for (ServerVersion version : ServerVersion.values()) {
            try (EmbeddedRedis redis = redis(sample).version(version).startStepped(1)) {
                LocalClient client = redis.client();
                client.set(OTHER, "text");
                sample.create(client, KEY);
                assertThat(client.execute("TYPE", KEY)).isEqualTo(name);
                assertThat(client.execute("SCAN", "0", "TYPE", name)).isEqualTo(List.of("0", List.of(KEY)));
                assertThat(client.execute("SCAN", "0", "TYPE", "string")).isEqualTo(List.of("0", List.of(OTHER)));
                assertThat(client.execute("OBJECT", "ENCODING", KEY)).isEqualTo("raw");
                assertThat(client.execute("DEBUG", "OBJECT", KEY)).asString().contains("serializedlength:");
                assertThatThrownBy(() -> client.get(KEY)).hasMessageContaining("WRONGTYPE");
                assertThatThrownBy(() -> sample.create(client, OTHER)).hasMessageMatching(WRONG_TYPE);
            }
        }
    }

    @EachKeyType
    void shouldFollowChangesInDigestAndMemory(TypeSample sample) {
        try (EmbeddedRedis redis = redis(sample).startStepped(1)) {
            LocalClient client = redis.client();
            client.execute("PING");
            long emptyBytes = usedBytes(redis);
            sample.create(client, KEY);
            Object digest = client.execute("DEBUG", "DIGEST");
            long keyBytes = number(client, "MEMORY", "USAGE", KEY);
            long usedBytes = usedBytes(redis);

            sample.change(client, KEY);
            assertThat(client.execute("DEBUG", "DIGEST")).isNotEqualTo(digest);
            int growth = sample.commands().grows() ? 1 : 0;
            assertThat(number(client, "MEMORY", "USAGE", KEY) - keyBytes).isGreaterThanOrEqualTo(growth);
            assertThat(usedBytes(redis) - usedBytes).isGreaterThanOrEqualTo(growth);

            client.del(KEY);
            assertThat(usedBytes(redis)).isEqualTo(emptyBytes);
        }
    }

    @EachKeyType
    void shouldRenameMoveAndCopy(TypeSample sample) {
        try (EmbeddedRedis redis = redis(sample).startStepped(1)) {
            LocalClient client = redis.initialMaster().client();
            String content = sample.create(client, OTHER);
            client.execute("RENAME", OTHER, KEY);
            assertThat(client.execute("MOVE", KEY, "1")).isEqualTo(1L);
            client.execute("SELECT", "1");
            assertThat(sample.read(client, KEY)).isEqualTo(content);
            if (sample.type().isCopyable()) {
                client.execute("COPY", KEY, OTHER);
                sample.change(client, KEY);
                assertThat(sample.read(client, OTHER)).isEqualTo(content);
            } else {
                assertThatThrownBy(() -> client.execute("COPY", KEY, OTHER))
                        .hasMessageContaining("not supported for this module key");
            }
        }
    }

    @EachKeyType
    @Tag("slow")
    void shouldRestoreDumpAndRefuseDamagedOnes(TypeSample sample) throws IOException {
        try (EmbeddedRedis redis = redis(sample).start();
                RespClient raw = new RespClient(new Socket("127.0.0.1", redis.port()))) {
            String content = sample.create(redis.client(), KEY);
            String reply = raw.call("DUMP", KEY);
            byte[] payload = Bytes.latin1(reply.substring(reply.indexOf('\n') + 1, reply.length() - 2));
            byte[] body = Arrays.copyOf(payload, payload.length - FOOTER_BYTES);
            assertThat(restore(raw, body)).isEqualTo("+OK\r\n");
            assertThat(sample.read(redis.client(), OTHER)).isEqualTo(content);

            for (int length = 1; length < body.length; length++) {
                assertThat(restore(raw, Arrays.copyOf(body, length))).isEqualTo("-ERR Bad data format\r\n");
            }
            Random random = new Random(1);
            for (int i = 0; i < MUTATIONS; i++) {
                byte[] damaged = body.clone();
                damaged[1 + random.nextInt(body.length - 1)] = (byte) random.nextInt();
                assertThat(restore(raw, damaged)).as(Bytes.hex(damaged)).isIn("+OK\r\n", "-ERR Bad data format\r\n");
                sample.read(redis.client(), OTHER);
            }
        }
    }

    /** Restores a payload under a valid checksum. */
    private static String restore(RespClient raw, byte[] body) {
        byte[] payload = Arrays.copyOf(body, body.length + FOOTER_BYTES);
        Bytes.putShortLe(payload, body.length, 11);
        Bytes.putLongLe(payload, body.length + 2, Crc64.update(0, payload, 0, body.length + 2));
        return raw.call("RESTORE", OTHER, "0", new String(payload, ISO_8859_1), "REPLACE");
    }

    @EachKeyTypeOfTier
    void shouldNotifyWhenExpiredAndEvicted(TypeSample sample) throws IOException {
        try (EmbeddedRedis redis =
                        redis(sample).config("notify-keyspace-events", "Exe").start();
                RespClient subscriber = new RespClient(new Socket("127.0.0.1", redis.port()))) {
            LocalClient client = redis.client();
            subscriber.call("PSUBSCRIBE", "__keyevent@0__:*");
            sample.create(client, KEY);
            client.execute("EXPIRE", KEY, "100");
            sample.change(client, KEY);
            redis.clock().advance(Duration.ofSeconds(101));
            assertThat(client.exists(KEY)).isFalse();
            assertThat(RespText.show(subscriber.read())).contains(":expired", KEY);

            sample.create(client, OTHER);
            client.execute("CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "maxmemory", "1");
            assertThat(RespText.show(subscriber.read())).contains(":evicted", OTHER);
            assertThatThrownBy(() -> sample.create(client, KEY)).hasMessageContaining("OOM");
        }
    }

    @EachType
    void shouldRunAndReplicateInScripts(TypeSample sample) {
        try (EmbeddedRedis redis = redis(sample).replicas(1).startStepped(1)) {
            String content = sample.create(redis.client(), KEY);
            redis.client()
                    .eval(
                            "return redis.call(unpack(ARGV))",
                            List.of(),
                            TypeSample.words(sample.commands().change(), KEY));
            redis.await().replicated();
            assertThat(sample.read(redis.replicas().get(0).client(), KEY))
                    .isEqualTo(sample.read(redis.client(), KEY))
                    .isNotEqualTo(content);
        }
    }

    @EachType
    @Tag("slow")
    void shouldResynchronizeFullyAndPartially(TypeSample sample) {
        for (String load : List.of("disabled", "swapdb")) {
            try (EmbeddedRedis redis =
                    redis(sample).replicas(1).config("repl-diskless-load", load).startStepped(1)) {
                ClusterNode replica = redis.replicas().get(0);
                replica.stop();
                String content = sample.create(redis.client(), KEY);
                replica.restartWithoutData();
                redis.await().until("the full resync", () -> replica.isLinkedTo(redis.initialMaster()));
                redis.await().replicated();
                assertThat(sample.read(replica.client(), KEY)).isEqualTo(content);

                String fullSyncs = info(redis.initialMaster(), "sync_full");
                redis.initialMaster().execute("CLIENT", "KILL", "TYPE", "replica");
                String changed = sample.change(redis.client(), KEY);
                redis.await().until("the partial resync", () -> replica.isLinkedTo(redis.initialMaster()));
                redis.await().replicated();
                assertThat(sample.read(replica.client(), KEY)).isEqualTo(changed);
                assertThat(info(redis.initialMaster(), "sync_full")).isEqualTo(fullSyncs);
                assertThat(replica.execute("DEBUG", "DIGEST"))
                        .isEqualTo(redis.initialMaster().execute("DEBUG", "DIGEST"));
            }
        }
    }

    @EachType
    void shouldKeepDigestWhenReloaded(TypeSample sample) {
        try (EmbeddedRedis redis = redis(sample).startStepped(1)) {
            sample.create(redis.client(), KEY);
            String content = sample.change(redis.client(), KEY);
            Object digest = redis.client().execute("DEBUG", "DIGEST");
            redis.client().execute("DEBUG", "RELOAD");
            assertThat(sample.read(redis.client(), KEY)).isEqualTo(content);
            assertThat(redis.client().execute("DEBUG", "DIGEST")).isEqualTo(digest);
        }
    }

    @EachType
    void shouldSaveStateAtStartOfBackgroundSave(TypeSample sample) {
        try (EmbeddedRedis redis =
                redis(sample).config("rdb-key-save-delay", "1000000").startStepped(1)) {
            String content = sample.create(redis.client(), KEY);
            redis.client().execute("BGSAVE");
            sample.change(redis.client(), KEY);
            assertThat(info(redis.initialMaster(), "rdb_bgsave_in_progress")).isEqualTo("1");
            redis.clock().advance(Duration.ofSeconds(10));
            ClusterNode node = redis.initialMaster();
            node.crash();
            node.restart();
            assertThat(sample.read(redis.client(), KEY)).isEqualTo(content);
        }
    }

    @EachType
    void shouldRecoverFromRewrittenAof(TypeSample sample) {
        for (String preamble : List.of("yes", "no")) {
            try (EmbeddedRedis redis = redis(sample)
                    .config("appendonly", "yes")
                    .config("appendfsync", "always")
                    .config("aof-use-rdb-preamble", preamble)
                    .startStepped(1)) {
                ClusterNode node = redis.initialMaster();
                sample.create(redis.client(), KEY);
                node.execute("BGREWRITEAOF");
                redis.clock().advance(Duration.ofSeconds(5));
                assertThat(info(node, "aof_rewrites")).isNotEqualTo("0");
                assertThat(info(node, "aof_rewrite_in_progress")).isEqualTo("0");
                String content = sample.change(redis.client(), KEY);
                node.crash(CrashMode.POWER_LOSS);
                node.restart();
                assertThat(sample.read(redis.client(), KEY))
                        .as("preamble %s", preamble)
                        .isEqualTo(content);
            }
        }
    }

    @EachTypeOfTier
    void shouldRefuseDirectoryWithoutModuleAndKeepIt(TypeSample sample, @TempDir Path directory) {
        String content;
        try (EmbeddedRedis redis = redis(sample).directory(directory).start()) {
            content = sample.create(redis.client(), KEY);
            redis.client().execute("SAVE");
        }
        assertRefused(
                sample,
                () -> EmbeddedRedis.builder().directory(directory).start().close());
        try (EmbeddedRedis redis = redis(sample).directory(directory).start()) {
            assertThat(sample.read(redis.client(), KEY)).isEqualTo(content);
        }
    }

    @EachTypeOfTier
    void shouldStoreInChronicle(TypeSample sample, @TempDir Path directory) {
        ChronicleStorage storage =
                ChronicleStorage.at(directory).expecting(1000, 256).onHeap(1 << 20);
        String content;
        try (EmbeddedRedis redis =
                redis(sample).storage(storage).config("appendfsync", "always").start()) {
            sample.create(redis.client(), KEY);
            ClusterNode node = redis.initialMaster();
            node.stop();
            node.restart();
            content = sample.change(redis.client(), KEY);
            node.crash();
            node.restart();
            assertThat(sample.read(redis.client(), KEY)).isEqualTo(content);
        }
        assertRefused(
                sample, () -> EmbeddedRedis.builder().storage(storage).start().close());
        try (EmbeddedRedis redis = redis(sample).storage(storage).start()) {
            assertThat(redis.client().execute("TYPE", KEY))
                    .isEqualTo(
                            sample.type().isAuxiliary() ? "hash" : sample.type().name());
            assertThat(sample.read(redis.client(), KEY)).isEqualTo(content);
        }
    }

    @EachTypeOfTier
    void shouldLoadExportAsInitialDataAndOnReset(TypeSample sample, @TempDir Path directory) {
        Path file = directory.resolve("export.rdb");
        String content;
        try (EmbeddedCluster cluster = cluster(sample, ServerVersion.REDIS_7_2)) {
            content = sample.create(cluster.client(), KEY);
            cluster.exportData(file);
        }
        assertLoads(sample, file, content);
        assertRefused(
                sample, () -> EmbeddedRedis.builder().initialData(file).start().close());
    }

    @EachTypeOfTier
    void shouldLoadCommandsAsInitialDataAndOnReset(TypeSample sample, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("data.redis"),
                sample.commands().create().stream()
                        .map(command -> "'" + String.join("' '", TypeSample.words(command, KEY)) + "'\n")
                        .collect(Collectors.joining()));
        try (EmbeddedRedis redis = redis(sample).startStepped(1)) {
            assertLoads(sample, file, sample.create(redis.client(), KEY));
        }
    }

    private static void assertLoads(TypeSample sample, Path file, String content) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .modules(sample.module())
                .masters(3)
                .replicas(1)
                .initialData(file)
                .startStepped(1)) {
            assertThat(sample.read(cluster.client(), KEY)).isEqualTo(content);
            sample.change(cluster.client(), KEY);
            cluster.reset();
            assertThat(sample.read(cluster.client(), KEY)).isEqualTo(content);
            failOver(cluster);
            assertThat(sample.read(cluster.client(), KEY)).isEqualTo(content);
        }
    }

    private static void failOver(EmbeddedCluster cluster) {
        ClusterNode master = cluster.masterOf(KEY);
        master.crash();
        cluster.await().masterOf(KEY).isNot(master);
        master.restart();
        cluster.await().converged();
    }

    @EachType
    void shouldStartOverWhenReset(TypeSample sample) {
        try (EmbeddedRedis redis = redis(sample).replicas(1).startStepped(1)) {
            String content = sample.create(redis.client(), KEY);
            sample.change(redis.client(), KEY);
            redis.reset();
            assertThat(redis.initialMaster().keyCount()).isZero();
            assertThat(sample.create(redis.client(), KEY)).isEqualTo(content);
        }
    }

    @EachType
    @Tag("slow")
    void shouldMigrateByKeyAndAtomically(TypeSample sample) {
        for (ServerVersion version : List.of(ServerVersion.REDIS_8_8, ServerVersion.VALKEY_9_1)) {
            try (EmbeddedCluster cluster = cluster(sample, version)) {
                String content = sample.create(cluster.client(), KEY);
                ClusterNode source = cluster.masterOf(KEY);
                ClusterNode target = cluster.masters().stream()
                        .filter(node -> !node.equals(source))
                        .findFirst()
                        .orElseThrow();
                cluster.reshard(KEY).to(target);
                assertThat(source.keyCount()).isZero();
                assertThat(sample.read(cluster.client(), KEY)).isEqualTo(content);

                String changed = sample.change(cluster.client(), KEY);
                cluster.reshard(KEY).atomically().to(source);
                cluster.await().replicated();
                assertThat(sample.read(cluster.client(), KEY)).isEqualTo(changed);
                failOver(cluster);
                assertThat(sample.read(cluster.client(), KEY)).isEqualTo(changed);
            }
        }
    }

    @EachKeyTypeOfTier
    void shouldReportLostWrite(TypeSample sample) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .modules(RedisModule.JSON, sample.module())
                .masters(3)
                .replicas(1)
                .recordRequests(true)
                .startStepped(1)) {
            String content = sample.create(cluster.client(), KEY);
            cluster.await().replicated();
            cluster.network().partition(cluster.masterOf(KEY), cluster.replicaOf(KEY));
            sample.change(cluster.client(), KEY);
            ClusterNode master = cluster.masterOf(KEY);
            master.crash();
            cluster.await().masterOf(KEY).isNot(master);
            cluster.healAll();
            cluster.await().converged();

            assertThat(sample.read(cluster.client(), KEY)).isEqualTo(content);
            assertThat(cluster.lostWrites()).singleElement().satisfies(lost -> {
                assertThat(sample.commands().change()).startsWithIgnoringCase(lost.command() + " ");
                assertThat(lost.key()).contains(KEY);
            });
        }
    }
}
