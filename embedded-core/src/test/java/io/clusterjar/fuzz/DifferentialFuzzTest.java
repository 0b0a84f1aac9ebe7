package io.clusterjar.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends random requests to an embedded node and to redis-server over TCP. Compares replies, notifications and data, and
 * checks that an embedded replica has the same data.
 *
 * <p>{@code -Dclusterjar.test.fuzz=1000000} sets the number of requests per group (by default the run is time-limited),
 * {@code -Dclusterjar.test.fuzz.seed} the first seed, and {@code -Dclusterjar.test.fuzz.groups} the groups.
 */
@BesideRedis(
        value = Duel.OPTIONS,
        servers = {RealServer.REDIS_7_2, RealServer.REDIS_7_0, RealServer.REDIS_8_0, RealServer.VALKEY_8_1})
@Timeout(value = 1, unit = TimeUnit.DAYS)
@Tag("once")
class DifferentialFuzzTest {
    private static final long REQUESTS = Long.getLong("clusterjar.test.fuzz", 0);
    private static final long REQUESTS_BY_DEFAULT = 40_000;
    /** Lower, because a request of another client costs as much as 50 pipelined requests. */
    private static final long OF_SEVERAL_CLIENTS_BY_DEFAULT = 5_000;

    /** The time limit if no request count is set. A busy machine compares fewer requests. */
    private static final long NANOS_BY_DEFAULT = TimeUnit.SECONDS.toNanos(1);

    /** The time limit for servers other than Redis 7.2. */
    private static final long NANOS_OF_OTHERS_BY_DEFAULT = TimeUnit.MILLISECONDS.toNanos(300);

    private static final long SEED = Long.getLong("clusterjar.test.fuzz.seed", 20_260_101);
    private static final String GROUPS = System.getProperty("clusterjar.test.fuzz.groups", "");
    private static final int MAX_DIFFERENCES = Integer.getInteger("clusterjar.test.fuzz.differences", 3);

    private final RealRedis redis;
    private final EmbeddedRedis ours;

    DifferentialFuzzTest(RealRedis redis) {
        this.redis = redis;
        ours = EmbeddedRedis.builder()
                .replicas(1)
                .seed(1)
                .config("notify-keyspace-events", "AE")
                .start();
    }

    @AfterEach
    void stop() {
        ours.close();
    }

    static Stream<String> groups() {
        return RequestGroups.names()
                .filter(name -> GROUPS.isEmpty() || List.of(GROUPS.split(",")).contains(name));
    }

    @ParameterizedTest
    @MethodSource("groups")
    void shouldAnswerAsRedisWhenRequestsAreRandom(String name) {
        try (Duel duel = new Duel(redis, ours.node(0).port(), ours.node(1).port())) {
            play(duel, RequestGroups.of(name));
        }
    }

    private static long requests(RequestGroup group) {
        return REQUESTS > 0
                ? REQUESTS
                : group.hasSeveralClients() ? OF_SEVERAL_CLIENTS_BY_DEFAULT : REQUESTS_BY_DEFAULT;
    }

    private static long nanos(RealServer server) {
        return REQUESTS > 0
                ? Long.MAX_VALUE / 2
                : server == RealServer.REDIS_7_2 ? NANOS_BY_DEFAULT : NANOS_OF_OTHERS_BY_DEFAULT;
    }

    private static void play(Duel duel, RequestGroup group) {
        List<String> missing = group.commands().stream()
                .filter(command -> duel.knows(command, true) && !duel.knows(command, false))
                .toList();
        assertThat(missing).as("commands that a real server knows").isEmpty();
        group.keepOnly(command -> duel.knows(command, true));
        long before = duel.played();
        long startNs = System.nanoTime();
        List<String> differences =
                new Fuzzer(duel, group, SEED, MAX_DIFFERENCES).run(requests(group), startNs + nanos(duel.server()));
        long count = duel.played() - before;
        System.out.printf(
                "%s: %d requests, %d a second%n",
                group.name(), count, count * 1_000_000_000L / Math.max(1, System.nanoTime() - startNs));
        assertThat(String.join("\n\n", differences)).as("differences").isEmpty();
    }
}
