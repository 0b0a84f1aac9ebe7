package io.clusterjar.search.query;

import io.clusterjar.engine.command.StepBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Measures how far apart the words of hits are. Hits without positions, such as tags and ranges, are near everything. */
final class Proximity {

    /** In Redis' scores, a list of several tags counts as a word at this position, and a single tag as none. */
    private static final int TAG_LIST_POSITION = -1;

    private Proximity() {}

    /** Returns true if one word of each hit can be chosen with at most {@code slop} other words between them. */
    static boolean isWithin(List<Hit> hits, int slop, boolean isInOrder, StepBudget budget) {
        List<int[]> lists = positionLists(hits, budget);
        if (lists.size() < 2) {
            return true;
        }
        return isInOrder ? isWithinInOrder(lists, slop, budget) : isWithinAnyOrder(lists, slop, budget);
    }

    /** Returns the divisor of TFIDF and BM25: the Euclidean norm of the least distances between adjacent operands. */
    static int penalty(Hit hit, StepBudget budget) {
        if (!(hit instanceof Hit.Group group) || group.children().size() < 2) {
            return 1;
        }
        List<int[]> lists = new ArrayList<>();
        for (Hit child : group.children()) {
            int[] positions = positions(child, budget);
            budget.spend(1L + positions.length);
            if (positions.length > 0) {
                lists.add(positions);
            } else if (isTagList(child)) {
                lists.add(new int[] {TAG_LIST_POSITION});
            }
        }
        double squares = 0;
        for (int i = 1; i < lists.size(); i++) {
            double distance = leastDistance(lists.get(i - 1), lists.get(i));
            squares += distance * distance;
        }
        return squares == 0 ? group.children().size() - 1 : (int) Math.sqrt(squares);
    }

    private static boolean isTagList(Hit hit) {
        return hit instanceof Hit.Group group && group.children().getFirst() instanceof Hit.Term term && term.isTag();
    }

    private static int leastDistance(int[] first, int[] second) {
        int least = Integer.MAX_VALUE;
        int i = 0;
        int j = 0;
        while (i < first.length && j < second.length && least > 1) {
            least = Math.min(least, Math.abs(first[i] - second[j]));
            if (second[j] > first[i]) {
                i++;
            } else {
                j++;
            }
        }
        return least;
    }

    private static boolean isWithinInOrder(List<int[]> lists, int slop, StepBudget budget) {
        int[] cursors = new int[lists.size()];
        for (int start : lists.get(0)) {
            budget.spend(lists.size());
            int previous = start;
            for (int i = 1; i < lists.size(); i++) {
                int[] positions = lists.get(i);
                while (cursors[i] < positions.length && positions[cursors[i]] <= previous) {
                    cursors[i]++;
                }
                if (cursors[i] == positions.length) {
                    return false;
                }
                previous = positions[cursors[i]];
            }
            if (previous - start - (lists.size() - 1) <= slop) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWithinAnyOrder(List<int[]> lists, int slop, StepBudget budget) {
        int[] cursors = new int[lists.size()];
        while (true) {
            budget.spend(lists.size());
            int earliest = 0;
            int min = Integer.MAX_VALUE;
            int max = 0;
            for (int i = 0; i < lists.size(); i++) {
                int position = lists.get(i)[cursors[i]];
                max = Math.max(max, position);
                if (position < min) {
                    min = position;
                    earliest = i;
                }
            }
            if (max - min - (lists.size() - 1) <= slop) {
                return true;
            }
            if (++cursors[earliest] == lists.get(earliest).length) {
                return false;
            }
        }
    }

    private static List<int[]> positionLists(List<Hit> hits, StepBudget budget) {
        List<int[]> lists = new ArrayList<>(hits.size());
        for (Hit hit : hits) {
            int[] positions = positions(hit, budget);
            budget.spend(1L + positions.length);
            if (positions.length > 0) {
                lists.add(positions);
            }
        }
        return lists;
    }

    private static int[] positions(Hit hit, StepBudget budget) {
        if (hit instanceof Hit.Term term) {
            return term.positions();
        }
        List<int[]> lists = hit instanceof Hit.Group group ? positionLists(group.children(), budget) : List.of();
        return lists.size() == 1
                ? lists.getFirst()
                : lists.stream().flatMapToInt(Arrays::stream).sorted().toArray();
    }
}
