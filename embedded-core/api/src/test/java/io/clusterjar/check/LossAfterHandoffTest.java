package io.clusterjar.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.internal.check.LossAnalysis;
import io.clusterjar.internal.check.LossWindows;
import io.clusterjar.internal.check.SlotHandoff;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Classifies a lost write that node a acknowledged after 100 s, and whose slot migrated atomically. */
class LossAfterHandoffTest {
    private static final long SECOND = 1_000_000_000;
    private static final long HANDOFF_OFFSET = 500;

    private static SlotHandoff handoff(long atS, String source, String target, String key) {
        SlotSet slots = new SlotSet();
        slots.set(EmbeddedCluster.slotOf(key), EmbeddedCluster.slotOf(key));
        return new SlotHandoff(atS * SECOND, source, slots, new Receipt(target, HANDOFF_OFFSET, "", List.of()));
    }

    private static boolean isExcused(Succession succession, SlotHandoff... handoffs) {
        Receipt receipt = new Receipt("a", 10, "", List.of());
        History history = History.of(List.of(
                new Operation("c", Kind.ADD, "k", "m", List.of(), 100 * SECOND, 100 * SECOND, Outcome.OK, receipt),
                Operation.ok("c", Kind.MEMBERS, "k", null, List.of(), 9000 * SECOND, 9001 * SECOND)));
        LossWindows windows = new LossWindows(LossContract.of(Duration.ofSeconds(2)));
        return new LossAnalysis(windows, List.of(succession), List.of(handoffs), (node, key) -> false)
                .report(history)
                .verdict()
                .isPass();
    }

    private static Succession restart(long atS, String node) {
        return Succession.emptyRestart(atS * SECOND, node);
    }

    @Test
    void shouldExcuseTheLossOnlyWhenTheCurrentOwnerRestarts() {
        SlotHandoff first = handoff(200, "a", "b", "k");

        assertThat(isExcused(restart(300, "b"), first)).isTrue();
        assertThat(isExcused(restart(150, "a"), first)).isTrue();
        assertThat(isExcused(restart(300, "c"), first, handoff(250, "b", "c", "k")))
                .isTrue();
        assertThat(isExcused(restart(300, "a"), first)).isFalse();
        assertThat(isExcused(restart(150, "b"), first)).isFalse();
        assertThat(isExcused(restart(300, "b"), first, handoff(250, "b", "c", "k")))
                .isFalse();
    }

    @Test
    void shouldNotExcuseTheLossWhenTheHandoffDidNotMoveTheWrite() {
        assertThat(isExcused(restart(300, "b"), handoff(200, "a", "b", "other")))
                .isFalse();
        assertThat(isExcused(restart(300, "b"), handoff(50, "a", "b", "k"))).isFalse();
    }

    @Test
    void shouldExcuseAPromotionOnlyWhenTheReplicaLackedARecentHandoff() {
        SlotHandoff handoff = handoff(200, "a", "b", "k");

        assertThat(isExcused(Succession.promotion(203 * SECOND, "b", "r", HANDOFF_OFFSET - 1), handoff))
                .isTrue();
        assertThat(isExcused(Succession.promotion(203 * SECOND, "b", "r", HANDOFF_OFFSET), handoff))
                .isFalse();
        assertThat(isExcused(Succession.promotion(900 * SECOND, "b", "r", HANDOFF_OFFSET - 1), handoff))
                .isFalse();
    }
}
