package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.frameworks.DataCleanup;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The position of an {@code XREAD} that is blocked during a cleanup. Node 0 is the master, and node 1 its replica. */
class BlockedReadAfterResetTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldReadTheNextEntryWhenItsIdIsSmaller(int node) throws IOException {
        try (var redis = EmbeddedRedis.builder().replicas(1).start()) {
            assertReadsAfter(redis::reset, redis, node);
            assertReadsAfter(() -> DataCleanup.healAndFlush(redis), redis, node);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldReadFromTheEndOfTheInitialData(int node) throws IOException {
        Path data = Files.writeString(directory.resolve("data.redis"), "XADD news 5-0 f v\nSCRIPT LOAD \"return 1\"\n");
        try (var redis = EmbeddedCluster.builder()
                .masters(1)
                .replicas(1)
                .initialData(data)
                .start()) {
            for (Runnable cleanup : List.<Runnable>of(redis::reset, () -> DataCleanup.healAndFlush(redis))) {
                assertReadsAfter(cleanup, redis, node);

                redis.node(0).execute("DEL", "news");
                try (RespClient reader = block(redis, node, "news $")) {
                    cleanup.run();
                    assertThat(addAndRead(redis, reader, "6-0")).doesNotContain("5-0");
                }
            }
        }
    }

    /** The worker's pipeline appends an entry as soon as it has popped the job of the initial data. */
    @ParameterizedTest
    @CsvSource({"standalone, 0", "standalone, 1", "chain, 2", "sentinel, 1", "cluster, 1"})
    void shouldReadAnEntryThatRespondsToTheInitialData(String topology, int node) throws IOException {
        Path data = Files.writeString(directory.resolve("data.redis"), "XADD news 5-0 f v\nRPUSH jobs resize\n");
        try (RedisDeployment redis = start(topology, data)) {
            redis.node(0).execute("DEL", "jobs");
            add(redis, "news", "90-0");
            try (RespClient reader = block(redis, node, "news $");
                    RespClient worker = connect(redis.node(0))) {
                send(worker, "BLPOP jobs 0");
                send(worker, "XADD news 6-0 f v");
                awaitBlocked(redis, redis.node(0), node == 0 ? 2 : 1);

                DataCleanup.healAndFlush(redis);

                worker.read();
                worker.read();
                add(redis, "news", "7-0");
                assertThat(Bytes.text(reader.read())).contains("6-0").doesNotContain("5-0");
            }
        }
    }

    private static RedisDeployment start(String topology, Path data) {
        return switch (topology) {
            case "standalone" ->
                EmbeddedRedis.builder().replicas(1).initialData(data).start();
            case "sentinel" -> EmbeddedSentinel.builder().initialData(data).start();
            case "cluster" ->
                EmbeddedCluster.builder()
                        .masters(1)
                        .replicas(1)
                        .initialData(data)
                        .start();
            default -> {
                EmbeddedRedis redis =
                        EmbeddedRedis.builder().replicas(2).initialData(data).start();
                redis.node(2)
                        .execute(
                                "REPLICAOF",
                                redis.node(1).host(),
                                "" + redis.node(1).port());
                yield redis;
            }
        };
    }

    @Test
    void shouldReadTheNextEntryWhenTheReadHasBlockedAgain() throws IOException {
        try (var redis = EmbeddedRedis.builder().start()) {
            Runnable retryAndReset = () -> {
                redis.node(0).execute("DEL", "news");
                add(redis, "news", "1-0");
                redis.reset();
            };
            assertReadsAfter(retryAndReset, redis, 0);
        }
    }

    @Test
    void shouldKeepAnExplicitId() throws IOException {
        try (var redis = EmbeddedRedis.builder().start()) {
            add(redis, "news", "90-0");
            try (RespClient reader = block(redis, 0, "$ news 90-0 $")) {
                redis.reset();
                add(redis, "$", "5-0");
                assertThat(addAndRead(redis, reader, "6-0")).doesNotContain("5-0");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEL news", "FLUSHALL"})
    void shouldKeepTheIdWhenACommandDeletesTheStream(String command) throws IOException {
        try (var redis = EmbeddedRedis.builder().start()) {
            add(redis, "news", "90-0");
            try (RespClient reader = block(redis, 0, "news $")) {
                redis.node(0).execute(command.split(" "));
                add(redis, "news", "6-0");
                assertThat(addAndRead(redis, reader, "91-0")).doesNotContain("6-0");
            }
        }
    }

    private static void assertReadsAfter(Runnable cleanup, RedisDeployment redis, int node) throws IOException {
        add(redis, "news", "90-0");
        try (RespClient reader = block(redis, node, "news $")) {
            cleanup.run();
            assertThat(addAndRead(redis, reader, "6-0")).doesNotContain("5-0");
        }
    }

    private static void add(RedisDeployment redis, String key, String id) {
        redis.node(0).execute("XADD", key, id, "f", "v");
    }

    private static String addAndRead(RedisDeployment redis, RespClient reader, String id) {
        add(redis, "news", id);
        String reply = Bytes.text(reader.read());
        assertThat(reply).contains(id);
        return reply;
    }

    private static RespClient block(RedisDeployment redis, int index, String streams) throws IOException {
        redis.await().replicated();
        ClusterNode node = redis.node(index);
        RespClient reader = connect(node);
        if (redis instanceof EmbeddedCluster) {
            send(reader, "READONLY");
            reader.read();
        }
        send(reader, "XREAD BLOCK 10000 STREAMS " + streams);
        awaitBlocked(redis, node, 1);
        return reader;
    }

    private static RespClient connect(ClusterNode node) throws IOException {
        return new RespClient(new Socket(node.host(), node.port()));
    }

    private static void awaitBlocked(RedisDeployment redis, ClusterNode node, int clients) {
        redis.await()
                .until(
                        "the read blocks",
                        () -> String.valueOf(node.execute("INFO", "clients")).contains("blocked_clients:" + clients));
    }

    private static void send(RespClient client, String command) {
        client.send(Stream.of(command.split(" ")).map(Bytes::latin1).toArray(byte[][]::new));
    }
}
