package io.clusterjar.engine.command.array;

import io.clusterjar.engine.command.CommandError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression as a nondeterministic automaton. Matching follows all paths at once, so it never backtracks and
 * takes at most one step per state and input byte.
 */
final class Regex {
    /** A parsed expression. */
    sealed interface Node {}

    record OneOf(BitSet bytes) implements Node {}

    record Sequence(List<Node> parts) implements Node {}

    record Choice(List<Node> branches) implements Node {}

    /** A repetition. A negative {@code max} means no limit. */
    record Repeat(Node body, int min, int max) implements Node {}

    /** A position: the start or end of the text, or one of the word assertions {@code < > b B}. */
    record Anchor(char kind) implements Node {}

    /** The limits that all expressions of one command share. */
    static final class Budget {
        private static final int MAX_NODES = 200_000;
        private static final long BASE_STEPS = 50_000_000;
        private static final int STEPS_PER_BYTE = 64;

        private int nodes = MAX_NODES;
        private long steps = BASE_STEPS;
    }

    private static final class State {
        /** Null for a state that consumes no input. */
        private @Nullable BitSet bytes;

        private char anchor;
        private @Nullable State next;
        private @Nullable State alternative;
        private long visitedIn;
    }

    private final Budget budget;
    private final State accept = new State();
    private final State start;
    private final ArrayDeque<State> reached = new ArrayDeque<>();
    private final List<State> waiting = new ArrayList<>();
    private long round;

    Regex(Node root, Budget budget) {
        this.budget = budget;
        start = compile(root, accept);
    }

    /** Returns the first state of an automaton that matches {@code node} and continues at {@code next}. */
    private State compile(Node node, State next) {
        if (--budget.nodes < 0) {
            throw RegexParser.invalid("Out of memory");
        }
        State state = new State();
        state.next = next;
        switch (node) {
            case OneOf(BitSet bytes) -> state.bytes = bytes;
            case Anchor(char kind) -> state.anchor = kind;
            case Sequence(List<Node> parts) -> {
                state = next;
                for (Node part : parts.reversed()) {
                    state = compile(part, state);
                }
            }
            case Choice(List<Node> branches) -> {
                state = compile(branches.get(0), next);
                for (int i = 1; i < branches.size(); i++) {
                    state = fork(state, compile(branches.get(i), next));
                }
            }
            case Repeat(Node body, int min, int max) -> {
                if (max < 0) {
                    state.alternative = compile(body, state);
                }
                for (int i = min; i < max; i++) {
                    state = fork(next, compile(body, state));
                }
                for (int i = 0; i < min; i++) {
                    state = compile(body, state);
                }
            }
        }
        return state;
    }

    private static State fork(State first, State second) {
        State state = new State();
        state.next = first;
        state.alternative = second;
        return state;
    }

    /** Returns true if a part of the text matches. Throws {@link CommandError} if the budget is exhausted. */
    boolean isFoundIn(byte[] text) {
        budget.steps += Budget.STEPS_PER_BYTE * (text.length + 1L);
        reached.clear();
        for (int at = 0; !expand(text, at); at++) {
            if (at == text.length) {
                return false;
            }
            for (State state : waiting) {
                if (state.bytes != null && state.bytes.get(text[at] & 0xff)) {
                    reach(state.next);
                }
            }
        }
        return true;
    }

    /** Collects the states that wait for the byte at {@code at}. Returns true if a match ends before it. */
    private boolean expand(byte[] text, int at) {
        round++;
        waiting.clear();
        reach(start);
        while (!reached.isEmpty()) {
            State state = reached.pop();
            if (state.equals(accept)) {
                return true;
            } else if (--budget.steps < 0) {
                throw new CommandError("ERR regular expression is too complex for this array, simplify it");
            } else if (state.visitedIn == round) {
                continue;
            }
            state.visitedIn = round;
            if (state.bytes != null) {
                waiting.add(state);
            } else if (state.anchor == 0 || holds(state.anchor, text, at)) {
                reach(state.next);
                reach(state.alternative);
            }
        }
        return false;
    }

    private void reach(@Nullable State state) {
        if (state != null) {
            reached.push(state);
        }
    }

    private static boolean holds(char anchor, byte[] text, int at) {
        boolean before = at > 0 && RegexParser.isWord(text[at - 1]);
        boolean after = at < text.length && RegexParser.isWord(text[at]);
        boolean edge = at == 0 || at == text.length;
        return switch (anchor) {
            case '^' -> at == 0;
            case '$' -> at == text.length;
            case '<' -> !before && after;
            case '>' -> before && !after;
            case 'b' -> edge || before != after;
            default -> !edge && before == after;
        };
    }
}
