package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.StartFailedException;
import io.clusterjar.edge.internal.remote.RemoteData;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.Poll;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.ScriptedUpstream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a machine on the data directory of the Redis that it replaces, and follows the advice of the error. */
@Tag("slow")
class RedisDirectoryTest {
    private static final Pattern MOVE = Pattern.compile("move (\\S+) to (\\S+?)[.,]?(?: |$)");

    @TempDir
    Path directory;

    private Path data;

    @BeforeEach
    void createDirectory() throws IOException {
        data = Files.createDirectory(directory.resolve("data"));
    }

    /** Runs Redis with the directives, and returns a builder that has them too. */
    private EdgeRedisBuilder afterRedis(String directives) throws IOException {
        String[] options = ("--dir " + data + " --" + directives.replace(", ", " --")).split(" ", -1);
        try (RealRedis real = RealRedis.start(RealServer.REDIS_7_2, options);
                RespClient client = real.connect()) {
            client.call("SET", "order", "paid");
            client.call(directives.contains("appendonly yes") ? "PING" : "SAVE");
        }
        Path file = Files.writeString(directory.resolve("redis.conf"), directives.replace(", ", "\n"));
        return EdgeRedis.builder(data).configFile(file);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.sorted().toList();
        }
    }

    private String refusalOf(EdgeRedisBuilder builder) throws IOException {
        List<Path> before = files();
        Throwable refusal = catchThrowable(() -> builder.start().close());
        assertThat(refusal).isInstanceOf(StartFailedException.class);
        assertThat(files()).isEqualTo(before);
        return refusal.getMessage();
    }

    private void followFirstMove(String advice) throws IOException {
        MatchResult move = MOVE.matcher(advice).results().findFirst().orElseThrow();
        Files.createDirectory(data.resolve("node-1"));
        Files.move(data.resolve(move.group(1)), data.resolve(move.group(2)));
    }

    private static void assertHasOrder(EdgeRedisBuilder builder) {
        try (EdgeRedis edge = builder.start()) {
            assertThat(edge.client().get("order")).isEqualTo("paid");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "appendonly no",
                "dbfilename shop.rdb",
                "appendonly yes, appendfsync always",
                "appendonly yes, appendfsync always, appenddirname log"
            })
    void shouldRefuseTheFilesOfRedisAndLoadThemAfterTheAdvice(String directives) throws IOException {
        EdgeRedisBuilder builder = afterRedis(directives);

        followFirstMove(refusalOf(builder));

        assertHasOrder(builder);
    }

    @Test
    void shouldNameTheParameterWhenTheAofHasAnotherName() throws IOException {
        EdgeRedisBuilder builder = afterRedis("appendonly yes, appendfsync always, appendfilename shop.aof");

        String advice = refusalOf(builder);

        assertThat(advice).contains("set appendfilename to shop.aof with config(..)");
        followFirstMove(advice);
        assertHasOrder(builder.config("appendfilename", "shop.aof"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonly.aof", "shop.aof"})
    void shouldRefuseASingleFileAofAndLoadItAfterTheAdvice(String name) throws IOException {
        Files.writeString(data.resolve(name), "*3\r\n$3\r\nSET\r\n$5\r\norder\r\n$4\r\npaid\r\n");
        EdgeRedisBuilder builder = EdgeRedis.builder(data)
                .configFile(Files.writeString(directory.resolve("redis.conf"), "appendfilename shop.aof"));

        followFirstMove(refusalOf(builder));

        assertHasOrder(builder);
    }

    @Test
    void shouldRefuseTheDumpInASiteAndRestoreItAfterTheAdvice() throws Exception {
        int port = FreePorts.consecutive(1);
        EdgeRedisBuilder builder = afterRedis("appendonly no").port(port).peers("127.0.0.1:" + port);

        assertThat(refusalOf(builder)).contains("dump.rdb", "clusterjar edge restore");

        Path dump = Files.move(data.resolve("dump.rdb"), directory.resolve("dump.rdb"));
        try (EdgeRedis edge = builder.start()) {
            Poll.until("the site has formed", () -> edge.health().isReady());
            var _ = RemoteData.restore(Upstream.at("127.0.0.1", port), dump, null);
            assertThat(edge.client().get("order")).isEqualTo("paid");
        }
    }

    @Test
    void shouldStartBesideTheDumpWhenItRestoresItOrHasItsOwnData() throws IOException {
        assertHasOrder(afterRedis("appendonly no").restoreFrom(data.resolve("dump.rdb")));

        assertHasOrder(EdgeRedis.builder(data));

        assertThat(CapturedLog.lines()).noneMatch(line -> line.contains("move it to"));
    }

    @Test
    void shouldLoadACompleteDumpAfterItHasRefusedAnIncompleteOne(@TempDir Path root) throws IOException {
        byte[] complete = ScriptedUpstream.rdb(11, ScriptedUpstream.string("price", "5"));
        Path dump = Files.createDirectories(root.resolve("node-1")).resolve("dump.rdb");
        Files.write(dump, Arrays.copyOf(complete, 14));
        assertThatThrownBy(() -> EdgeRedis.builder(root).start()).hasMessageContaining(dump.toString());

        Files.write(dump, complete);

        try (EdgeRedis edge = EdgeRedis.builder(root).start()) {
            assertThat(edge.client().get("price")).isEqualTo("5");
        }
    }
}
