package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.RedisDeployment;
import io.clusterjar.anyboot.IsolationTest.Topology;
import io.clusterjar.anyboot.SpringCombination.Library;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.testing.Tier;
import java.lang.reflect.Method;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.test.context.TestContextManager;

/**
 * After a cleanup, a stream listener runs exactly if the application wants it to, and an ended one takes no entry. The
 * oracle is the same {@link ListenerScript} without faults, in a container that no cleanup knows.
 */
@Tag("slow")
class StreamListenerPropertyTest {
    private static final List<Library> LIBRARIES =
            List.of(Library.LETTUCE_POOL, Library.LETTUCE_REPLICA_READS, Library.JEDIS_POOL, Library.REDISSON);

    static LongStream seeds() {
        long first = Long.getLong("clusterjar.test.seed", 1);
        return LongStream.range(first, first + Integer.getInteger("clusterjar.test.seeds", Tier.select(2, 4, 8)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldCallTheHandlersThatPlainSpringCalls(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        var combination = new SpringCombination(
                LIBRARIES.get(random.nextInt(LIBRARIES.size())),
                Topology.values()[random.nextInt(Topology.values().length)],
                random.nextBoolean() ? BetweenTests.RESET : BetweenTests.EMPTY,
                false,
                false);
        long scriptSeed = random.nextLong();
        SpringCombination.current = context -> combination.configureClient(context, "60s");
        Object instance = combination.newInstance();
        Method test = SpringCombination.Case.class.getDeclaredMethod("test");
        TestContextManager manager = new TestContextManager(instance.getClass());
        ApplicationContext context = manager.getTestContext().getApplicationContext();
        RedisDeployment redis = context.getBean(RedisDeployment.class);
        RedisConnectionFactory factory = context.getBean(RedisConnectionFactory.class);
        try (CleanupWarnings warnings = new CleanupWarnings()) {
            List<String> expected;
            try (ListenerScript plain = new ListenerScript(scriptSeed, redis, factory)) {
                expected = plain.run(fault -> plain.timeOutPolls());
            }
            try (ListenerScript script = new ListenerScript(scriptSeed, redis, factory)) {
                context.getAutowireCapableBeanFactory().initializeBean(script.container, "orders");

                List<String> actual = script.run(fault -> {
                    fault.applyTo(redis, TestSequence.STREAM, true);
                    manager.beforeTestMethod(instance, test);
                    manager.afterTestMethod(instance, test, null);
                });

                assertThat(actual).as("%s with seed %d", combination, seed).isEqualTo(expected);
                assertThat(warnings.take()).isEmpty();
            }
        } finally {
            manager.getTestContext().markApplicationContextDirty(null);
        }
    }
}
