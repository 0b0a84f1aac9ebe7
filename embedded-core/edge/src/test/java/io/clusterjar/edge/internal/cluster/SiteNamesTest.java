package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.deployment.VirtualResolver;
import io.clusterjar.runtime.os.NameResolver.Answer;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The names of a site's machines and the fault {@code dns}, in virtual time. */
class SiteNamesTest {
    private static final Answer FOUND = new Answer(List.of("127.255.255.255"), false);
    private static final Answer MISSING = new Answer(List.of(), false);
    private static final Answer PENDING = new Answer(List.of(), true);

    private final EmbeddedCluster cluster = ClusterLauncher.siteBuilder(
                    new ClusterSettings(List.of(new Address("tills", 7000)), 3, 0, 0))
            .startStepped(1);
    private final VirtualResolver names = resolverOf("node-1");

    private VirtualResolver resolverOf(String node) {
        return new VirtualResolver(Handles.deployment(cluster), node);
    }

    private Fault inject(String text) {
        return cluster.inject(FaultSpec.parse(text));
    }

    private void advance(long durationMs) {
        cluster.clock().advance(Duration.ofMillis(durationMs));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldKnowOnlyTheNodesAndLocalhost() {
        assertThat(names.resolve("NODE-2")).isEqualTo(FOUND);
        assertThat(names.resolve("localhost").addresses()).containsExactly("127.0.0.1");
        assertThat(names.resolve("node-9")).isEqualTo(MISSING);
    }

    @Test
    void shouldAnswerAfterTheDelayOrWhenHealed() {
        Fault slow = inject("dns node-1 delay=2s");

        assertThat(names.resolve("node-2")).isEqualTo(PENDING);
        advance(1999);
        assertThat(names.resolve("node-2")).isEqualTo(PENDING);
        advance(1);
        assertThat(names.resolve("node-2")).isEqualTo(FOUND);

        assertThat(names.resolve("node-3")).isEqualTo(PENDING);
        slow.close();
        assertThat(names.resolve("node-3")).isEqualTo(FOUND);
    }

    @Test
    void shouldFailOnlyTheSelectedLookUpsWhileTheStepLasts() {
        cluster.chaos(FaultPlan.parse("@0s+5s dns node-1 name=*-2 fail=true; @0s+2s dns node-1 name=*-2 fail=true"));
        advance(3000);

        assertThat(names.resolve("node-2")).isEqualTo(MISSING);
        assertThat(names.resolve("node-3")).isEqualTo(FOUND);
        assertThat(resolverOf("node-3").resolve("node-2")).isEqualTo(FOUND);

        advance(3000);
        assertThat(names.resolve("node-2")).isEqualTo(FOUND);
    }

    @Test
    void shouldKeepTheOldAddressOfAMovedNodeUntilItsNameResolvesAgain() {
        assertThat(names.resolve("node-2")).isEqualTo(FOUND);
        inject("dns all fail=true");
        inject("address node-2 host=127.0.0.2 permanent=true");
        advance(10_000);
        assertThat(names.resolve("node-2")).isEqualTo(FOUND);

        cluster.healAll();
        advance(1000);
        assertThat(names.resolve("node-2").addresses()).containsExactly("127.0.0.2");
    }
}
