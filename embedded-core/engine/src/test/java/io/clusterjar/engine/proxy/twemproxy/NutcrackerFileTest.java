package io.clusterjar.engine.proxy.twemproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.engine.port.net.Address;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NutcrackerFileTest {
    @Test
    void shouldParseAllDirectives() {
        List<PoolConfig> pools = NutcrackerFile.read("""
                alpha:
                  listen: 127.0.0.1:22121
                  hash: murmur
                  distribution: modula
                  hash_tag: "{}"
                  auto_eject_hosts: true
                  redis: true
                  redis_db: 3
                  preconnect: true
                  tcpkeepalive: true
                  timeout: 400
                  backlog: 1024
                  server_connections: 2
                  server_retry_timeout: 2000
                  server_failure_limit: 1
                  servers:
                   - 127.0.0.1:6380:2 server2
                   - 127.0.0.1:11211:1
                beta:
                  listen: 0.0.0.0:22122
                  redis: true
                  servers: [ "h:1:1" ]
                """);

        assertThat(pools).extracting(PoolConfig::name).containsExactly("alpha", "beta");
        PoolConfig alpha = pools.get(0);
        assertThat(alpha.listen()).isEqualTo(new Address("127.0.0.1", 22121));
        assertThat(alpha.servers())
                .containsExactly(
                        new BackendConfig(new Address("127.0.0.1", 6380), 2, "server2"),
                        new BackendConfig(new Address("127.0.0.1", 11211), 1, "127.0.0.1"));
        assertThat(List.of(alpha.hash, alpha.distribution)).containsExactly(KeyHash.MURMUR, Distribution.MODULA);
        assertThat(alpha.hashTag).isEqualTo("{}");
        assertThat(List.of(alpha.autoEjectHosts, alpha.preconnect, alpha.tcpKeepAlive))
                .containsOnly(true);
        assertThat(List.of(
                        alpha.redisDb,
                        alpha.timeoutMs,
                        alpha.serverConnections,
                        alpha.serverRetryTimeoutMs,
                        alpha.serverFailureLimit))
                .containsExactly(3, 400, 2, 2000, 1);
        assertThat(pools.get(1).timeoutMs).isEqualTo(-1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hash: sha1 | hash=sha1 is not a valid hash; valid values are one_at_a_time, md5",
                "distribution: round | distribution=round is not a valid distribution; valid values are ketama, modula, random",
                "hash_tag: '{' | hash_tag={ is not a valid hash tag string with two characters",
                "timeout: soon | timeout=soon is not a number from 0 to 2147483647",
                "server_connections: 0 | server_connections=0 is not a number from 1 to 2147483647",
                "preconnect: yes | preconnect=yes is not \"true\" or \"false\"",
                "pasword: x | directive \"pasword\" is unknown",
            })
    void shouldReportAnInvalidDirective(String line, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NutcrackerFile.read(
                        "a:\n  listen: h:1\n  redis: true\n  " + line + "\n  servers:\n  - h:1:1\n"))
                .withMessageStartingWith("nutcracker.yml: pool a: " + message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "h:1 | servers: h:1 is not of the form \"hostname:port:weight [name]\"",
                "h:1:0 | weight of servers: h:1:0=0 is not a number from 1 to 2147483647",
                "h:99999:1 | port of servers: h:99999:1=99999 is not a number from 1 to 65535",
                "/tmp/redis:1 | servers: /tmp/redis:1 is a Unix socket; only host:port is supported",
            })
    void shouldReportAnInvalidServer(String server, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NutcrackerFile.read("a:\n  listen: h:1\n  redis: true\n  servers:\n  - " + server))
                .withMessage("nutcracker.yml: pool a: " + message);
    }

    private static String pool(String line) {
        return "a:\n  listen: h:1\n  redis: true\n  " + line + "\n  servers:\n  - h:1:1\n";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "distribution: | 4: pool a: distribution has no value",
                "backlog: [1] | 4: pool a: backlog must be a single value",
                "hash_tag: {} | 4: pool a: hash_tag must be a single value",
                "redis: true | 4: pool a has the directive redis twice",
                "servers: h:1:1 | 5: pool a has the directive servers twice",
                "timeout 400 | 5: invalid YAML: while scanning a simple key, could not find expected ':' (it starts at line 4)",
                "redis_auth: a\u0007b | 4: YAML does not allow the character U+0007",
            })
    void shouldNameTheLineAndTheCauseWhenTheStructureIsWrong(String line, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NutcrackerFile.read(pool(line)))
                .withMessageStartingWith("nutcracker.yml:" + message);
    }

    @Test
    void shouldRefuseAFileWhenItIsNestedTooDeeply() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NutcrackerFile.read(pool("timeout: " + "[".repeat(5000) + "]".repeat(5000))))
                .withMessage("nutcracker.yml:4: lists and maps are nested more than 16 deep");
    }

    /** {@code nutcracker -t} accepts each of these lines. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "redis_auth: null|null",
                "redis_auth: ~|~",
                "redis_auth: 0777|0777",
                "redis_auth: ${SECRET}|${SECRET}",
                "redis_auth:\ta|a",
                "redis_auth: \t a|a",
                "redis_auth\t: a|a",
                "redis_auth: a\t|a",
                "redis_auth: a\t# comment|a",
                "redis_auth: \"a\tb\"\t# comment|a\tb",
                "redis_auth: a\tb|a\tb",
            })
    void shouldReadAValueAsTextWhenNutcrackerAcceptsIt(String line, String password) {
        assertThat(NutcrackerFile.read(pool(line)).get(0).redisAuth).isEqualTo(password);
    }

    @Test
    void shouldAllowTabsWhenTheyFollowAKeyWithoutAValue() {
        String yaml = "a:\t\n  listen: h:1\n  redis: true\n  servers:\t# all\n  - h:1:1\t\n";

        assertThat(NutcrackerFile.read(yaml).get(0).servers()).hasSize(1);
    }

    @Test
    void shouldCountBytesAndIgnoreLeadingZerosWhenNutcrackerDoes() {
        assertThat(NutcrackerFile.read(pool("hash_tag: \u00e9")).get(0).hashTag).isEqualTo("\u00c3\u00a9");
        assertThat(NutcrackerFile.read(pool("timeout: 00000000000007")).get(0).timeoutMs)
                .isEqualTo(7);
    }

    @Test
    void shouldKeepTheAddressWhenTheNameOfAServerHasColonsOrIsEmpty() {
        assertThat(BackendConfig.parse("h:1:2 old:6379:1"))
                .isEqualTo(new BackendConfig(new Address("h", 1), 2, "old:6379:1"));
        assertThat(BackendConfig.parse("h:1:2 ")).isEqualTo(new BackendConfig(new Address("h", 1), 2, "h:1"));
    }

    @Test
    void shouldRejectAFileWithoutValidPools() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NutcrackerFile.read("# a\n"))
                .withMessage("nutcracker.yml has no pools");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NutcrackerFile.read("a: {"))
                .withMessageStartingWith("nutcracker.yml:2: invalid YAML: ");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NutcrackerFile.read("a:\n  listen: h:1\n  servers:\n  - h:1:1\n"))
                .withMessage("nutcracker.yml: pool a: redis=false: only pools with \"redis: true\" are supported");
    }
}
