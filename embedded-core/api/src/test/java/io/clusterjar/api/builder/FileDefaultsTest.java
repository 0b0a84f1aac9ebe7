package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Predixy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a deployment uses for the settings that a file omits, and for the paths that it names. */
class FileDefaultsTest {
    @TempDir
    Path directory;

    private Path write(String name, String... lines) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, List.of(lines));
    }

    private String quoted(String name) {
        return "'" + directory + "/" + name + "'";
    }

    private static Object parameter(EmbeddedRedisBuilder builder, String name) {
        try (EmbeddedRedis redis = builder.startStepped(1)) {
            return ((List<?>) redis.node(0).execute("CONFIG", "GET", name)).get(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', 3600 1 300 100 60 10000",
        "appendonly yes, 3600 1 300 100 60 10000",
        "save 5 6, 5 6",
        "save \"\", ''"
    })
    void shouldHaveTheSavePointsOfRedisWhenAFileIsLoaded(String line, String expected) throws IOException {
        EmbeddedRedisBuilder builder = EmbeddedRedis.builder().configFile(write("redis.conf", line));

        assertThat(parameter(builder, "save")).isEqualTo(expected);
        assertThat(parameter(builder.config("save", ""), "save")).isEqualTo("");
    }

    @Test
    void shouldKeepTheDataThroughAShutdownWhenTheFileHasNoSaveLine() throws IOException {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().configFile(write("redis.conf", "hz 20")).startStepped(1)) {
            ClusterNode node = redis.node(0);
            node.execute("SET", "k", "v");
            node.restart();
            assertThat(node.execute("GET", "k")).isEqualTo("v");

            redis.reset();
            node.crash();
            node.restart();
            assertThat(node.execute("DBSIZE")).isEqualTo(0L);
        }
    }

    @Test
    void shouldHaveNoSavePointsWhenNoFileConfiguresTheNodes() throws IOException {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .configFile(write("sentinel.conf", "sentinel monitor m 127.0.0.1 6379 2"))
                .aclFile(write("users.acl", "user app on >pw"))
                .startStepped(1)) {
            assertThat(redis.node(0).execute("CONFIG", "GET", "save")).isEqualTo(List.of("save", ""));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"etc/conf.d/a.conf", "etc/conf.d/*.conf", "etc/common.conf"})
    void shouldIncludeTheCopyWhenTheMachineAlsoHasTheFile(String included) throws IOException {
        write("etc/common.conf", "include " + quoted("etc/conf.d/a.conf"));
        write("etc/conf.d/a.conf", "hz 11");
        EmbeddedRedisBuilder builder =
                EmbeddedRedis.builder().configFile(write("test/redis.conf", "include " + quoted(included)));
        assertThat(parameter(builder, "hz")).isEqualTo("11");

        write("test/conf.d/a.conf", "hz 22");
        assertThat(parameter(builder, "hz")).isEqualTo("22");
    }

    @Test
    void shouldIncludeTheNamedFileWhenItsNamesakeIsAnIncludingFileOrAWorseMatch() throws IOException {
        write("etc/redis.conf", "hz 11");
        write("test/a.conf", "hz 22");
        write("test/own/a.conf", "include " + quoted("etc/redis.conf"));
        Path file = write("test/redis.conf", "include " + quoted("test/own/a.conf"));

        assertThat(parameter(EmbeddedRedis.builder().configFile(file), "hz")).isEqualTo("11");
    }

    @Test
    void shouldLoadTheCopyOfAnAclFileWhenTheMachineAlsoHasIt() throws IOException {
        write("etc/users.acl", "user machine on");
        write("test/users.acl", "user copy on");
        Path file = write("test/redis.conf", "aclfile " + quoted("etc/users.acl"));

        try (EmbeddedRedis redis = EmbeddedRedis.builder().configFile(file).startStepped(1)) {
            assertThat(redis.node(0).execute("ACL", "USERS")).isEqualTo(List.of("copy", "default"));
        }
    }

    @Test
    void shouldIncludeTheCopyWhenPredixyNamesAFileOfTheMachine() throws IOException {
        Path machine = write("etc/pool.conf", "}");
        Path copy = write("test/pool.conf", "}");
        Path file = write("test/predixy.conf", "Include \"" + machine.toString().replace('\\', '/') + "\"");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Predixy.config(file))
                .withMessageStartingWith(copy + ":1: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app on hush", "app on #hush", "app on <hush", "app on (hush", "app on (~a hush)"})
    void shouldNotRepeatTheRuleWhenAnInvalidOneMayBeASecret(String user) throws IOException {
        for (EmbeddedRedisBuilder builder : List.of(
                EmbeddedRedis.builder().configFile(write("redis.conf", "user " + user)),
                EmbeddedRedis.builder().aclFile(write("users.acl", "user " + user)),
                EmbeddedRedis.builder().config("user", user),
                EmbeddedRedis.builder().config("user", user + " 'x"))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> builder.startStepped(1))
                    .satisfies(error -> {
                        for (Throwable each = error; each != null; each = each.getCause()) {
                            assertThat(each).hasMessageNotContaining("hush");
                        }
                    });
        }
    }
}
