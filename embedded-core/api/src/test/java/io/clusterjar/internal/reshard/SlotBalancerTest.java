package io.clusterjar.internal.reshard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.internal.reshard.SlotBalancer.Move;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlotBalancerTest {
    private static final List<SlotSet> THREE = List.of(slots(0, 5460), slots(5461, 10_922), slots(10_923, 16_383));

    private static SlotSet slots(int first, int last) {
        return SlotSet.of(new SlotSpan(first, last));
    }

    private static List<Integer> countsAfter(List<SlotSet> owned, List<Move> moves) {
        List<SlotSet> after = owned.stream().map(SlotSet::new).toList();
        for (Move move : moves) {
            assertThat(after.get(move.from()).clear(move.slot())).isTrue();
            assertThat(after.get(move.to()).set(move.slot())).isTrue();
        }
        return after.stream().map(SlotSet::count).toList();
    }

    @Test
    void shouldTakeTheLowestSlotsInProportionToWhatEachHas() {
        assertThat(SlotBalancer.select(List.of(slots(0, 99), slots(200, 499)), 8))
                .containsExactly(200, 201, 202, 203, 204, 205, 0, 1);
    }

    @Test
    void shouldTakeExactlyAsManyAsAreWantedWhenSharesAreRoundedDown() {
        for (int count : new int[] {1, 2, 3, 100, 1000, 16_384}) {
            assertThat(SlotBalancer.select(THREE, count))
                    .doesNotHaveDuplicates()
                    .hasSize(count);
        }
        assertThatThrownBy(() -> SlotBalancer.select(List.of(slots(0, 9)), 11))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("slots=11")
                .hasMessageContaining("10");
    }

    @Test
    void shouldMoveNothingWhenAllHaveTheirShare() {
        assertThat(SlotBalancer.balance(THREE, new double[] {1, 1, 1})).isEmpty();
    }

    @Test
    void shouldGiveANewOwnerItsShareFromAllOthers() {
        List<SlotSet> four = new ArrayList<>(THREE);
        four.add(new SlotSet());
        List<Move> moves = SlotBalancer.balance(four, new double[] {1, 1, 1, 1});
        assertThat(moves).hasSize(4096).allMatch(move -> move.to() == 3);
        assertThat(countsAfter(four, moves)).containsExactly(4096, 4096, 4096, 4096);
    }

    @Test
    void shouldFollowWeightsIncludingZero() {
        assertThat(countsAfter(THREE, SlotBalancer.balance(THREE, new double[] {2, 1, 1})))
                .containsExactly(8192, 4096, 4096);
        assertThat(countsAfter(THREE, SlotBalancer.balance(THREE, new double[] {0, 1, 1})))
                .containsExactly(0, 8192, 8192);
    }

    @Test
    void shouldFavourTheSmallestOwnerWhenOneLeaves() {
        List<SlotSet> owned = List.of(slots(0, 99), slots(100, 109), slots(110, 139));
        assertThat(countsAfter(owned, SlotBalancer.drain(owned, 0))).containsExactly(0, 70, 70);
        assertThat(countsAfter(owned, SlotBalancer.drain(owned, 2))).containsExactly(100, 40, 0);
    }
}
