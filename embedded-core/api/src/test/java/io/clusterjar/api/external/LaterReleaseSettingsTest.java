package io.clusterjar.api.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.ScriptedUpstream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The configuration and ACL files of the releases after the emulated ones. */
class LaterReleaseSettingsTest {
    private static final String COMMENTED_USERS = "# The shop\n  #indented\nuser shop on >basket ~* +@all\n";

    @TempDir
    Path directory;

    private static EmbeddedRedisBuilder redis() {
        return EmbeddedRedis.builder().version(ServerVersion.REDIS_8_8);
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_8_8, lazyexpire-nested-arbitrary-keys no",
        "REDIS_8_8, repl-diskless-load flushdb",
        "VALKEY_9_1, repl-diskless-load flush-before-load",
        "VALKEY_9_1, shutdown-on-sigterm safe"
    })
    void shouldRefuseAValueThatWouldChangeAResult(ServerVersion version, String line) throws IOException {
        EmbeddedRedisBuilder builder = redis().version(version).configFile(file("redis.conf", line + "\n"));

        assertThatThrownBy(() -> builder.startStepped(1).close()).hasMessageContaining("redis.conf:1");
    }

    @Test
    void shouldListALaterDirectiveAsNotAppliedWhenItHasItsDefault() throws IOException {
        Path file = file("redis.conf", """
                backupdirname "backupdir"
                tls-groups ""
                cluster-bus-port-protected-mode no
                search-max-aggregate-groups 1000000
                stream-stats yes
                maxmemory-scripts 1gb
                maxmemory-scripts 0mb
                slowlog-max-len 77
                """);
        try (EmbeddedRedis redis =
                redis().configFile(file).config("stream-stats", "no").startStepped(1)) {
            assertThat(redis.overriddenDirectives())
                    .hasSize(7)
                    .anyMatch(line -> line.contains(":1: backupdirname") && line.contains("Redis 8.10"))
                    .anyMatch(line -> line.contains("stream-stats no") && line.contains("Redis 8.12"));
            assertThat(redis.initialMaster().execute("CONFIG", "GET", "slowlog-max-len"))
                    .asString()
                    .contains("77");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "json-legacy-rdb-depth-limit, no, Redis 8.12",
        "forkless-policy, require-fork, Valkey 9.2",
        "off-cpu-tracking, yes, Redis 8.12",
        "off-cpu-tracking, no, Redis 8.12",
        "config-rewrite-source-aware, yes, Redis 8.12",
        "io-threads-client-types, all, Redis 8.12",
        "repl-compression-max-latency, 100, Redis 8.10",
        "repl-compression, 0, Valkey 9.2",
        "tls-alt-key-file-pass, \"\", Valkey 9.2"
    })
    void shouldNameTheReleaseOfADirectiveThatIsNotApplied(String name, String value, String release)
            throws IOException {
        Path file = file("redis.conf", name + " " + value + "\n");
        try (EmbeddedRedis redis = redis().configFile(file).startStepped(1)) {
            assertThat(redis.overriddenDirectives()).singleElement().asString().contains(name, release);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "hash-min-template-entries, 8, Redis 8.10",
        "cluster-bus-port-protected-mode, yes, Redis 8.12",
        "json-legacy-rdb-depth-limit, yes, Redis 8.12",
        "forkless-policy, other, Valkey 9.2",
        "repl-compression, yes, Valkey 9.2"
    })
    void shouldNameTheReleaseWhenALaterDirectiveWouldHaveAnEffect(String name, String value, String release)
            throws IOException {
        Path file = file("redis.conf", name + " " + value + "\n");

        assertThatThrownBy(() -> redis().configFile(file).startStepped(1))
                .hasMessageContainingAll("redis.conf:1", name + " needs " + release, "Remove the line");
        assertThatThrownBy(() -> redis().config(name, value).startStepped(1))
                .hasMessageContaining(name + " needs " + release);
    }

    @Test
    void shouldListEveryUnknownDirectiveInOneError() throws IOException {
        Path file = file(
                "redis.conf", "archivedirname a\nhz 10\nstream-stats no\nmaxheap 1gb\nfoo 1\nbackup-sealed-ttl 5\n");

        assertThatThrownBy(() -> redis().configFile(file).startStepped(1))
                .hasMessageContainingAll("archivedirname", "foo (", "redis.conf:5)", "backup-sealed-ttl (")
                .message()
                .doesNotContain("did you mean", "stream-stats", "maxheap", "hz (");
    }

    @ParameterizedTest
    @EnumSource
    void shouldSkipTheCommentsOfAnAclFileOnlyAsRedis8(ServerVersion version) throws IOException {
        EmbeddedRedisBuilder builder = redis().version(version).aclFile(file("users.acl", COMMENTED_USERS));

        if (version == ServerVersion.REDIS_8_8) {
            try (EmbeddedRedis redis = builder.startStepped(1)) {
                assertThat(redis.client("shop", "basket").incr("n")).isOne();
            }
        } else {
            assertThatThrownBy(() -> builder.startStepped(1)).hasMessageContaining("should start with user keyword");
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void shouldExpectWhatTheRealServerDoesWithComments(ServerVersion version) throws IOException {
        RealServer server = RealServer.valueOf(version.name());
        RealRedis.require(server);
        String users = file("users.acl", COMMENTED_USERS).toString();

        if (version == ServerVersion.REDIS_8_8) {
            try (RealRedis real = RealRedis.start(server, "--aclfile", users)) {
                assertThat(real.version()).startsWith("8.8.");
            }
        } else {
            assertThatThrownBy(() -> RealRedis.start(server, "--aclfile", users))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasStackTraceContaining("should start with user keyword");
        }
    }

    @ParameterizedTest
    @CsvSource({"+lmovem, Redis 8.10", "-BLESS, Redis 8.12", "+@pathhash, Valkey 9.2"})
    void shouldNameTheReleaseWhenAnAclRuleNeedsALaterOne(String rule, String release) throws IOException {
        String user = "user worker on >w ~* +get " + rule + "\n";
        Path users = file("users.acl", user);
        Path file = file("redis.conf", user);

        assertThatThrownBy(() -> redis().aclFile(users).startStepped(1))
                .hasMessageContaining(rule + ": it needs " + release);
        assertThatThrownBy(() -> redis().configFile(file).startStepped(1))
                .hasMessageContaining(rule + ": it needs " + release);
    }

    /** The script reports another version, records its configuration, and runs Redis 8.8 without the later lines. */
    private Path laterServer(String version) throws IOException {
        Path seen = directory.resolve("seen");
        Path server = file("redis-server", """
                #!/bin/sh
                [ "$1" = --version ] && exec echo "Redis server v=%s sha=00000000:0"
                cat "$1" >> '%s'
                grep -v -e '^backup' -e '^cluster-bus-port-protected-mode' "$1" > "$1.old"
                exec '%s' "$1.old"
                """.formatted(version, seen, RealRedis.require(RealServer.REDIS_8_8)));
        assertThat(server.toFile().setExecutable(true)).isTrue();
        return server;
    }

    @Tag("long")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
    @ParameterizedTest
    @CsvSource({"8.10.2, 0", "8.12.0, 2", "10.0.0, 2"})
    void shouldGiveAServerProcessTheDirectivesOfItsRelease(String version, int busDirectives) throws IOException {
        Path server = laterServer(version);
        Path file = file("redis.conf", "backup-sealed-ttl 60\n");

        try (EmbeddedCluster cluster = ProcessCrashTest.startWith(
                server,
                () -> EmbeddedCluster.builder()
                        .masters(1)
                        .configFile(file)
                        .config("backupdirname", "my backups")
                        .engine(NodeEngine.PROCESS)
                        .start())) {
            cluster.node(0).restart();

            assertThat(cluster.overriddenDirectives()).isEmpty();
            assertThat(Files.readAllLines(directory.resolve("seen")))
                    .contains("backup-sealed-ttl 60", "backupdirname \"my backups\"")
                    .filteredOn("cluster-bus-port-protected-mode no"::equals)
                    .hasSize(busDirectives);
        }
    }

    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
    @Test
    void shouldReadNewerFilesWithoutAVersionWhenTheServerProcessIsLater() throws IOException {
        Path server = laterServer("8.12.0");
        Path config = file("redis.conf", "array-slice-size 512\n");
        Path dump =
                Files.write(directory.resolve("dump.rdb"), ScriptedUpstream.rdb(17, ScriptedUpstream.string("k", "v")));

        try (EmbeddedRedis redis = ProcessCrashTest.startWith(
                server, EmbeddedRedis.builder().engine(NodeEngine.PROCESS).configFile(config)::start)) {
            assertThat(redis.node(0).execute("CONFIG", "GET", "array-slice-size"))
                    .asString()
                    .contains("512");
        }
        try (EmbeddedRedis redis = ProcessCrashTest.startWith(
                server, EmbeddedRedis.builder().engine(NodeEngine.PROCESS).initialData(dump)::start)) {
            assertThat(redis.client().get("k")).isEqualTo("v");
        }
    }
}
