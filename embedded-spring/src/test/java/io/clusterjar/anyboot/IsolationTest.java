package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.spring.BetweenTests;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No test fails because of the test before it: a seeded sample of the combinations of client, topology, scope, cleanup
 * and leftover fault.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class IsolationTest {
    private static final long SEED = Long.getLong("clusterjar.test.seed", 1);
    private static final int COMBINATIONS = Integer.getInteger("clusterjar.test.combinations", Tier.select(2, 4, 8));
    private static final int PAIRS = Integer.getInteger("clusterjar.test.pairs", 4);
    private static final Pattern SELECTED = Pattern.compile(System.getProperty("clusterjar.test.combination", ""));

    enum Topology {
        STANDALONE,
        MANAGED,
        SENTINEL,
        CLUSTER
    }

    /** A way to run consecutive tests that share a client. */
    interface Combination {
        void run(TestSequence sequence, int tests) throws Exception;
    }

    static Stream<Combination> sample() {
        List<Combination> all = new ArrayList<>(SpringCombination.all());
        all.addAll(InjectedCombination.all());
        Collections.shuffle(all, new Random(SEED));
        return all.stream().filter(it -> SELECTED.matcher(it.toString()).find()).limit(COMBINATIONS);
    }

    @ParameterizedTest
    @MethodSource("sample")
    @Tag("slow")
    void shouldPassWhateverThePreviousTestLeft(Combination combination) throws Exception {
        try (TestSequence sequence =
                new TestSequence(SEED + combination.toString().hashCode())) {
            combination.run(sequence, PAIRS + 1);

            assertThat(sequence.failures())
                    .as("%s with seed %d", combination, SEED)
                    .isEmpty();
            assertThat(sequence.count()).isEqualTo(PAIRS + 1);
        }
    }

    @Test
    @Tag("long")
    void shouldPassWithALettucePool() throws Exception {
        shouldPassWhateverThePreviousTestLeft(new SpringCombination(
                SpringCombination.Library.LETTUCE_POOL, Topology.CLUSTER, BetweenTests.RESET, false, true));
    }
}
