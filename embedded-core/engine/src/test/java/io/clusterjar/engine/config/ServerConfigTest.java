package io.clusterjar.engine.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerConfigTest {
    private final ServerConfig config = ServerConfig.redisDefaults(ServerProfile.REDIS_7_2);

    @Test
    void shouldHaveTheDefaultsOfRedis() {
        try (RealRedis redis = RealRedis.start();
                RespClient client = redis.connect()) {
            Map<String, String> expected = pairs(client.call("CONFIG", "GET", "*"));
            Map<String, String> actual = get("*");
            assertThat(actual.keySet()).isEqualTo(expected.keySet());
            List<String> hostSpecific = List.of("port", "bind", "dir", "save", "logfile");
            for (Map.Entry<String, String> entry : expected.entrySet()) {
                if (!hostSpecific.contains(entry.getKey())) {
                    assertThat(actual).containsEntry(entry.getKey(), entry.getValue());
                }
            }
        }
    }

    @Test
    void shouldAnswerConfigSetAsRedisDoes() {
        String[][] attempts = {
            {"nope", "1"},
            {"maxmemory", "1", "maxmemory", "2"},
            {"repl-backlog-size", "1"},
            {"maxmemory", "-1"},
            {"maxmemory", "1kb"},
            {"maxmemory", "1.5kb"},
            {"maxmemory", "99999999999999999999x"},
            {"maxmemory-clients", "101%"},
            {"maxmemory-clients", "x"},
            {"maxmemory-clients", "-1"},
            {"maxclients", "0"},
            {"hz", "abc"},
            {"hz", "99999999999"},
            {"hz", "1000"},
            {"hz", "0"},
            {"hash-max-listpack-entries", "-1"},
            {"appendonly", "maybe"},
            {"activerehashing", "NO"},
            {"maxmemory-policy", "foo"},
            {"maxmemory-policy", "ALLKEYS-lru"},
            {"shutdown-on-sigint", "save now"},
            {"shutdown-on-sigint", "save nosave"},
            {"shutdown-on-sigint", "foo"},
            {"save", "3600 1"},
            {"save", "3600"},
            {"save", "0 1"},
            {"save", ""},
            {"save", "3600 1 300 100"},
            {"client-output-buffer-limit", "slave 1 2"},
            {"client-output-buffer-limit", "replica 1mb 2 3"},
            {"client-output-buffer-limit", "master 1mb 2 3"},
            {"client-output-buffer-limit", "normal x 2 3"},
            {"notify-keyspace-events", "KEAn"},
            {"notify-keyspace-events", "mnKg$"},
            {"notify-keyspace-events", "q"},
            {"databases", "3"},
            {"DATABASES", "3"},
            {"databases", "3", "nope", "1"},
            {"nope", "1", "databases", "3"},
            {"timeout", "1", "TIMEOUT", "2"},
            {"TIMEOUT", "x"},
            {"unixsocketperm", "777"},
            {"shutdown-on-sigint", ""},
            {"lua-replicate-commands", "yes"},
            {"bind", "127.0.0.1 ".repeat(17).strip()},
            {"dbfilename", "a/b"},
            {"dir", "/tmp"},
            {"oom-score-adj-values", "1 2"},
            {"oom-score-adj-values", "1 2 9999"},
            {"latency-tracking-info-percentiles", "50 101"},
            {"latency-tracking-info-percentiles", "50 x"},
            {"latency-tracking-info-percentiles", "50.0 99.95"},
            {"proc-title-template", "{x"},
            {"cluster-announce-hostname", "a_b"},
            {"cluster-announce-hostname", "a-b.c"},
            {"cluster-node-timeout", "-1"},
            {"proto-max-bulk-len", "5"},
            {"slowlog-log-slower-than", "-2"},
            {"timeout", "10", "tcp-keepalive", "x"},
            {"timeout", "10", "port", "70000"},
            {"replicaof", "a 1"},
            {"loglevel", "shout", "nope", "1"},
            {"slave-priority", "7"},
        };
        try (RealRedis redis = RealRedis.start();
                RespClient client = redis.connect()) {
            config.set(ConfigKey.SAVE, "");
            config.set(ConfigKey.BIND, "127.0.0.1");
            for (String[] attempt : attempts) {
                String[] words = new String[attempt.length + 2];
                words[0] = "CONFIG";
                words[1] = "SET";
                System.arraycopy(attempt, 0, words, 2, attempt.length);
                String expected = client.call(words);
                String error = config.setAll(List.of(attempt), false);
                String actual = error == null ? "+OK\r\n" : "-" + error + "\r\n";
                assertThat(actual).as(String.join(" ", attempt)).isEqualTo(expected);
                if (ConfigNames.find(attempt[0]) != null && !attempt[0].equals("dir")) {
                    assertThat(get(attempt[0]))
                            .as(String.join(" ", attempt))
                            .isEqualTo(pairs(client.call("CONFIG", "GET", attempt[0])));
                }
            }
            for (String pattern : new String[] {"MAXMEM*", "slave-prio*", "watchdog-*", "watchdog-period", "TIMEOUT"}) {
                assertThat(get(pattern)).isEqualTo(pairs(client.call("CONFIG", "GET", pattern)));
            }
        }
    }

    @Test
    void shouldAllowSpacesButNotPipesInHumanNodename() {
        config.set("cluster-announce-human-nodename", "a b");
        assertThat(config.text(ConfigKey.CLUSTER_ANNOUNCE_HUMAN_NODENAME)).isEqualTo("a b");
        assertThatThrownBy(() -> config.set("cluster-announce-human-nodename", "a|b"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldNameTheNearestParameterWhenTheNameIsUnknown() {
        assertThatThrownBy(() -> config.set("cluster-node-timout", "1"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Unknown parameter cluster-node-timout; did you mean cluster-node-timeout?");
    }

    @Test
    void shouldNameTheRangeWhenAValueIsOutOfIt() {
        assertThatThrownBy(() -> config.set("databases", "0"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("databases=0: argument must be between 1 and 2147483647 inclusive");
    }

    @Test
    void shouldRollBackWhenListenerRejectsValue() {
        List<String> observed = new ArrayList<>();
        config.onChange(ConfigKey.TIMEOUT, () -> observed.add(config.text(ConfigKey.TIMEOUT)));
        config.onChange(ConfigKey.PORT, () -> {
            throw new InvalidConfigException("Unable to listen on this port. Check server logs.");
        });
        assertThat(config.setAll(List.of("timeout", "9", "port", "7"), false))
                .isEqualTo(
                        "ERR CONFIG SET failed (possibly related to argument 'port') - Unable to listen on this port. "
                                + "Check server logs.");
        assertThat(observed).containsExactly("9", "0");
        assertThat(config.number(ConfigKey.PORT)).isEqualTo(6379);
    }

    @Test
    void shouldShareNothingWithItsCopy() {
        ServerConfig copy = config.copy();
        copy.set("maxmemory", "1gb");
        assertThat(copy.number(ConfigKey.MAXMEMORY)).isEqualTo(1L << 30);
        assertThat(config.number(ConfigKey.MAXMEMORY)).isZero();
    }

    @Test
    void shouldShowLimitsAsNumbers() {
        assertThat(config.outputLimits()).containsExactly(0, 0, 0, 268435456, 67108864, 60, 33554432, 8388608, 60);
        assertThat(config.savePoints()).containsExactly(3600, 1, 300, 100, 60, 10000);
    }

    private Map<String, String> get(String pattern) {
        Map<String, String> map = new LinkedHashMap<>();
        config.get(List.of(pattern), map::put);
        return map;
    }

    private static Map<String, String> pairs(String reply) {
        String[] lines = reply.split("\r\n", -1);
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 2; i + 2 < lines.length; i += 4) {
            map.put(lines[i], lines[i + 2]);
        }
        return map;
    }

    /** Applies to file names as well as to values sent to other nodes. */
    @ParameterizedTest
    @ValueSource(strings = {"dbfilename", "masterauth", "cluster-announce-human-nodename"})
    void shouldExposeNonAsciiValuesAsUtf8(String name) {
        config.set(name, "\u017c\u00f3\u0142w");
        String sent = Bytes.text(Bytes.utf8("\u017c\u00f3\u0142w"));
        assertThat(get(name)).containsEntry(name, sent);

        ServerConfig other = ServerConfig.redisDefaults(ServerProfile.REDIS_7_2);
        assertThat(other.setAll(List.of(name, sent), true)).isNull();
        assertThat(other.hasSameValues(config)).isTrue();
    }

    /** {@code CONFIG GET} omits the {@code n} flag when {@code A} is set. */
    @Test
    void shouldKeepNewKeyFlagWhenRewriting() {
        config.set("notify-keyspace-events", "KEAn");
        assertThat(config.text(ConfigKey.NOTIFY_KEYSPACE_EVENTS)).isEqualTo("AKE");
        assertThat(ConfigRewriter.rewrite(config, "", List.of())).contains("\nnotify-keyspace-events AKEn\n");
    }

    /** Otherwise a client that can set a password could inject a directive. */
    @Test
    void shouldEscapeNewlinesWhenRewriting() {
        ServerConfig config = new ServerConfig();
        config.set("masterauth", "a\nport 1");
        assertThat(ConfigRewriter.rewrite(config, "", List.of())).contains("\nmasterauth \"a\\nport 1\"\n");
    }
}
