package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a reopened Sentinel deployment keeps the master that the sentinels last selected. */
class SentinelOpenedAgainTest {
    @TempDir
    private Path directory;

    private EmbeddedSentinel start(int port) {
        return EmbeddedSentinel.builder()
                .replicas(1)
                .downAfter(Duration.ofSeconds(5))
                .config("appendonly", "yes")
                .port(port)
                .directory(directory)
                .startStepped(1);
    }

    @Test
    void shouldKeepWhatWasWrittenWhenTheOldMasterWasBackAndNotDemotedYet() {
        try (EmbeddedSentinel redis = start(7000)) {
            ClusterNode old = redis.masterNamed("mymaster");
            Fault crash = old.crash();
            redis.await().fastForward().masterOf("mymaster").isNot(old);
            redis.masterNamed("mymaster").execute("SET", "k", "v");
            crash.close();
            assertThat(redis.masters()).hasSize(2);
        }
        for (int port = 8000; port <= 9000; port += 1000) { // The second run reopens without any change.
            try (EmbeddedSentinel redis = start(port)) {
                assertThat(redis.masters()).containsExactly(redis.node("node-2"));
                assertThat(redis.masterNamed("mymaster")).isEqualTo(redis.node("node-2"));
                assertThat(redis.node("node-1").execute("GET", "k")).isEqualTo("v");
            }
        }
    }

    @Test
    void shouldBeginWithTheFirstMasterAgainWhenNobodyTookItsPlace() {
        try (EmbeddedSentinel redis = start(7000)) {
            redis.masterNamed("mymaster").execute("SET", "k", "v");
            redis.await().replicated();
            redis.masterNamed("mymaster").crash();
        }
        try (EmbeddedSentinel redis = start(8000)) {
            assertThat(redis.masterNamed("mymaster").name()).isEqualTo("node-1");
            assertThat(redis.node("node-2").execute("GET", "k")).isEqualTo("v");
        }
    }

    @Test
    void shouldWatchOnWhomASentinelWasToldToWatchAsWell() {
        try (EmbeddedSentinel redis = start(7000)) {
            redis.sentinel(0).execute("SENTINEL", "MONITOR", "real", "10.0.0.1", "6379", "2");
        }
        try (EmbeddedSentinel redis = start(8000)) {
            assertThat(redis.sentinel(0).execute("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "real"))
                    .isEqualTo(List.of("10.0.0.1", "6379"));
        }
    }

    @Test
    void shouldKnowAnotherPasswordAndOtherNamesOfCommands() {
        start(7000).close();
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .replicas(1)
                .downAfter(Duration.ofSeconds(7))
                .password("secret")
                .config("rename-command", "CONFIG guess-me")
                .directory(directory)
                .startStepped(1)) {
            assertThat(String.valueOf(redis.sentinel(0).execute("SENTINEL", "MASTER", "mymaster")))
                    .contains("down-after-milliseconds, 7000,");
            ClusterNode old = redis.masterNamed("mymaster");
            old.crash();
            redis.await().fastForward().masterOf("mymaster").isNot(old);
        }
    }
}
