package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.FrameworkDefaults;
import io.clusterjar.frameworks.RedissonScripts;
import io.clusterjar.frameworks.Reflected;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.BatchOptions;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** When Redisson's record of loaded scripts is cleared, and when it is kept. */
class RedissonScriptsTest {
    /** Starts a deployment as JUnit 4, JUnit 5 and Spring do. */
    private static <D extends RedisDeployment> D start(Supplier<D> starter) {
        return FrameworkDefaults.start(property -> null, starter);
    }

    /** Returns a client that has run a batch. It stays open, because Redisson can clear the record on shutdown. */
    private static RedissonClient warmClient(RedisDeployment redis) {
        RedissonClient client = RedissonUses.connect(new Config(), redis);
        RedissonUses.runBatch(client, BatchOptions.defaults(), "k");
        return client;
    }

    /** Runs a batch, and shuts the client down. */
    private static void runBatch(RedissonClient client) {
        try {
            RedissonUses.runBatch(client, BatchOptions.defaults(), "k");
        } finally {
            client.shutdown(0, 5, TimeUnit.SECONDS);
        }
    }

    private static void runBatch(RedisDeployment redis) {
        runBatch(RedissonUses.connect(new Config(), redis));
    }

    private static void assertScriptIsMissing(RedissonClient client) {
        assertThatThrownBy(() -> runBatch(client)).hasMessageContaining("NOSCRIPT");
    }

    @Tag("slow")
    @Test
    void shouldLoadScriptsAgainWhenASentinelDeploymentIsReset() {
        try (var redis = start(EmbeddedSentinel.builder()::start)) {
            runBatch(redis);
            redis.reset();
            assertThat((String) redis.node(0).execute("INFO", "memory")).contains("number_of_cached_scripts:0");
            runBatch(redis);
        }
    }

    @Test
    void shouldLoadScriptsAgainWhenTheClientUsesAViewAndAHostName() {
        try (var redis = start(EmbeddedRedis.builder()::start)) {
            String address = "localhost:" + redis.clientView("shop").portOf(redis.node(0));
            runBatch(RedissonUses.connect(new Config(), address));
            redis.reset();
            runBatch(RedissonUses.connect(new Config(), address));
        }
    }

    @Test
    void shouldLoadScriptsAgainWhenANewDeploymentHasTheSamePort() {
        int port;
        try (var first = start(EmbeddedRedis.builder()::start)) {
            port = first.port();
            runBatch(first);
        }
        try (var second = start(EmbeddedRedis.builder().port(port)::start)) {
            runBatch(second);
        }
    }

    /** Takes the steps of a background batch whose reply to {@code SCRIPT LOAD} is processed after the reset. */
    @Test
    void shouldNotRecordAScriptWhenItsLoadBeganBeforeTheReset() {
        try (var redis = start(EmbeddedRedis.builder()::start)) {
            RedissonClient client = RedissonUses.connect(new Config(), redis);
            Reflected services =
                    new Reflected(client).field("connectionManager").call("getServiceManager");
            client.shutdown(0, 5, TimeUnit.SECONDS);
            var address = new InetSocketAddress(redis.node(0).host(), redis.port());
            assertThat(services.call("isCached", address, "return 1").isTrue()).isFalse();

            redis.reset();

            for (boolean recorded : List.of(false, true)) {
                services.call("cacheScripts", address, Set.of("return 1"));
                assertThat(services.call("isCached", address, "return 1").isTrue())
                        .isEqualTo(recorded);
            }
        }
    }

    @Test
    void shouldFailAfterScriptFlushWhenOnlyAnotherDeploymentIsReset() {
        try (var redis = start(EmbeddedRedis.builder()::start);
                var other = start(EmbeddedRedis.builder()::start)) {
            RedissonClient client = warmClient(redis);
            redis.node(0).execute("SCRIPT", "FLUSH");
            other.reset();
            assertScriptIsMissing(client);
        }
    }

    @Test
    void shouldFailAfterAResetWhenTheRecoveryIsOff() {
        Map<String, String> properties = Map.of("clusterjar.recover-clients", "false");
        try (var redis = FrameworkDefaults.start(properties::get, EmbeddedRedis.builder()::start)) {
            new RedissonScripts(redis).clear(); // An earlier test can have used the port.
            RedissonClient client = warmClient(redis);
            redis.reset();
            assertScriptIsMissing(client);
        }
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.EMPTY)
    @DirtiesContext
    static class Emptied {
        static RedissonClient client;

        @RepeatedTest(4)
        void test(RepetitionInfo run, @Autowired EmbeddedRedis redis) {
            if (run.getCurrentRepetition() == 1) {
                client = warmClient(redis);
            } else if (run.getCurrentRepetition() == 2) {
                redis.node(0).execute("SCRIPT", "FLUSH");
                assertScriptIsMissing(client);
            } else {
                runBatch(redis);
            }
            if (run.getCurrentRepetition() == 3) {
                redis.node(0).crash();
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldLoadScriptsAgainAfterEmptyOnlyWhenTheNodeHasLostThem() {
        assertThat(Cases.failures(Emptied.class)).isEmpty();
    }
}
