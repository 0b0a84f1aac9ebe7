package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** An index that the application creates at startup survives each cleanup. */
class IndexesBetweenTestsTest {
    /** Has no annotation, so that the component scans of other tests skip it. */
    static class Application {
        @Bean
        String index(EmbeddedRedis redis) {
            return String.valueOf(redis.node(0).execute("FT.CREATE", "products", "SCHEMA", "name", "TEXT"));
        }
    }

    @SpringJUnitConfig(Application.class)
    abstract static class Cases {
        @RepeatedTest(2)
        void shouldStartWithAnEmptyIndex(@Autowired EmbeddedRedis redis) {
            assertThat(redis.node(0).execute("FT.SEARCH", "products", "boot")).isEqualTo(List.of(0L));

            redis.node(0).execute("HSET", "k", "name", "boot");

            assertThat(redis.node(0).execute("FT.SEARCH", "products", "boot", "NOCONTENT"))
                    .isEqualTo(List.of(1L, "k"));
        }
    }

    @Nested
    @EmbeddedRedisStandalone(modules = RedisModule.SEARCH, betweenTests = BetweenTests.EMPTY)
    class Empty extends Cases {}

    @Nested
    @EmbeddedRedisStandalone(modules = RedisModule.SEARCH, betweenTests = BetweenTests.RESET)
    class Reset extends Cases {}
}
