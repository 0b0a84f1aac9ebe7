package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.ClusterNode;
import io.clusterjar.Journal;
import io.clusterjar.Timeline;
import io.clusterjar.junit5.internal.SeedShrinker;
import io.clusterjar.simulation.Run;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.UnifiedJedis;

/** Shrinking the fault plan of a failed {@code @SimulatedCluster} test. */
class SeedShrinkerTest {
    private static final String FAULTS =
            "# A comment\n@100+500 pause node-2; @1000+2000 crash node-1; @1500+500 pause node-3";

    static class OneRelevantFaultCase {
        @SimulatedCluster(seeds = "1", faults = FAULTS, duration = "5s")
        void runs(Run run, @Node("node-1") ClusterNode node, Journal journal, UnifiedJedis jedis) {
            assertThat(journal.deployment()).isSameAs(run.cluster());
            assertThat(jedis).isNotNull();
            while (!run.isOver()) {
                assertThat(node.isRunning()).as("the first runs").isTrue();
                assertThat(run.duration())
                        .isGreaterThan(Duration.ofMillis(200)); // a very short run fails too, without any fault
                run.sleep(Duration.ofMillis(100));
            }
        }
    }

    static class OnceCase {
        private int times;

        @SimulatedCluster(seeds = "1", faults = FAULTS, duration = "5s")
        void fails() {
            assertThat(times++).isPositive();
        }
    }

    private static String failure(Class<?> type, boolean shrinks) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(type))
                .configurationParameter(Timeline.DIRECTORY_PROPERTY, Timeline.NOWHERE)
                .configurationParameter(SeedShrinker.PARAMETER, String.valueOf(shrinks))
                .execute()
                .testEvents()
                .failed()
                .stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .findFirst()
                .orElseThrow()
                .getMessage();
    }

    @Tag("slow")
    @Test
    void shouldKeepOnlyTheRelevantFaultWhenShrinkingIsEnabled() {
        String shrunk = failure(OneRelevantFaultCase.class, true)
                .lines()
                .takeWhile(line -> !line.startsWith("before shrinking"))
                .reduce("", (text, line) -> text + line + "\n");

        assertThat(shrunk)
                .contains("[the first runs]")
                .contains("from 3 faults to those below")
                .contains("The deployment was reduced from 3 masters with 1 replica each to 1 master without replicas.")
                .contains("reproduce with -Dclusterjar.replay set to\nclusterjar-replay: v=4 by=")
                .containsPattern("  fault @\\d+ms\\+\\d+ms crash node-1\n")
                .doesNotContain("pause");
    }

    @Test
    void shouldSuggestShrinkingWhenItIsDisabled() {
        assertThat(failure(OneRelevantFaultCase.class, false))
                .contains("to shrink the 3 faults, run with -Dclusterjar.shrink=true\n")
                .doesNotContain("shrunk");
    }

    @Test
    void shouldNotShrinkWhenTheFailureDoesNotRecur() {
        assertThat(failure(OnceCase.class, true))
                .contains("cannot shrink, because the failure does not recur when only the test method is rerun")
                .contains("fault @1s+2s crash node-1");
    }
}
