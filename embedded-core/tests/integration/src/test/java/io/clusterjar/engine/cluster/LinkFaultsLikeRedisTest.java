package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the scenarios of {@code link-faults*.txt} on embedded nodes and on real servers. Machine load can decide an
 * election or delay an ACK on real servers, so a scenario passes there if one of {@value #ATTEMPTS} runs matches in
 * every step.
 */
@Tag("slow")
class LinkFaultsLikeRedisTest {
    private static final int ATTEMPTS = 4;

    static List<ServerVersion> embeddedVersions() {
        return Tier.select(List.of(ServerVersion.REDIS_7_2), List.of(ServerVersion.values()));
    }

    @ParameterizedTest
    @MethodSource("embeddedVersions")
    void shouldSettleAsExpectedWhenTheNodesAreEmbedded(ServerVersion version) throws IOException {
        List<String> differences = new ArrayList<>();
        for (LinkFaultScenario scenario : LinkFaultScenario.of(version)) {
            for (int seed = 1; seed <= Tier.select(1, 1, 3); seed++) {
                try (LinkFaultDeployment deployment = scenario.layout().embedded(version, seed)) {
                    scenario.findDifference(deployment).ifPresent(differences::add);
                }
            }
        }

        assertThat(differences).isEmpty();
    }

    static List<ServerVersion> realVersions() {
        return Tier.isLong() ? List.of(ServerVersion.values()) : List.of(ServerVersion.REDIS_7_2);
    }

    /** The executable is a setting of the JVM, so only the scenarios of one version run at the same time. */
    @ParameterizedTest
    @MethodSource("realVersions")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a loopback address for each node")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldSettleAsExpectedWhenTheServersAreReal(ServerVersion version, TestReporter reporter)
            throws IOException, InterruptedException, ExecutionException {
        String binary = RealRedis.require(RealServer.valueOf(version.name())).toString();
        List<Callable<List<String>>> runs = new ArrayList<>();
        LinkFaultScenario.of(version).forEach(scenario -> runs.add(() -> differingRuns(scenario, version)));
        ExecutorService executor = Executors.newFixedThreadPool(runs.size());
        String previous = System.setProperty(NodeEngine.BINARY_PROPERTY, binary);
        try {
            for (Future<List<String>> run : executor.invokeAll(runs)) {
                assertThat(run.get()).hasSizeLessThan(ATTEMPTS);
                run.get().forEach(difference -> reporter.publishEntry("repeated", difference));
            }
        } finally {
            executor.shutdown();
            if (previous == null) {
                System.clearProperty(NodeEngine.BINARY_PROPERTY);
            } else {
                System.setProperty(NodeEngine.BINARY_PROPERTY, previous);
            }
        }
    }

    /** Returns the descriptions of the real runs before the first that matches. */
    private static List<String> differingRuns(LinkFaultScenario scenario, ServerVersion version) {
        List<String> differences = new ArrayList<>();
        while (differences.size() < ATTEMPTS) {
            try (LinkFaultDeployment deployment = scenario.layout().real(version)) {
                Optional<String> difference = scenario.findDifference(deployment);
                if (difference.isEmpty()) {
                    break;
                }
                differences.add(difference.get());
            }
        }
        return differences;
    }
}
