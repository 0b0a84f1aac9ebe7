package io.clusterjar.internal.reshard;

import io.clusterjar.engine.slot.SlotSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Computes which slots to move between masters. Masters are identified by list index. */
public final class SlotBalancer {
    /** A slot with the indexes of its old and new owner. */
    public record Move(int slot, int from, int to) {}

    private SlotBalancer() {}

    /** Selects the lowest slots of each owner, in proportion to its share, as {@code redis-cli} does. */
    public static List<Integer> select(List<SlotSet> owned, int count) {
        int total = owned.stream().mapToInt(SlotSet::count).sum();
        if (count > total) {
            throw new IllegalArgumentException(
                    "slots=" + count + " exceeds the " + total + " slots that the sources own");
        }
        List<SlotSet> sources = owned.stream()
                .sorted(Comparator.comparingInt(SlotSet::count).reversed())
                .toList();
        List<Integer> selected = new ArrayList<>(count);
        for (int i = 0; i < sources.size(); i++) {
            double share = (double) count * sources.get(i).count() / total;
            int quota = (int) (i == 0 ? Math.ceil(share) : Math.floor(share));
            selectLowest(sources.get(i), Math.min(quota, count - selected.size()), selected);
        }
        for (int i = 0; selected.size() < count; i++) { // the remainder after rounding
            SlotSet source = sources.get(i % sources.size());
            int next = source.next(0);
            while (next >= 0 && selected.contains(next)) {
                next = source.next(next + 1);
            }
            if (next >= 0) {
                selected.add(next);
            }
        }
        return selected;
    }

    private static void selectLowest(SlotSet source, int count, List<Integer> selected) {
        int slot = source.next(0);
        for (int i = 0; i < count && slot >= 0; i++) {
            selected.add(slot);
            slot = source.next(slot + 1);
        }
    }

    /**
     * Returns the fewest moves that give every owner its share.
     *
     * @param weights a non-negative weight per owner; at least one must be positive
     */
    public static List<Move> balance(List<SlotSet> owned, double[] weights) {
        int[] surplus = surplus(owned, weights);
        List<Move> moves = new ArrayList<>();
        int to = 0;
        for (int from = 0; from < surplus.length; from++) {
            int slot = owned.get(from).next(0);
            for (int left = surplus[from]; left > 0; left--) {
                while (surplus[to] >= 0) {
                    to++;
                }
                moves.add(new Move(slot, from, to));
                surplus[to]++;
                slot = owned.get(from).next(slot + 1);
            }
        }
        return moves;
    }

    /** Distributes all slots of one owner, preferring the owners with the fewest slots. */
    public static List<Move> drain(List<SlotSet> owned, int from) {
        int[] received = new int[owned.size()];
        for (int left = owned.get(from).count(); left > 0; left--) {
            int smallest = from == 0 ? 1 : 0;
            for (int i = 0; i < received.length; i++) {
                if (i != from
                        && owned.get(i).count() + received[i]
                                < owned.get(smallest).count() + received[smallest]) {
                    smallest = i;
                }
            }
            received[smallest]++;
        }
        List<Move> moves = new ArrayList<>();
        int slot = owned.get(from).next(0);
        for (int to = 0; to < received.length; to++) {
            for (int left = received[to]; left > 0; left--) {
                moves.add(new Move(slot, from, to));
                slot = owned.get(from).next(slot + 1);
            }
        }
        return moves;
    }

    /** Returns each owner's excess slots; negative for owners that receive slots. */
    private static int[] surplus(List<SlotSet> owned, double[] weights) {
        int total = owned.stream().mapToInt(SlotSet::count).sum();
        double weight = Arrays.stream(weights).sum();
        int[] surplus = new int[weights.length];
        int remainder = total;
        for (int i = 0; i < weights.length; i++) {
            int share = (int) Math.floor(total * weights[i] / weight);
            surplus[i] = owned.get(i).count() - share;
            remainder -= share;
        }
        int[] bySurplus = IntStream.range(0, weights.length)
                .filter(i -> weights[i] > 0)
                .boxed()
                .sorted(Comparator.comparingInt((Integer i) -> -surplus[i]))
                .mapToInt(Integer::intValue)
                .toArray();
        for (int i = 0; remainder > 0; i++, remainder--) { // the largest owners keep the remainder
            surplus[bySurplus[i % bySurplus.length]]--;
        }
        return surplus;
    }
}
