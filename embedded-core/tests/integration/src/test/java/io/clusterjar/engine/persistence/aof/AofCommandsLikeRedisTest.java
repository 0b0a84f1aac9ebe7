package io.clusterjar.engine.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares AOF-related replies and file names with redis-server. */
class AofCommandsLikeRedisTest {
    private static final List<String> REQUESTS = List.of(
            "WAITAOF 0 0 0",
            "WAITAOF 1 0 0",
            "SET k v",
            "WAITAOF 0 0 0",
            "INFO persistence",
            "CONFIG SET appendonly yes",
            "INFO persistence",
            "WAITAOF 1 0 0",
            "SET k w",
            "WAITAOF 1 0 0",
            "WAITAOF 1 1 1",
            "WAITAOF 2 0 0",
            "MULTI",
            "SET k x",
            "BGREWRITEAOF",
            "WAITAOF 0 0 0",
            "EXEC",
            "INFO persistence",
            "BGREWRITEAOF",
            "INFO persistence",
            "DEBUG LOADAOF",
            "GET k",
            "CONFIG SET appendfsync always",
            "SET k y",
            "WAITAOF 1 0 0",
            "CONFIG SET appendonly no",
            "WAITAOF 1 0 0",
            "WAITAOF 0 0 0",
            "INFO persistence",
            "BGREWRITEAOF",
            "DEBUG LOADAOF",
            "GET k");

    @Test
    void shouldAnswerTheSame() throws IOException {
        try (RealRedis redis = RealRedis.start("--enable-debug-command", "yes");
                RespClient real = redis.connect();
                EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                RespClient ours = new RespClient(new Socket(
                        embedded.initialMaster().host(),
                        embedded.initialMaster().port()))) {
            assertThat(replies(ours)).isEqualTo(replies(real));
        }
    }

    @Test
    void shouldPersistTransactionOnceWhenItEnablesAof() throws IOException {
        try (RealRedis redis = RealRedis.start("--enable-debug-command", "yes");
                RespClient real = redis.connect();
                EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                RespClient ours = new RespClient(new Socket(
                        embedded.initialMaster().host(),
                        embedded.initialMaster().port()))) {
            for (RespClient client : List.of(real, ours)) {
                for (String request :
                        List.of("SET a 0", "MULTI", "INCR a", "CONFIG SET appendonly yes", "INCR a", "EXEC")) {
                    client.call(request.split(" "));
                }
                awaitAofInfo(client);
                client.call("DEBUG", "LOADAOF");
                assertThat(client.call("GET", "a")).contains("2").doesNotContain("3");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"BGREWRITEAOF", "CONFIG SET appendonly no; CONFIG SET appendonly yes"})
    void shouldCountOnlyTheRewrittenDataAsFsyncedWhenAppendfsyncIsNo(String rewrite) throws IOException {
        try (RealRedis redis = RealRedis.start("--appendonly", "yes", "--appendfsync", "no");
                RespClient real = redis.connect();
                EmbeddedRedis embedded = EmbeddedRedis.builder()
                        .config("appendonly", "yes")
                        .config("appendfsync", "no")
                        .start();
                RespClient ours =
                        new RespClient(new Socket(embedded.initialMaster().host(), embedded.port()))) {
            for (RespClient client : List.of(real, ours)) {
                List.of(("SET k v; " + rewrite).split("; ")).forEach(it -> client.call(it.split(" ")));
                assertThat(client.call("WAITAOF", "1", "0", "50000")).isEqualTo("*2\r\n:1\r\n:0\r\n");
                awaitAofInfo(client);

                client.call("CONFIG", "SET", "rdb-key-save-delay", "100000");
                List.of((rewrite + "; SET k during").split("; ")).forEach(it -> client.call(it.split(" ")));
                awaitAofInfo(client);
                assertThat(client.call("WAITAOF", "1", "0", "1")).isEqualTo("*2\r\n:0\r\n:0\r\n");
            }
        }
    }

    /** Starts with a legacy single-file AOF, which is loaded on request and otherwise left in place. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CONFIG SET appendonly yes; CONFIG SET appendonly no; BGREWRITEAOF; BGREWRITEAOF; "
                        + "CONFIG SET appendonly yes; BGREWRITEAOF",
                "BGREWRITEAOF; CONFIG SET appendonly yes",
                "DEBUG LOADAOF; BGREWRITEAOF",
            })
    void shouldHaveTheSameFiles(String script, @TempDir Path embeddedDir, @TempDir Path redisDir) throws IOException {
        Path home = Files.createDirectories(embeddedDir.resolve("node-1"));
        for (Path directory : List.of(home, redisDir)) {
            Files.writeString(directory.resolve("appendonly.aof"), "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n");
        }
        try (RealRedis redis = RealRedis.start("--enable-debug-command", "yes", "--dir", redisDir.toString());
                RespClient real = redis.connect();
                EmbeddedRedis embedded =
                        EmbeddedRedis.builder().directory(embeddedDir).start();
                RespClient ours = new RespClient(new Socket(
                        embedded.initialMaster().host(),
                        embedded.initialMaster().port()))) {
            for (String request : script.split("; ")) {
                assertThat(ours.call(request.split(" "))).isEqualTo(real.call(request.split(" ")));
                awaitAofInfo(ours);
                awaitAofInfo(real);
                assertThat(files(home)).as(request).isEqualTo(files(redisDir));
                assertThat(ours.call("GET", "k")).as(request).isEqualTo(real.call("GET", "k"));
            }
        }
    }

    /** Returns the manifest and the AOF file names, after waiting for unlisted files to be deleted. */
    private static String files(Path directory) throws IOException {
        long endNs = System.nanoTime() + 5_000_000_000L;
        while (true) {
            String manifest = Files.readString(directory.resolve("appendonlydir/appendonly.aof.manifest"));
            String names;
            try (Stream<Path> files = Files.walk(directory)) {
                names = files.map(file -> directory.relativize(file).toString())
                        .filter(name -> name.contains(".aof"))
                        .sorted()
                        .toList()
                        .toString();
            } catch (UncheckedIOException e) {
                continue; // a file was deleted during the walk
            }
            boolean deleted = names.split("/").length - 2 == manifest.lines().count() && !manifest.contains("type h");
            if (deleted || System.nanoTime() - endNs > 0) {
                return manifest + names;
            }
        }
    }

    private static List<String> replies(RespClient client) {
        List<String> replies = new ArrayList<>();
        for (String request : REQUESTS) {
            String reply = client.call(request.split(" "));
            replies.add(request + " -> " + (request.startsWith("INFO") ? awaitAofInfo(client) : reply));
        }
        return replies;
    }

    /** Waits until no rewrite is pending and returns the AOF fields of {@code INFO}, without times and sizes. */
    private static String awaitAofInfo(RespClient client) {
        String info = "";
        while (!info.contains("aof_rewrite_in_progress:0") || !info.contains("aof_rewrite_scheduled:0")) {
            info = client.call("INFO", "persistence");
        }
        return info.lines()
                .filter(line -> line.startsWith("aof_"))
                .map(line -> line.matches(".*(size|length|fsync|time_sec):.*") ? line.replaceAll(":.*", "") : line)
                .toList()
                .toString();
    }
}
