package io.clusterjar.json.path;

import io.clusterjar.engine.command.CommandError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression, matched by simulating its automaton. There is no backtracking and no recursion over the text,
 * so the work is at most the number of states for each character. Not thread-safe.
 */
final class Regex {
    static final int MAX_STATES = 20_000;

    /** The syntax tree. */
    sealed interface Node {}

    /** One character. The cost is the number of steps that a test takes. */
    record Characters(IntPredicate members, int cost) implements Node {}

    record Sequence(List<Node> parts) implements Node {}

    record Choice(List<Node> options) implements Node {}

    /** A repetition. A negative maximum means no limit. */
    record Repeat(Node body, int min, int max) implements Node {}

    enum Anchor implements Node {
        TEXT_START,
        TEXT_END,
        LINE_START,
        LINE_END,
        WORD_BOUNDARY,
        NO_WORD_BOUNDARY
    }

    /** A state tests a character or an anchor, or forks if it has no test. The accepting state has no successor. */
    private static final class State {
        final @Nullable Node test;

        @Nullable
        State next;

        final @Nullable State alternative;
        long visited;

        State(@Nullable Node test, @Nullable State next, @Nullable State alternative) {
            this.test = test;
            this.next = next;
            this.alternative = alternative;
        }
    }

    private final State start;
    private int states;
    private long generation;

    private Regex(Node tree) {
        start = build(tree, new State(null, null, null));
    }

    /** Compiles a pattern. An invalid one matches nothing; one that is past a limit throws {@link CommandError}. */
    static Regex compile(String pattern, Work work) {
        Regex regex = new Regex(RegexParser.parse(pattern));
        work.spend(4L * pattern.length() + regex.states);
        return regex;
    }

    private State build(Node node, State next) {
        if (++states > MAX_STATES) {
            throw new CommandError("ERR regular expression exceeds the limit of " + MAX_STATES + " states");
        }
        State first = next;
        switch (node) {
            case Sequence(List<Node> parts) -> {
                for (Node part : parts.reversed()) {
                    first = build(part, first);
                }
            }
            case Choice(List<Node> options) -> {
                first = build(options.get(0), next);
                for (int i = 1; i < options.size(); i++) {
                    first = new State(null, build(options.get(i), next), first);
                }
            }
            case Repeat(Node body, int min, int max) -> {
                if (max < 0) {
                    first = new State(null, null, next);
                    first.next = build(body, first);
                }
                for (int i = min; i < max; i++) {
                    first = new State(null, build(body, first), next);
                }
                for (int i = 0; i < min; i++) {
                    first = build(body, first);
                }
            }
            case Characters _, Anchor _ -> first = new State(node, next, null);
        }
        return first;
    }

    /** Returns true if the pattern matches any part of the text. */
    boolean find(String text, Work work) {
        List<State> pending = new ArrayList<>();
        List<State> advanced = new ArrayList<>();
        int previous = -1;
        for (int at = 0; at <= text.length(); at += Character.charCount(previous)) {
            int c = at < text.length() ? text.codePointAt(at) : -1;
            generation++;
            pending.add(start);
            while (!pending.isEmpty()) {
                State state = pending.removeLast();
                if (state.visited == generation) {
                    continue;
                }
                state.visited = generation;
                if (state.next == null) {
                    return true;
                }
                work.spend(state.test instanceof Characters characters ? characters.cost : 1);
                if (state.test instanceof Characters characters) {
                    if (c >= 0 && characters.members.test(c)) {
                        advanced.add(state.next);
                    }
                } else if (!(state.test instanceof Anchor anchor) || holds(anchor, previous, c)) {
                    pending.add(state.next);
                    if (state.alternative != null) {
                        pending.add(state.alternative);
                    }
                }
            }
            List<State> empty = pending;
            pending = advanced;
            advanced = empty;
            previous = c;
        }
        return false;
    }

    private static boolean holds(Anchor anchor, int before, int after) {
        return switch (anchor) {
            case TEXT_START -> before < 0;
            case TEXT_END -> after < 0;
            case LINE_START -> before < 0 || before == '\n';
            case LINE_END -> after < 0 || after == '\n';
            case WORD_BOUNDARY -> isWord(before) != isWord(after);
            case NO_WORD_BOUNDARY -> isWord(before) == isWord(after);
        };
    }

    static boolean isWord(int c) {
        return c == '_' || (c >= 0 && Character.isLetterOrDigit(c));
    }
}
