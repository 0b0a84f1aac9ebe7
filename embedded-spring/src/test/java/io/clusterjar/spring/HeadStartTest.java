package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.integration.DeclaredDeployment;
import io.clusterjar.integration.DeclaredNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The first deployment of a JVM starts concurrently with its context. */
class HeadStartTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private static DeclaredDeployment standalone(DeclaredNodes nodes) {
        return new DeclaredDeployment.Standalone(0, nodes, List.of());
    }

    private static DeclaredNodes with(String name, String value) {
        return new DeclaredNodes(0, Map.of(name, value), "", List.of(), false, false, null);
    }

    @Test
    void shouldGiveWhatItHasBegunOnceAndToWhomeverWantsTheSame() {
        HeadStart first = new HeadStart(LONG);
        first.give(standalone(DeclaredNodes.PLAIN));
        first.give(standalone(with("maxmemory", "1gb")));

        assertThat(first.take(standalone(with("maxmemory", "1gb")))).isNull();
        try (RedisDeployment taken = first.take(standalone(DeclaredNodes.PLAIN))) {
            assertThat(taken).isNotNull();
            assertThat(taken.node(0).execute("PING")).isEqualTo("PONG");
        }
        assertThat(first.take(standalone(DeclaredNodes.PLAIN))).isNull();
    }

    @Test
    void shouldLeaveItToTheStartInEarnestToSayWhatIsWrong() {
        HeadStart first = new HeadStart(LONG);
        DeclaredDeployment wrong = standalone(with("maxmemory-policy", "none-of-them"));
        first.give(wrong);

        assertThat(first.take(wrong)).isNull();
    }

    @Test
    void shouldCloseWhatNobodyWants() throws InterruptedException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        HeadStart first = new HeadStart(Duration.ofMillis(1));
        first.give(standalone(DeclaredNodes.PLAIN));

        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().equals("clusterjar-head-start")) {
                thread.join();
            }
        }

        assertThat(first.take(standalone(DeclaredNodes.PLAIN))).isNull();
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().startsWith("clusterjar"))
                .isSubsetOf(before);
    }

    @Test
    void shouldBeginWithNothingThatCouldBeInTheWayOfOthers() {
        HeadStart first = new HeadStart(LONG);
        DeclaredDeployment atFixedPort =
                standalone(new DeclaredNodes(0, Map.of(), "", List.of(6379), false, false, null));
        first.give(atFixedPort);
        assertThat(first.take(atFixedPort)).isNull();

        DeclaredDeployment onServersOfOthers =
                standalone(new DeclaredNodes(0, Map.of(), "", List.of(), false, false, NodeEngine.EXTERNAL));
        assertThat(onServersOfOthers.isIndependent()).isFalse();
    }
}
