package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pop that one test has given up takes no element of the next. */
class AbandonedPopTest {
    @RedisStandalone
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Case {
        StatefulRedisConnection<String, String> connection;

        void injectFault(EmbeddedRedis redis) {}

        @RepeatedTest(2)
        void keepsItsJob(EmbeddedRedis redis) {
            redis.node(0).execute("LPUSH", "jobs", "job");
            assertThat(connection.sync().rpop("jobs")).isEqualTo("job");

            injectFault(redis);
            var pop = connection.async().brpop(600, "jobs");
            redis.await()
                    .untilAsserted(() -> assertThat((String) redis.node(0).execute("INFO", "clients"))
                            .contains("blocked_clients:1"));
            pop.cancel(true);
        }
    }

    static class InjectedClient extends Case {
        @BeforeAll
        void connect(StatefulRedisConnection<String, String> injected) {
            connection = injected;
        }
    }

    static class OwnClient extends Case {
        private final RedisClient client = RedisClient.create();

        @BeforeAll
        void connect(EmbeddedRedis redis) {
            connection = client.connect(RedisURI.create(redis.node(0).host(), redis.port()));
        }

        @Override
        void injectFault(EmbeddedRedis redis) {
            redis.node(0).execute("CLIENT", "PAUSE", "600000", "WRITE");
        }

        @AfterAll
        void close() {
            client.shutdown();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {InjectedClient.class, OwnClient.class})
    void shouldKeepTheElementWhenTheLastTestGaveUpAPop(Class<?> type) {
        assertThat(CaseRunner.failures(type)).isEmpty();
    }
}
