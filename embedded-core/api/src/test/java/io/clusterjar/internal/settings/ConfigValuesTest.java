package io.clusterjar.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines of {@code redis.conf} that are passed to a builder. */
class ConfigValuesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "notify-keyspace-events | \"\" | ~~",
                "notify-keyspace-events | 'Ex' | xE",
                "appendfilename | \"shop.aof\" | shop.aof",
                "dbfilename | \"a b\\x21.rdb\" | a b!.rdb",
                "dbfilename | \"open.rdb | \"open.rdb",
                "logfile | \"\" | ~~",
                "locale-collate | \"\" | ~~",
                "save | '' | ~~",
                "save | \"900\" \"1\" | 900 1",
                "maxmemory | \"1gb\" | 1073741824",
                "masterauth | \"\" | ~~",
                "masterauth | \"secret\" | \"secret\"",
            })
    void shouldReadAValueAsRedisDoesWhenItIsQuoted(String name, String value, String expected) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().config(name, value).startStepped(1)) {
            assertThat(redis.client().execute("CONFIG", "GET", name)).isEqualTo(List.of(name, expected));
        }
    }

    @Test
    void shouldKeepQuotesWhenTheyAreThePassword() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().password("\"\"").startStepped(1)) {
            assertThat(redis.client().execute("CONFIG", "GET", "requirepass"))
                    .isEqualTo(List.of("requirepass", "\"\""));
        }
    }

    @Test
    void shouldLoadTheAclFileOfNodesAndSentinelsWhenItIsInUtf16(@TempDir Path directory) throws IOException {
        String users = "user default on nopass ~* &* +@all\r\nuser ann on\r\n";
        Files.writeString(directory.resolve("users.acl"), users, StandardCharsets.UTF_16);

        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .directory(directory)
                .config("aclfile", "users.acl")
                .sentinelConfig("aclfile", "\"users.acl\"")
                .start()) {
            assertThat(redis.node(0).execute("ACL", "USERS")).isEqualTo(List.of("ann", "default"));
            assertThat(redis.sentinels().get(0).execute("ACL", "USERS")).isEqualTo(List.of("ann", "default"));
        }
    }

    @Test
    void shouldUnquoteBothNamesWhenACommandIsRenamed() {
        assertThat(ConfigValues.unquote("rename-command", "KEYS ''\n\"GET\" \"FETCH\""))
                .isEqualTo("KEYS \"\"\nGET FETCH");
    }

    @ParameterizedTest
    @ValueSource(strings = {"list-max-ziplist-entries", "list-max-ziplist-value", "lua-replicate-commands"})
    void shouldIgnoreADirectiveAtStartupOnlyWhenItIsDeprecated(String name) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().config(name, "64").startStepped(1)) {
            assertThat(redis.client().execute("CONFIG", "GET", name)).isEqualTo(List.of());
            assertThatThrownBy(() -> redis.client().execute("CONFIG", "SET", name, "64"))
                    .hasMessageContaining("Unknown option");
        }
    }
}
