package io.clusterjar.api.await;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The master of a key or slot in a deployment that does not distribute keys. */
class AmbiguousMasterTest {
    private static final String NAME = "independent";

    private final Logger logger = Logger.getLogger("io.clusterjar.internal.deployment.DeploymentTopology");
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @BeforeEach
    void captureWarnings() {
        logger.setFilter(entry -> !(entry.getMessage().startsWith(NAME) && warnings.add(entry.getMessage())));
    }

    @AfterEach
    void restoreLogger() {
        logger.setFilter(null);
    }

    static List<Function<EmbeddedRedis, ClusterNode>> lookups() {
        return List.of(
                redis -> redis.findMasterOf("key").orElseThrow(),
                redis -> redis.await().masterOf("key").isKnown(),
                redis -> redis.await().masterOfSlot(1).isKnown());
    }

    @ParameterizedTest
    @MethodSource("lookups")
    void shouldUseFirstRunningMasterAndWarnOnceWhenThereAreSeveral(Function<EmbeddedRedis, ClusterNode> lookup) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().name(NAME).masters(3).startStepped(1)) {
            redis.await().converged();
            assertThat(warnings).isEmpty();

            assertThat(lookup.apply(redis)).isSameAs(redis.node(0));
            redis.node(0).crash();
            assertThat(lookup.apply(redis)).isSameAs(redis.node(1));

            assertThat(warnings).singleElement().asString().contains("3 independent masters", "node(index)");
        }
    }

    @ParameterizedTest
    @MethodSource("lookups")
    void shouldNotWarnWhenThereIsOneMaster(Function<EmbeddedRedis, ClusterNode> lookup) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().name(NAME).startStepped(1)) {
            assertThat(lookup.apply(redis)).isSameAs(redis.node(0));
            assertThat(warnings).isEmpty();
        }
    }

    @Test
    void shouldUseFirstNameAndWarnWhenSentinelsMonitorSeveralMasters() {
        try (EmbeddedSentinel redis =
                EmbeddedSentinel.builder().name(NAME).masters("a", "b").startStepped(1)) {
            assertThat(redis.await().masterOf("b").isKnown()).isSameAs(redis.node(1));
            assertThat(warnings).isEmpty();

            assertThat(redis.await().masterOfSlot(1).isKnown()).isSameAs(redis.node(0));

            assertThat(warnings).singleElement().asString().contains("Use masterNamed(name)");
        }
    }
}
