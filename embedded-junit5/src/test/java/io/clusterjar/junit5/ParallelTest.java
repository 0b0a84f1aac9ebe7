package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLocksProvider.Lock;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Deployments under JUnit's parallel execution. */
class ParallelTest {
    private static final Set<RedisDeployment> SEEN = ConcurrentHashMap.newKeySet();
    private static final AtomicInteger RUNNING = new AtomicInteger();
    private static final AtomicInteger MAX_RUNNING = new AtomicInteger();
    private static CountDownLatch rendezvous = new CountDownLatch(0);

    @BeforeEach
    void clearCounters() {
        SEEN.clear();
        RUNNING.set(0);
        MAX_RUNNING.set(0);
    }

    private static void run(int tests, int parties, Class<?>... cases) {
        rendezvous = new CountDownLatch(parties);
        var builder = EngineTestKit.engine("junit-jupiter")
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
                .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
                .configurationParameter("junit.jupiter.execution.parallel.config.fixed.parallelism", "4");
        for (Class<?> type : cases) {
            builder.selectors(selectClass(type));
        }
        builder.execute()
                .testEvents()
                .assertStatistics(statistics -> statistics.started(tests).succeeded(tests));
    }

    private static void use(EmbeddedRedis redis) throws InterruptedException {
        SEEN.add(redis);
        MAX_RUNNING.accumulateAndGet(RUNNING.incrementAndGet(), Math::max);
        assertThat(redis.initialMaster().execute("INCR", "a")).isEqualTo(1L);
        rendezvous.countDown();
        rendezvous.await(60, TimeUnit.SECONDS);
        assertThat(redis.initialMaster().execute("INCR", "a")).isEqualTo(2L);
        RUNNING.decrementAndGet();
    }

    @RedisStandalone
    static class SharedCase {
        @Test
        void a(EmbeddedRedis redis) throws InterruptedException {
            use(redis);
        }

        @Test
        void b(EmbeddedRedis redis) throws InterruptedException {
            use(redis);
        }

        @RepeatedTest(3)
        void c(EmbeddedRedis redis) throws InterruptedException {
            use(redis);
        }
    }

    @RedisStandalone
    static class OtherSharedCase extends SharedCase {}

    @RedisStandalone(lifecycle = DeploymentLifecycle.PER_METHOD)
    static class PerMethodCase extends SharedCase {}

    @Test
    void shouldRunTestsSequentiallyWhenTheyShareADeployment() {
        run(5, 1, SharedCase.class);
        assertThat(MAX_RUNNING).hasValue(1);
        assertThat(SEEN).hasSize(1);
    }

    @Test
    void shouldRunClassesConcurrently() {
        run(10, 2, SharedCase.class, OtherSharedCase.class);
        assertThat(MAX_RUNNING).hasValue(2);
        assertThat(SEEN).hasSize(2);
    }

    @RedisCluster(ports = 7000)
    static class FromPort7000 {}

    @RedisStandalone(ports = 7002)
    static class AtPort7002 {}

    @RedisSentinel(ports = 7003, sentinelPort = 7001)
    static class SentinelsFromPort7001 {}

    private static Set<String> ports(Class<?> type) {
        return new DeploymentLocks()
                .provideForClass(type).stream()
                        .map(Lock::getKey)
                        .filter(key -> key.contains("port"))
                        .collect(Collectors.toSet());
    }

    @Test
    void shouldNotRunClassesConcurrentlyWhenTheyUseTheSamePort() {
        assertThat(ports(FromPort7000.class)).hasSize(3).containsAll(ports(AtPort7002.class));
        assertThat(ports(SentinelsFromPort7001.class)).hasSize(4).containsAll(ports(AtPort7002.class));
    }

    @Test
    void shouldRunTestsConcurrentlyWhenEachHasItsOwnDeployment() {
        run(5, 2, PerMethodCase.class);
        assertThat(MAX_RUNNING.get()).isGreaterThan(1);
        assertThat(SEEN).hasSize(5);
    }
}
