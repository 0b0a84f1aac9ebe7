package io.clusterjar.anyboot;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.clusterjar.RedisDeployment;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/**
 * Runs each ordinary use of a library twice with the same client, with a reset between and no fault. This finds state
 * that a library remembers about the server. A use belongs here if it passes with only {@code FLUSHALL} between the
 * runs, unless test-isolation.md names what it loses.
 */
@Tag("slow")
class SecondRunTest {
    @Import({Application.Redis.class, RedissonUses.class, CommandClientUses.class})
    static class Clients {
        @Bean(destroyMethod = "") // RedissonUses closes it.
        RedissonClient redisson(RedisDeployment redis) {
            return RedissonUses.connect(new Config(), redis);
        }
    }

    @SpringJUnitConfig(Clients.class)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    @DirtiesContext
    abstract static class Table {
        @Autowired
        RedissonUses redisson;

        @Autowired
        CommandClientUses others;

        Stream<Arguments> runs() {
            Map<String, Executable> uses = new LinkedHashMap<>(redisson.byName);
            uses.putAll(others.byName);
            return uses.entrySet().stream()
                    .flatMap(use ->
                            Stream.of(1, 2).map(run -> Arguments.of(use.getKey() + ", run " + run, use.getValue())));
        }

        @ParameterizedTest(name = "{0}")
        @MethodSource("runs")
        @Timeout(30)
        void shouldPassAfterAReset(String name, Executable use) {
            assertDoesNotThrow(use, name);
        }
    }

    @Nested
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    class Standalone extends Table {}

    @Nested
    @EmbeddedRedisCluster(replicas = 0, betweenTests = BetweenTests.RESET)
    class Cluster extends Table {}
}
