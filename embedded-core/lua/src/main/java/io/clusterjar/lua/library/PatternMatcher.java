package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaString;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Matches a Lua pattern against a subject. As in Lua, a pattern ends at its first NUL, and a syntax error is raised
 * only when matching reaches it.
 *
 * <p>Lua's matcher recurses for each repetition and capture. This one keeps its backtracking stack in an array, so its
 * use of the Java stack is constant.
 *
 * <pre>
 *   entry          action on backtracking                     values
 *   LONGEST        match the item one time fewer              next item, minimum position, position
 *   SHORTEST       match the item one time more               item, its end, position
 *   WITHOUT        skip the optional item                     next item, -, position
 *   OPENED         discard the capture that was opened        -, -, -
 *   CLOSED         reopen the capture that was closed         capture index, -, -
 * </pre>
 */
final class PatternMatcher {
    private static final int MAX_CAPTURES = 32;
    private static final int UNFINISHED = -1;
    private static final int POSITION = -2;
    private static final int FAILED = -1;
    private static final int ESCAPE = '%';

    private static final int LONGEST = 0;
    private static final int SHORTEST = 1;
    private static final int WITHOUT = 2;
    private static final int OPENED = 3;
    private static final int CLOSED = 4;
    private static final int ENTRY = 4;

    /** Steps are accounted in batches of this size. */
    private static final int STEPS_PER_BATCH = 1024;

    private LuaCall call;
    private final byte[] subject;
    private final byte[] pattern;

    private int captures;
    private int[] captureStarts = new int[4];
    private int[] captureLengths = new int[4];

    private int[] stack = new int[8 * ENTRY];
    private int stackSize;
    /** The offset of the next pattern item. */
    private int item;

    private int steps;

    PatternMatcher(LuaCall call, LuaString subject, LuaString pattern) {
        this.call = call;
        this.subject = subject.bytes();
        this.pattern = pattern.bytes();
    }

    /** Sets the call that accounts for work and provides error positions. */
    void setCall(LuaCall next) {
        call = next;
    }

    /**
     * Matches the pattern from offset {@code start} at subject offset {@code from}. Returns the end of the match, or
     * -1.
     */
    int match(int from, int start) {
        captures = 0;
        stackSize = 0;
        item = start;
        int at = from;
        for (int c = patternAt(start); c != 0; c = patternAt(item)) {
            if (++steps >= STEPS_PER_BATCH) {
                flushSteps();
            }
            at = switch (c) {
                case '(' -> openCapture(at);
                case ')' -> closeCapture(at);
                case '$' -> patternAt(item + 1) == 0 ? atEnd(at) : single(at);
                case ESCAPE -> escaped(at);
                default -> single(at);
            };
            if (at == FAILED) {
                at = backtrack();
                if (at == FAILED) {
                    return FAILED;
                }
            }
        }
        return at;
    }

    /**
     * Resumes the latest untried alternative. Sets {@link #item} and returns the subject position, or -1 if none is
     * left.
     */
    private int backtrack() {
        while (stackSize > 0) {
            int entry = stackSize - ENTRY;
            int at = stack[entry + 3];
            switch (stack[entry]) {
                case LONGEST -> {
                    stack[entry + 3] = at - 1;
                    if (at - 1 == stack[entry + 2]) {
                        stackSize = entry;
                    }
                    item = stack[entry + 1];
                    return at - 1;
                }
                case SHORTEST -> {
                    int end = stack[entry + 2];
                    if (matchesSingle(at, stack[entry + 1], end)) {
                        stack[entry + 3] = at + 1;
                        item = end + 1;
                        return at + 1;
                    }
                }
                case WITHOUT -> {
                    stackSize = entry;
                    item = stack[entry + 1];
                    return at;
                }
                case OPENED -> captures--;
                default -> captureLengths[stack[entry + 1]] = UNFINISHED;
            }
            stackSize = entry;
        }
        return FAILED;
    }

    private void push(int kind, int next, int other, int at) {
        if (stackSize == stack.length) {
            call.trackAllocation((long) stackSize * 2 * Integer.BYTES);
            stack = Arrays.copyOf(stack, stackSize * 2);
        }
        stack[stackSize] = kind;
        stack[stackSize + 1] = next;
        stack[stackSize + 2] = other;
        stack[stackSize + 3] = at;
        stackSize += ENTRY;
    }

    private void flushSteps() {
        int spent = steps;
        steps = 0;
        call.consumeSteps(spent);
    }

    // ---- items

    private int patternAt(int index) {
        return index < pattern.length ? pattern[index] & 0xff : 0;
    }

    private int atEnd(int at) {
        item++;
        return at == subject.length ? at : FAILED;
    }

    /** Matches an item that starts with {@code %}. */
    private int escaped(int at) {
        int name = patternAt(item + 1);
        if (name == 'b') {
            item += 4;
            return balanced(at, item - 2);
        } else if (name == 'f') {
            int set = item + 2;
            if (patternAt(set) != '[') {
                throw call.error("missing '[' after '%f' in pattern");
            }
            item = classEnd(set);
            return isFrontier(at, set, item) ? at : FAILED;
        } else if (CharacterClasses.isDigit(name)) {
            item += 2;
            return backReference(at, name);
        }
        return single(at);
    }

    /** Matches a single-character item with an optional quantifier. */
    private int single(int at) {
        int start = item;
        int end = classEnd(start);
        item = end + 1;
        switch (patternAt(end)) {
            case '*':
                return longest(at, start, end, at);
            case '+':
                return longest(at, start, end, at + 1);
            case '-':
                push(SHORTEST, start, end, at);
                return at;
            case '?':
                if (matchesSingle(at, start, end)) {
                    push(WITHOUT, item, 0, at);
                    return at + 1;
                }
                return at;
            default:
                item = end;
                return matchesSingle(at, start, end) ? at + 1 : FAILED;
        }
    }

    /** Matches greedily, and records that the match can backtrack as far as {@code min}. */
    private int longest(int from, int start, int end, int min) {
        int at = from;
        while (matchesSingle(at, start, end)) {
            at++;
        }
        steps += at - from >> 3;
        if (at > min) {
            push(LONGEST, item, min, at);
        }
        return at < min ? FAILED : at;
    }

    /** Returns true if the subject byte at {@code at} matches a single-character item. */
    private boolean matchesSingle(int at, int start, int end) {
        if (at >= subject.length) {
            return false;
        }
        int c = subject[at] & 0xff;
        int first = pattern[start];
        return switch (first) {
            case '.' -> true;
            case ESCAPE -> CharacterClasses.matches(c, pattern[start + 1] & 0xff);
            case '[' -> isInSet(c, start, end - 1);
            default -> (first & 0xff) == c;
        };
    }

    /** Returns true if {@code c} is in the set between the brackets at {@code open} and {@code close}. */
    private boolean isInSet(int c, int open, int close) {
        boolean found = pattern[open + 1] != '^';
        int at = found ? open + 1 : open + 2;
        while (at < close) {
            int first = pattern[at] & 0xff;
            if (first == ESCAPE) {
                if (CharacterClasses.matches(c, pattern[at + 1] & 0xff)) {
                    return found;
                }
                at += 2;
            } else if (pattern[at + 1] == '-' && at + 2 < close) {
                if (first <= c && c <= (pattern[at + 2] & 0xff)) {
                    return found;
                }
                at += 3;
            } else {
                if (first == c) {
                    return found;
                }
                at++;
            }
        }
        return !found;
    }

    /** Returns the end of the single-character item at {@code start}. */
    private int classEnd(int start) {
        int at = start + 1;
        int first = patternAt(start);
        if (first == ESCAPE) {
            if (patternAt(at) == 0) {
                throw call.error("malformed pattern (ends with '%')");
            }
            return at + 1;
        } else if (first == '[') {
            if (patternAt(at) == '^') {
                at++;
            }
            do { // a leading ']' is a member of the set
                if (patternAt(at) == 0) {
                    throw call.error("malformed pattern (missing ']')");
                }
                if (patternAt(at++) == ESCAPE && patternAt(at) != 0) {
                    at++;
                }
            } while (patternAt(at) != ']');
            return at + 1;
        }
        return at;
    }

    /** Matches {@code %bxy}. Returns the position after the balancing {@code y}. */
    private int balanced(int from, int pair) {
        int open = patternAt(pair);
        int close = patternAt(pair + 1);
        if (open == 0 || close == 0) {
            throw call.error("unbalanced pattern");
        }
        if (from >= subject.length || (subject[from] & 0xff) != open) {
            return FAILED;
        }
        int depth = 1;
        for (int at = from + 1; at < subject.length; at++) {
            int c = subject[at] & 0xff;
            if (c == close) {
                if (--depth == 0) {
                    steps += at - from >> 3;
                    return at + 1;
                }
            } else if (c == open) {
                depth++;
            }
        }
        steps += subject.length - from >> 3;
        return FAILED;
    }

    /** Matches {@code %f[set]}: a byte outside the set followed by one in it. Both ends of the subject count as NUL. */
    private boolean isFrontier(int at, int set, int end) {
        int before = at == 0 ? 0 : subject[at - 1] & 0xff;
        int after = at == subject.length ? 0 : subject[at] & 0xff;
        return !isInSet(before, set, end - 1) && isInSet(after, set, end - 1);
    }

    // ---- captures

    private int openCapture(int at) {
        if (captures == MAX_CAPTURES) {
            throw call.error("too many captures");
        }
        if (captures == captureStarts.length) {
            captureStarts = Arrays.copyOf(captureStarts, captures * 2);
            captureLengths = Arrays.copyOf(captureLengths, captures * 2);
        }
        captureStarts[captures] = at;
        boolean position = patternAt(item + 1) == ')';
        captureLengths[captures++] = position ? POSITION : UNFINISHED;
        item += position ? 2 : 1;
        push(OPENED, 0, 0, 0);
        return at;
    }

    private int closeCapture(int at) {
        int number = captures - 1;
        while (number >= 0 && captureLengths[number] != UNFINISHED) {
            number--;
        }
        if (number < 0) {
            throw call.error("invalid pattern capture");
        }
        captureLengths[number] = at - captureStarts[number];
        item++;
        push(CLOSED, number, 0, 0);
        return at;
    }

    /** Matches a back reference such as {@code %1}. */
    private int backReference(int at, int digit) {
        int number = digit - '1';
        if (number < 0 || number >= captures || captureLengths[number] == UNFINISHED) {
            throw call.error("invalid capture index");
        }
        int start = captureStarts[number];
        int length = captureLengths[number];
        boolean matches = length >= 0 // a position capture never matches
                && subject.length - at >= length
                && Arrays.equals(subject, start, start + length, subject, at, at + length);
        return matches ? at + length : FAILED;
    }

    /** Returns a zero-based capture of the last match. Without captures, index 0 is the entire match. */
    Object capture(int number, int start, int end) {
        if (number >= captures) {
            if (number != 0) {
                throw call.error("invalid capture index");
            }
            return copy(start, end - start);
        }
        int length = captureLengths[number];
        if (length == UNFINISHED) {
            throw call.error("unfinished capture");
        } else if (length == POSITION) {
            return captureStarts[number] + 1.0;
        }
        return copy(captureStarts[number], length);
    }

    /**
     * Returns all captures, after {@code before} empty elements. If there are none and {@code orAll} is set, returns
     * the entire match.
     */
    @Nullable
    Object[] captures(int before, boolean orAll, int start, int end) {
        int count = captures == 0 && orAll ? 1 : captures;
        @Nullable Object[] values = new Object[before + count];
        for (int i = 0; i < count; i++) {
            values[before + i] = capture(i, start, end);
        }
        return values;
    }

    private LuaString copy(int start, int length) {
        call.trackAllocation(length);
        return LuaString.copyOf(subject, start, length);
    }
}
