package io.clusterjar.engine.cluster.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterStateTest {
    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void shouldMatchSingleMovesWhenTransferringAllSlots(boolean targetHasSlots, boolean hasReplicas) {
        assertThat(outcome(true, targetHasSlots, hasReplicas)).isEqualTo(outcome(false, targetHasSlots, hasReplicas));
    }

    private static List<String> outcome(boolean atOnce, boolean targetHasSlots, boolean hasReplicas) {
        List<String> seen = new ArrayList<>();
        ClusterState state =
                new ClusterState(id('a'), id('a'), 0, (slot, owner) -> seen.add(slot + " left " + owner.id()));
        KnownNode from = state.create(id('b'), id('b'), NodeFlag.MASTER, 0);
        KnownNode to = state.create(id('c'), id('c'), NodeFlag.MASTER, 0);
        if (hasReplicas) {
            state.makeReplica(from);
        }
        state.assignSlots(60, 130, from);
        state.assignSlot(Slots.COUNT - 1, from);
        state.setClaimed(61, false);
        if (targetHasSlots) {
            state.assignSlots(131, 140, to);
        }

        if (atOnce) {
            state.transferSlots(from, to);
        } else {
            from.slots().forEach(slot -> {
                state.unassignSlot(slot);
                state.assignSlot(slot, to);
            });
        }

        for (int slot = 0; slot < Slots.COUNT; slot++) {
            KnownNode owner = state.owner(slot);
            if (owner != null) {
                seen.add(slot + " of " + owner.id() + ", unclaimed " + state.isUnclaimed(slot));
            }
        }
        seen.add(from.slots() + "/" + to.slots() + "/" + to.flags() + "/" + state.generation());
        return seen;
    }

    private static String id(char digit) {
        return String.valueOf(digit).repeat(40);
    }
}
