package io.clusterjar.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisError;
import io.clusterjar.RequestPattern;
import io.clusterjar.readme.ClientSetUp.Call;
import io.clusterjar.readme.ClientSetUp.Client;
import io.clusterjar.testing.Repository;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Runs every {@link ClientSetUp} with the page's retry. They share a deployment, so that their timeouts overlap. */
@Tag("slow")
@Timeout(240)
class ClientSetUpsTest {
    static final Path PAGE = Repository.ROOT.resolve("docs/guides/tests/client-configuration.md");

    private static final String SLOT = "{cart}";

    /** More than the eight connections of a Jedis pool, so that some threads wait for it. */
    private static final int THREADS_PER_CLIENT = 10;

    private static final int PROBE_TIMEOUT_MS = 500;

    /** Shorter than Lettuce's default timeout, after which a badly configured client also recovers. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(40);

    enum Topology {
        CLUSTER,
        SENTINEL
    }

    enum Failure {
        CRASH,
        POWER_LOSS,
        PAUSE,
        ISOLATION,
        /** Resets the connections that have unread requests. */
        CRASH_WHILE_PAUSED,
        MANUAL_FAILOVER
    }

    private final Map<ClientSetUp, Client> clients = new EnumMap<>(ClientSetUp.class);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private RedisDeployment deployment;
    private ClusterNode master;

    static Stream<Arguments> failovers() {
        if (!Tier.isLong()) { // A closed and a silent connection in each topology.
            return Stream.of(
                    Arguments.of(Topology.CLUSTER, Failure.CRASH),
                    Arguments.of(Topology.CLUSTER, Failure.POWER_LOSS),
                    Arguments.of(Topology.SENTINEL, Failure.CRASH_WHILE_PAUSED),
                    Arguments.of(Topology.SENTINEL, Failure.ISOLATION));
        }
        return Stream.of(Topology.values())
                .flatMap(topology -> Stream.of(Failure.values()).map(failure -> Arguments.of(topology, failure)));
    }

    @ParameterizedTest
    @MethodSource("failovers")
    void shouldWriteToTheNewMaster(Topology topology, Failure failure) throws Exception {
        start(topology, ClientSetUp.values());
        assertSucceed(startWrites("before").results());
        deployment.await().replicated();

        switch (failure) {
            case CRASH -> master.crash();
            case POWER_LOSS -> master.crash(CrashMode.POWER_LOSS);
            case PAUSE, CRASH_WHILE_PAUSED -> master.pause();
            case ISOLATION -> deployment.network().isolate(master);
            case MANUAL_FAILOVER -> failOverManually();
        }
        Writes writes = startWrites("after");
        if (failure == Failure.CRASH_WHILE_PAUSED) {
            assertMasterIsSilent();
            master.crash();
        } else {
            writes.awaitFirstAttempts();
        }
        ClusterNode promoted = awaitPromotion();

        assertSucceed(writes.results());
        assertThat(writes.results().keySet())
                .allSatisfy(
                        key -> assertThat(promoted.execute("GET", key)).as(key).isNotNull());
    }

    @ParameterizedTest
    @EnumSource
    void shouldLimitTheWaitForThePoolOfJedis(Topology topology) throws IOException {
        start(topology, ClientSetUp.JEDIS, ClientSetUp.SPRING_WITH_JEDIS);

        Map<ClientSetUp, CompletableFuture<Object>> firstResults = new EnumMap<>(ClientSetUp.class);
        clients.forEach((setUp, client) -> firstResults.put(
                setUp,
                CompletableFuture.anyOf(Stream.generate(() -> CompletableFuture.runAsync(
                                () -> client.blockingPop().accept(SLOT), threads))
                        .limit(THREADS_PER_CLIENT)
                        .toArray(CompletableFuture<?>[]::new))));

        assertThat(firstResults)
                .allSatisfy((setUp, result) -> assertThat(result)
                        .as("the first call of %s that ends", setUp)
                        .failsWithin(RECOVERY_TIMEOUT)
                        .withThrowableThat()
                        .withStackTraceContaining("Timeout waiting for idle object"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldFailAtOnceWhenTheErrorIsPermanent(Topology topology) throws IOException {
        start(topology, ClientSetUp.values());
        master.execute("RPUSH", SLOT, "book");

        clients.forEach((setUp, client) ->
                client.calls().keySet().forEach(call -> assertFailsAtOnce(setUp, call, "WRONGTYPE")));
    }

    /** Spring connects at the first call, and Lettuce wraps the reply in a connection error. */
    @ParameterizedTest
    @EnumSource
    void shouldFailAtOnceWhenTheLoginFails(Topology topology) throws IOException {
        start(topology, ClientSetUp.SPRING_WITH_LETTUCE);
        deployment.nodes().forEach(node -> node.execute("CONFIG", "SET", "requirepass", "secret"));

        assertFailsAtOnce(ClientSetUp.SPRING_WITH_LETTUCE, Call.PLAIN, "NOAUTH");
    }

    /** A connection that opens at the moment of the promotion can fail on every node. */
    @Test
    void shouldRetryWhenLettuceCanConnectToNoNode() throws Exception {
        start(Topology.SENTINEL, ClientSetUp.SPRING_WITH_LETTUCE);
        deployment.nodes().forEach(ClusterNode::crash);

        clients.get(ClientSetUp.SPRING_WITH_LETTUCE).increment(Call.PLAIN, SLOT, deployment::healAll);

        assertThat(master.execute("GET", SLOT)).isNotNull();
    }

    /** A fast-forwarded failover is too short for these replies. */
    @ParameterizedTest
    @EnumSource
    void shouldRetryTheErrorRepliesOfAFailover(Topology topology) throws IOException {
        start(topology, ClientSetUp.values());
        Map<String, Future<String>> writes = new LinkedHashMap<>();
        for (RedisError error : List.of(
                RedisError.CLUSTERDOWN,
                RedisError.LOADING,
                RedisError.MASTERDOWN,
                RedisError.NOREPLICAS,
                RedisError.READONLY)) {
            clients.forEach((setUp, client) -> client.calls().keySet().forEach(call -> {
                String key = SLOT + setUp + ":" + call + ":" + error.name();
                deployment.when(RequestPattern.writes().key(key).nth(1)).answerError(error);
                writes.put(key, threads.submit(() -> client.increment(call, key, () -> {})));
            }));
        }

        assertSucceed(writes);
    }

    private void assertFailsAtOnce(ClientSetUp setUp, Call call, String error) {
        AtomicInteger attempts = new AtomicInteger();
        assertThatThrownBy(() -> clients.get(setUp).increment(call, SLOT, attempts::incrementAndGet))
                .as("%s of %s", call, setUp)
                .hasStackTraceContaining(error);
        assertThat(attempts).as("attempts of %s of %s", call, setUp).hasValue(1);
    }

    /** Reports every write that fails. They share one deadline. */
    private static void assertSucceed(Map<String, Future<String>> writes) {
        long deadlineNs = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
        assertSoftly(softly -> writes.forEach((key, write) -> softly.assertThatCode(
                        () -> write.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS))
                .as(key)
                .doesNotThrowAnyException()));
    }

    /** Meanwhile, the requests of the other clients reach the master's sockets. */
    private void assertMasterIsSilent() {
        HostAndPort address = HostAndPort.from(master.address());
        assertThatThrownBy(() -> {
                    try (Jedis probe = new Jedis(address.getHost(), address.getPort(), PROBE_TIMEOUT_MS)) {
                        probe.ping();
                    }
                })
                .hasStackTraceContaining("timed out");
    }

    /** Returns when the old master is a replica. Until then, under Sentinel, it accepts writes that are lost. */
    private void failOverManually() {
        deployment.await().fastForward().converged();
        if (deployment instanceof EmbeddedSentinel sentinel) {
            sentinel.sentinels().getFirst().execute("SENTINEL", "FAILOVER", ClientSetUp.MASTER_NAME);
        } else {
            ((EmbeddedCluster) deployment).replicasOf(master).getFirst().execute("CLUSTER", "FAILOVER");
        }
        awaitPromotion();
        deployment.await().fastForward().converged();
        assertThat(master.isMaster()).as("the old master is a master").isFalse();
    }

    private ClusterNode awaitPromotion() {
        var await = deployment.await().fastForward();
        return deployment instanceof EmbeddedSentinel
                ? await.masterNamed(ClientSetUp.MASTER_NAME).isNot(master)
                : await.masterOf(SLOT).isNot(master);
    }

    private void start(Topology topology, ClientSetUp... setUps) throws IOException {
        if (topology == Topology.CLUSTER) {
            EmbeddedCluster cluster =
                    EmbeddedCluster.builder().masters(3).replicas(1).start();
            deployment = cluster;
            master = cluster.masterOf(SLOT);
        } else {
            EmbeddedSentinel sentinel = EmbeddedSentinel.builder().replicas(1).start();
            deployment = sentinel;
            master = sentinel.masterNamed(ClientSetUp.MASTER_NAME);
        }
        for (ClientSetUp setUp : setUps) {
            clients.put(setUp, setUp.connect(deployment));
        }
    }

    /** Starts every call of every client, each with its own key. */
    private Writes startWrites(String phase) {
        Writes writes = new Writes(new LinkedHashMap<>(), new LinkedHashMap<>());
        clients.forEach((setUp, client) -> client.calls().keySet().forEach(call -> {
            String name = setUp + ":" + call;
            CountDownLatch attempt = new CountDownLatch(1);
            if (call != Call.ATOMIC_BATCH) { // Redisson itself repeats a batch for 20 seconds
                writes.firstAttempts().put(name, attempt);
            }
            for (int i = 0; i < (call == Call.PLAIN ? THREADS_PER_CLIENT : 1); i++) {
                String key = SLOT + name + ":" + phase + i;
                writes.results().put(key, threads.submit(() -> client.increment(call, key, attempt::countDown)));
            }
        }));
        return writes;
    }

    private record Writes(Map<String, Future<String>> results, Map<String, CountDownLatch> firstAttempts) {
        /** Waits until an attempt of each call has ended, so that the retry gets its exception. */
        void awaitFirstAttempts() throws InterruptedException {
            for (var attempt : firstAttempts.entrySet()) {
                assertThat(attempt.getValue().await(RECOVERY_TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                        .as("an attempt of %s ends", attempt.getKey())
                        .isTrue();
            }
        }
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        try {
            clients.values().forEach(Client::close);
        } finally {
            deployment.close();
        }
    }
}
