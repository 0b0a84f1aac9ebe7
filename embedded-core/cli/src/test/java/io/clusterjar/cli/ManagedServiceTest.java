package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.cli.api.Json;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import tools.jackson.databind.JsonNode;

/** The stable endpoints and the managed failover of {@code up}. */
class ManagedServiceTest {
    private static final String UP = "up --port 0 --json ";
    private static final String STANDALONE = UP + "--standalone --replicas 1 ";

    @TempDir
    Path home;

    @Test
    void shouldMoveThePrimaryEndpointWhenTheDetectionTimeAndTheLagHavePassed() throws Exception {
        try (Invocation up = run(STANDALONE + "--managed-failover 40s --stable-endpoints 20s")) {
            HostAndPort primary = endpoint(up.awaitJson(), "primary");
            assertThat(role(endpoint(up.awaitJson(), "reader"))).isEqualTo("slave");
            assertThat(up.err())
                    .containsPattern("primary-endpoint +" + primary)
                    .contains("redis-cli -p " + primary.getPort());
            run("clock freeze").succeeds();
            run("crash node-1").succeeds();

            run("advance 59s").succeeds();
            assertThat(run("status").succeeds()).containsPattern("primary-endpoint +" + primary + " +node-1");

            run("advance 2s").succeeds();
            assertThat(run("status").succeeds()).containsPattern("primary-endpoint +" + primary + " +node-2");
            assertThat(role(primary)).isEqualTo("master");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', 2",
        "--old-connections keep, 2",
        "--old-connections close-on-write, 1",
        "--old-connections close-on-failover, 0"
    })
    void shouldRejectWritesUntilTheConnectionClosesWhenItsMasterIsReplaced(String option, int rejected)
            throws Exception {
        try (Invocation up = run(STANDALONE + "--managed-failover 10s " + option);
                Jedis jedis = new Jedis(
                        endpoint(up.awaitJson(), "primary"),
                        DefaultJedisClientConfig.builder().timeoutMillis(60_000).build())) {
            jedis.set("cart:42", "book");

            run("failover").succeeds();

            for (int write = 0; write < 2; write++) {
                assertThatThrownBy(() -> jedis.set("cart:42", "lamp"))
                        .isInstanceOf(write < rejected ? JedisDataException.class : JedisConnectionException.class);
            }
        }
    }

    @Test
    void shouldGiveAClientViewItsOwnAddressWhenAClusterHasAnEndpoint() throws Exception {
        try (Invocation up = run(UP + "--replicas 0 --stable-endpoints 0s")) {
            HostAndPort shared = endpoint(up.awaitJson(), "configuration");
            HostAndPort own = endpoint(Json.parse(run("client shop --json").succeeds()), "configuration");

            assertThat(own).isNotEqualTo(shared);
            assertThat(role(own)).isEqualTo("master");
            assertThat(run("client shop").succeeds()).contains(own.toString());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --managed-failover 1s               | --managed-failover does not apply to a cluster
            --sentinel --managed-failover 1s    | --managed-failover does not apply to a Sentinel deployment
            --sentinel --stable-endpoints 1s    | --stable-endpoints does not apply to a Sentinel deployment
            --standalone --managed-failover 1s  | --managed-failover needs a replica to promote
            --standalone --old-connections keep | --old-connections requires --managed-failover
            --old-connections drop              | 'drop' is not one of [keep, close-on-write, close-on-failover]
            """, quoteCharacter = '"')
    void shouldNameTheFlagWhenItCannotApply(String options, String message) {
        assertThat(run(UP + options).fails(2)).contains(message);
    }

    private Invocation run(String line) {
        return Invocation.start(home, line.split(" "));
    }

    private static HostAndPort endpoint(JsonNode json, String kind) {
        return HostAndPort.from(
                json.path("endpointAddresses").path(kind + "-endpoint").asString());
    }

    private static Object role(HostAndPort address) {
        try (Jedis jedis = new Jedis(
                address,
                DefaultJedisClientConfig.builder().timeoutMillis(60_000).build())) {
            return jedis.role().get(0);
        }
    }
}
