package io.clusterjar.agent.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.clients.Deployments;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.testing.Repository;
import io.clusterjar.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares runs of unmodified clients with recorded trace hashes, which must hold on every JDK and machine.
 *
 * <p>The hashes change with the scheduler, the server, the applications and the versions of their libraries. After
 * such a change, run this class with {@code -Dclusterjar.test.write=true}. {@link SeedSweep} checks more seeds.
 */
class DeterminismTest {

    private static final Path RECORDED = Repository.ROOT.resolve("embedded-core/agent/src/test/resources/traces");
    private static final List<Long> SEEDS = List.of(1L, 2L);

    @ParameterizedTest
    @EnumSource(names = {"JEDIS", "LETTUCE"})
    void shouldRepeatTheRecordedTraces(Stack stack) throws Exception {
        assertRecordedTraces(stack);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(
            names = {"JEDIS", "LETTUCE"},
            mode = EnumSource.Mode.EXCLUDE)
    void shouldRepeatTheRecordedTracesWhenTheStackIsSlowToLoad(Stack stack) throws Exception {
        assertRecordedTraces(stack);
    }

    /**
     * The hashes are recorded in the opposite order, so each seed meets both cold and warm classes. A quick run takes
     * the classes as other tests have left them.
     */
    private static void assertRecordedTraces(Stack stack) throws Exception {
        Path file = RECORDED.resolve(stack.name().toLowerCase(Locale.ROOT) + ".txt");
        if (Boolean.getBoolean("clusterjar.test.write")) {
            Files.writeString(file, String.join("\n", lines(stack.simulation(), SEEDS, 1)) + "\n");
        }

        List<Long> seeds = Tier.select(List.of(2L), List.of(2L, 1L));
        List<String> recorded = Files.readAllLines(file);
        assertThat(recorded).hasSameSizeAs(SEEDS);
        Simulation simulation = Tier.isQuick() ? stack.inSharedLoaders(DeploymentType.CLUSTER) : stack.simulation();

        assertThat(lines(simulation, seeds, 1))
                .as("%s; see the Javadoc of DeterminismTest if the change is intended", file.getFileName())
                .containsExactlyInAnyOrderElementsOf(seeds.stream()
                        .map(seed -> recorded.get(SEEDS.indexOf(seed)))
                        .toList());
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("parallelStacks")
    void shouldGiveTheSameTracesInAnotherOrderAndInParallel(Stack stack) throws Exception {
        Simulation simulation = stack.simulation();

        List<String> sequential = lines(simulation, List.of(3L, 4L, 5L, 6L), 1);

        assertThat(lines(simulation, List.of(6L, 4L, 3L, 5L), 2)).containsExactlyInAnyOrderElementsOf(sequential);
        assertThat(sequential).extracting(line -> line.split(" ")[1]).doesNotHaveDuplicates();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("sentinelStacks")
    void shouldRepeatARunAgainstSentinels(Stack stack) {
        assertThat(Reruns.firstDifference(stack.inSharedLoaders(DeploymentType.SENTINEL), 1))
                .isEmpty();
    }

    static List<Stack> parallelStacks() {
        return Tier.isLong() ? List.of(Stack.values()) : List.of(Stack.LETTUCE);
    }

    static List<Stack> sentinelStacks() {
        return Tier.isLong() ? List.of(Stack.values()) : List.of(Stack.JEDIS);
    }

    private static List<String> lines(Simulation simulation, List<Long> seeds, int threads) throws Exception {
        List<SeedResult> results = SeedSweep.run(seeds, threads, seed -> () -> simulation.runSeed(seed));
        results.forEach(Deployments::assertPassed);
        return results.stream().map(SeedSweep::line).toList();
    }
}
