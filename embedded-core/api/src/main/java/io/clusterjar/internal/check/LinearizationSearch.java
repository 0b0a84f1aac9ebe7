package io.clusterjar.internal.check;

import io.clusterjar.check.Model;
import io.clusterjar.check.Operation;
import io.clusterjar.check.Outcome;
import io.clusterjar.check.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The backtracking search for one key. Calls and returns form a linked list in time order. Linearizing an operation
 * removes its call and return; reaching a remaining return undoes the last step. Each configuration (the linearized
 * operations and the resulting state) is tried once.
 */
public final class LinearizationSearch<S> {
    private static final int WORD_BITS = 64;

    private final Model<S> model;
    private final List<Operation> operations;
    private final long stepLimit;
    private final int head;
    private final int tail;
    private final int[] next;
    private final int[] previous;
    private final long[] linearized;
    private final Set<Configuration<S>> visited = new HashSet<>();
    private final ArrayDeque<Step<S>> steps = new ArrayDeque<>();
    private int remaining;
    private int linearizedCount;
    private int bestCount = -1;
    private @Nullable Operation blocked;
    private @Nullable S blockedState;
    private List<Operation> bestLast = List.of();

    private record Step<S>(int index, S before) {}

    /** The linearized operations: all before {@code first}, and those in the bit set {@code words} from there on. */
    private record Configuration<S>(int first, long[] words, S state) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Configuration<?> that
                    && first == that.first
                    && Arrays.equals(words, that.words)
                    && state.equals(that.state);
        }

        @Override
        public int hashCode() {
            return (first * 31 + Arrays.hashCode(words)) * 31 + state.hashCode();
        }
    }

    public LinearizationSearch(Model<S> model, List<Operation> unsorted, long stepLimit) {
        this.model = model;
        this.operations = new ArrayList<>(unsorted);
        operations.sort((a, b) -> Long.compare(a.invokedNs(), b.invokedNs()));
        this.stepLimit = stepLimit;
        int count = operations.size();
        head = 2 * count;
        tail = head + 1;
        next = new int[2 * count + 2];
        previous = new int[2 * count + 2];
        linearized = new long[count / WORD_BITS + 1];
        link(count);
    }

    /** Entry {@code 2i} is the call of operation i, {@code 2i + 1} its return. Calls sort first at equal times. */
    private void link(int count) {
        long[] times = new long[2 * count];
        int[] order = new int[2 * count];
        int entries = 0;
        for (int i = 0; i < count; i++) {
            order[entries++] = 2 * i;
            times[2 * i] = operations.get(i).invokedNs();
        }
        for (int i = 0; i < count; i++) {
            if (operations.get(i).outcome() == Outcome.OK) {
                order[entries++] = 2 * i + 1;
                times[2 * i + 1] = operations.get(i).returnedNs();
                remaining++;
            }
        }
        IndexSort.sort(order, entries, times);
        int last = head;
        for (int i = 0; i < entries; i++) {
            next[last] = order[i];
            previous[order[i]] = last;
            last = order[i];
        }
        next[last] = tail;
        previous[tail] = last;
    }

    public Verdict run() {
        S state = model.initial();
        int entry = next[head];
        long tried = 0;
        while (remaining > 0) {
            int index = entry / 2;
            if (entry != tail && entry % 2 == 0) {
                if (++tried > stepLimit) {
                    return Verdict.unknown("reached stepLimit=" + stepLimit + " at key "
                            + operations.getFirst().key() + " with " + operations.size() + " operations");
                }
                S after = model.step(state, operations.get(index));
                if (after != null && linearize(index, after)) {
                    steps.push(new Step<>(index, state));
                    state = after;
                    entry = next[head];
                } else {
                    entry = next[entry];
                }
            } else {
                recordFailure(index, state);
                if (steps.isEmpty()) {
                    return violation();
                }
                Step<S> step = steps.pop();
                state = step.before();
                backtrack(step.index());
                entry = next[2 * step.index()];
            }
        }
        return Verdict.pass();
    }

    private boolean linearize(int index, S after) {
        flip(index);
        if (!visited.add(configuration(after))) {
            flip(index);
            return false;
        }
        linearizedCount++;
        unlink(2 * index);
        if (operations.get(index).outcome() == Outcome.OK) {
            unlink(2 * index + 1);
            remaining--;
        }
        return true;
    }

    private void backtrack(int index) {
        flip(index);
        linearizedCount--;
        if (operations.get(index).outcome() == Outcome.OK) {
            relink(2 * index + 1);
            remaining++;
        }
        relink(2 * index);
    }

    private void flip(int index) {
        linearized[index / WORD_BITS] ^= 1L << index % WORD_BITS;
    }

    private Configuration<S> configuration(S state) {
        int first = 0;
        while (first < linearized.length && linearized[first] == -1L) {
            first++;
        }
        int end = linearized.length;
        while (end > first && linearized[end - 1] == 0) {
            end--;
        }
        return new Configuration<>(first, Arrays.copyOfRange(linearized, first, end), state);
    }

    private void unlink(int entry) {
        next[previous[entry]] = next[entry];
        previous[next[entry]] = previous[entry];
    }

    private void relink(int entry) {
        next[previous[entry]] = entry;
        previous[next[entry]] = entry;
    }

    /** Records where the longest order failed. */
    private void recordFailure(int index, S state) {
        if (linearizedCount > bestCount) {
            bestCount = linearizedCount;
            blocked = operations.get(index);
            blockedState = state;
            Step<S> last = steps.peek();
            bestLast = last == null ? List.of() : List.of(operations.get(last.index()));
        }
    }

    private Verdict violation() {
        Operation stuck = blocked;
        if (stuck == null) {
            throw new IllegalStateException("The search failed without a blocking operation");
        }
        List<Operation> witnesses = new ArrayList<>(bestLast);
        witnesses.add(stuck);
        return Verdict.violation(
                "key " + stuck.key() + " is not linearizable: no order of its " + operations.size()
                        + " operations explains all results. The longest valid order has " + bestCount
                        + " of them and ends at the first "
                        + "line below, in state " + blockedState + ". The last line cannot follow it:",
                witnesses);
    }
}
