package io.clusterjar.engine.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends random requests over TCP to a real server and to an embedded node with that server's profile. Compares replies,
 * notifications and data, and checks that an embedded replica has the same data.
 *
 * <p>{@code -Dclusterjar.test.fuzz=1000000} sets the number of requests per group (by default the run is time-limited),
 * {@code -Dclusterjar.test.fuzz.seed} the first seed, {@code -Dclusterjar.test.fuzz.groups} the groups, and
 * {@code -Dclusterjar.test.fuzz.servers=REDIS_8_8,VALKEY_9_1} the servers.
 */
@BesideRedis(
        value = DifferentialRunner.OPTIONS,
        servers = {
            RealServer.REDIS_7_2,
            RealServer.REDIS_7_0,
            RealServer.REDIS_7_4,
            RealServer.REDIS_8_8,
            RealServer.VALKEY_8_1,
            RealServer.VALKEY_9_1
        })
@Timeout(value = 1, unit = TimeUnit.DAYS)
class DifferentialFuzzTest {
    private static final long REQUESTS = Long.getLong("clusterjar.test.fuzz", 0);
    private static final long DEFAULT_REQUESTS = 40_000;
    /** Lower, because a request of another client costs as much as 50 pipelined requests. */
    private static final long DEFAULT_MULTI_CLIENT_REQUESTS = 5_000;

    /** The time limit if no request count is set. A busy machine compares fewer requests. */
    private static final long DEFAULT_LIMIT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Servers other than Redis 7.2 get this fraction of the default requests. */
    private static final long OTHER_SERVERS_DIVISOR = 20;

    private static final long SEED = Long.getLong("clusterjar.test.fuzz.seed", 20_260_101);
    private static final String GROUPS = System.getProperty("clusterjar.test.fuzz.groups", "");
    private static final String SERVERS = System.getProperty("clusterjar.test.fuzz.servers", "");
    private static final int MAX_DIFFERENCES = Integer.getInteger("clusterjar.test.fuzz.differences", 3);

    private final RealRedis redis;

    DifferentialFuzzTest(RealRedis redis) {
        this.redis = redis;
    }

    private static boolean isSelected(String selection, String name) {
        return selection.isEmpty() || List.of(selection.split(",")).contains(name);
    }

    static Stream<String> groups() {
        return RequestGroups.names().filter(name -> isSelected(GROUPS, name));
    }

    @ParameterizedTest
    @MethodSource("groups")
    void shouldReplyAsRedisWhenRequestsAreRandom(String name) {
        assumeTrue(isSelected(SERVERS, redis.server().name()), "this server is not selected");
        assumeTrue(
                redis.server() != RealServer.REDIS_7_0 || !name.equals("references"),
                "Redis 7.0 has no reference policies, and propagates the consumers of NOACK reads differently");
        try (EmbeddedRedis embedded = EmbeddedRedis.builder()
                        .version(ServerVersion.valueOf(redis.server().profileName()))
                        .replicas(1)
                        .seed(1)
                        .config("notify-keyspace-events", "AE")
                        .start();
                DifferentialRunner runner = new DifferentialRunner(
                        redis, embedded.node(0).port(), embedded.node(1).port())) {
            fuzz(runner, RequestGroups.of(name));
        }
    }

    private static long requests(RealServer server, RequestGroup group) {
        if (REQUESTS > 0) {
            return REQUESTS;
        }
        long requests = group.hasSeveralClients() ? DEFAULT_MULTI_CLIENT_REQUESTS : DEFAULT_REQUESTS;
        return server == RealServer.REDIS_7_2 ? requests : requests / OTHER_SERVERS_DIVISOR;
    }

    private static void fuzz(DifferentialRunner runner, RequestGroup group) {
        List<String> missing = group.commands().stream()
                .filter(command -> runner.hasCommand(command, true) && !runner.hasCommand(command, false))
                .toList();
        assertThat(missing).as("commands that a real server knows").isEmpty();
        group.keepOnly(command -> runner.hasCommand(command, true));
        long before = runner.requestCount();
        long startNs = System.nanoTime();
        List<String> differences = new Fuzzer(runner, group, SEED, MAX_DIFFERENCES)
                .run(
                        requests(runner.server(), group),
                        startNs + (REQUESTS > 0 ? Long.MAX_VALUE / 2 : DEFAULT_LIMIT_NS));
        long count = runner.requestCount() - before;
        System.out.printf(
                "%s, %s: %d requests, %d a second%n",
                runner.server(),
                group.name(),
                count,
                count * 1_000_000_000L / Math.max(1, System.nanoTime() - startNs));
        assertThat(String.join("\n\n", differences)).as("differences").isEmpty();
    }
}
