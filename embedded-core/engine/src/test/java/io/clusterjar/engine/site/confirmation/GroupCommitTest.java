package io.clusterjar.engine.site.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
    private static final long MILLISECOND_NS = 1_000_000;

    private final List<Long> timersMs = new ArrayList<>();
    private long nowNs;
    private final GroupCommit group = new GroupCommit(() -> nowNs, (delayMs, task) -> {
        timersMs.add(delayMs);
        return () -> {};
    });

    @Test
    void shouldWaitUntilTheClientsOfThePreviousRoundHaveReturned() {
        group.onRoundCompleted(3);

        assertThat(group.delays(1, 100)).isTrue();
        assertThat(group.delays(2, 200)).isTrue();
        assertThat(group.delays(3, 300)).isFalse();
        assertThat(timersMs).containsExactly(1L);
    }

    @Test
    void shouldNotWaitForASingleClientOrWithMuchData() {
        group.onRoundCompleted(1);
        assertThat(group.delays(1, 100)).isFalse();

        group.onRoundCompleted(3);
        assertThat(group.delays(1, 48 * 1024)).isFalse();
    }

    @Test
    void shouldWaitLessOftenWhenTheClientsDoNotReturnInTime() {
        List<Integer> delayedRounds = new ArrayList<>();
        for (int round = 0; round < 1000; round++) {
            group.onRoundCompleted(2);
            if (group.delays(1, 100)) {
                delayedRounds.add(round);
                nowNs += MILLISECOND_NS;
                assertThat(group.delays(1, 100)).isFalse();
            }
        }

        assertThat(delayedRounds).containsExactly(0, 1, 4, 11, 26, 57, 120, 247, 502, 758);
    }
}
