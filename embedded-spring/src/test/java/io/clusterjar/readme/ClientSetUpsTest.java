package io.clusterjar.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisError;
import io.clusterjar.RequestPattern;
import io.clusterjar.readme.ClientSetUp.Client;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

/** Runs every {@link ClientSetUp} with the page's retry. They share a deployment, so that their timeouts overlap. */
@Tag("slow")
@Timeout(240)
class ClientSetUpsTest {
    static final Path PAGE = Repository.ROOT.resolve("docs/guides/tests/client-configuration.md");

    private static final String SLOT = "{cart}";

    /** More than the eight connections of a Jedis pool, because a waiting thread gets another exception. */
    private static final int THREADS_PER_CLIENT = 10;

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
        ISOLATION
    }

    private final Map<ClientSetUp, Client> clients = new EnumMap<>(ClientSetUp.class);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private RedisDeployment deployment;
    private ClusterNode master;

    static Stream<Arguments> failovers() {
        return Stream.of(Topology.values())
                .flatMap(topology -> Stream.of(Failure.values()).map(failure -> Arguments.of(topology, failure)));
    }

    @ParameterizedTest
    @MethodSource("failovers")
    void shouldWriteToTheNewMaster(Topology topology, Failure failure) throws Exception {
        start(topology);
        for (Client client : clients.values()) {
            client.increment(SLOT, () -> {});
        }
        deployment.await().replicated();

        switch (failure) {
            case CRASH -> master.crash();
            case POWER_LOSS -> master.crash(CrashMode.POWER_LOSS);
            case PAUSE -> master.pause();
            case ISOLATION -> deployment.network().isolate(master);
        }
        Map<String, Future<Long>> writes = startWrites();
        var await = deployment.await().fastForward();
        ClusterNode promoted = topology == Topology.CLUSTER
                ? await.masterOf(SLOT).isNot(master)
                : await.masterNamed(ClientSetUp.MASTER_NAME).isNot(master);

        writes.forEach((key, write) -> {
            assertThat(write).as(key).succeedsWithin(RECOVERY_TIMEOUT);
            assertThat(promoted.execute("GET", key)).as(key).isNotNull();
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldFailAtOnceWhenTheErrorIsPermanent(Topology topology) throws IOException {
        start(topology);
        master.execute("RPUSH", SLOT, "book");

        clients.keySet().forEach(setUp -> assertFailsAtOnce(setUp, "WRONGTYPE"));
    }

    /** Spring connects at the first call, and Lettuce wraps the reply in a connection error. */
    @ParameterizedTest
    @EnumSource
    void shouldFailAtOnceWhenTheLoginFails(Topology topology) throws IOException {
        start(topology);
        deployment.nodes().forEach(node -> node.execute("CONFIG", "SET", "requirepass", "secret"));

        assertFailsAtOnce(ClientSetUp.SPRING_WITH_LETTUCE, "NOAUTH");
    }

    /** A connection that opens at the moment of the promotion can fail on every node. */
    @Test
    void shouldRetryWhenLettuceCanConnectToNoNode() throws Exception {
        start(Topology.SENTINEL);
        deployment.nodes().forEach(ClusterNode::crash);

        assertThat(clients.get(ClientSetUp.SPRING_WITH_LETTUCE).increment(SLOT, deployment::healAll))
                .isPositive();
    }

    /** A fast-forwarded failover is too short for these replies. */
    @ParameterizedTest
    @EnumSource
    void shouldRetryTheErrorRepliesOfAFailover(Topology topology) throws IOException {
        start(topology);
        Map<String, Future<Long>> writes = new LinkedHashMap<>();
        for (RedisError error : List.of(
                RedisError.CLUSTERDOWN,
                RedisError.LOADING,
                RedisError.MASTERDOWN,
                RedisError.NOREPLICAS,
                RedisError.READONLY)) {
            clients.forEach((setUp, client) -> {
                String key = SLOT + setUp + ":" + error.name();
                deployment.when(RequestPattern.writes().key(key).nth(1)).answerError(error);
                writes.put(key, threads.submit(() -> client.increment(key, () -> {})));
            });
        }

        writes.forEach((key, write) -> assertThat(write).as(key).succeedsWithin(RECOVERY_TIMEOUT));
    }

    private void assertFailsAtOnce(ClientSetUp setUp, String error) {
        AtomicInteger attempts = new AtomicInteger();
        assertThatThrownBy(() -> clients.get(setUp).increment(SLOT, attempts::incrementAndGet))
                .hasStackTraceContaining(error);
        assertThat(attempts).as("attempts of %s", setUp).hasValue(1);
    }

    private void start(Topology topology) throws IOException {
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
        for (ClientSetUp setUp : ClientSetUp.values()) {
            clients.put(setUp, setUp.connect(deployment));
        }
    }

    /** Returns the writes by key once an attempt of each client has ended, so that the retry gets its exception. */
    private Map<String, Future<Long>> startWrites() throws InterruptedException {
        Map<String, Future<Long>> writes = new LinkedHashMap<>();
        List<CountDownLatch> firstAttempts = new ArrayList<>();
        clients.forEach((setUp, client) -> {
            CountDownLatch attempt = new CountDownLatch(1);
            firstAttempts.add(attempt);
            for (int i = 0; i < THREADS_PER_CLIENT; i++) {
                String key = SLOT + setUp + ":" + i;
                writes.put(key, threads.submit(() -> client.increment(key, attempt::countDown)));
            }
        });
        for (CountDownLatch attempt : firstAttempts) {
            assertThat(attempt.await(RECOVERY_TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .as("a call to the failed master ends")
                    .isTrue();
        }
        return writes;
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
