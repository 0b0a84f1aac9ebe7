package io.clusterjar.lua.library;

import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.lua.value.LuaType;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The pattern functions of the {@code string} library: {@code find}, {@code match}, {@code gmatch} and {@code gsub}.
 */
final class PatternFunctions {
    private static final int ESCAPE = '%';

    private PatternFunctions() {}

    static void find(LuaCall call) {
        LuaString subject = call.string(1);
        LuaString pattern = call.string(2);
        int from = start(call, subject);
        if (!LuaCall.isTrue(call.get(4)) && hasSpecials(pattern)) {
            search(call, subject, pattern, from, true);
            return;
        }
        int at = indexOf(subject.bytes(), pattern.bytes(), from);
        call.consumeSteps((at < 0 ? subject.length() - from : at - from) >> 4);
        if (at < 0) {
            call.returns((Object) null);
        } else {
            call.returns(at + 1.0, (double) at + pattern.length());
        }
    }

    static void match(LuaCall call) {
        LuaString subject = call.string(1);
        LuaString pattern = call.string(2);
        search(call, subject, pattern, start(call, subject), false);
    }

    private static int start(LuaCall call, LuaString subject) {
        long position = StringLibrary.position(call.integer(3, 1), subject.length()) - 1;
        return (int) Math.min(Math.max(position, 0), subject.length());
    }

    private static void search(LuaCall call, LuaString subject, LuaString pattern, int from, boolean withPositions) {
        PatternMatcher matcher = new PatternMatcher(call, subject, pattern);
        boolean anchored = isAnchored(pattern);
        for (int at = from; at <= subject.length(); at++) {
            int end = matcher.match(at, anchored ? 1 : 0);
            if (end >= 0) {
                @Nullable Object[] values = matcher.captures(withPositions ? 2 : 0, !withPositions, at, end);
                if (withPositions) {
                    values[0] = at + 1.0;
                    values[1] = (double) end;
                }
                call.returns(values);
                return;
            } else if (anchored) {
                break;
            }
        }
        call.returns((Object) null);
    }

    private static boolean isAnchored(LuaString pattern) {
        return pattern.length() > 0 && pattern.byteAt(0) == '^';
    }

    /** Returns true if a special character precedes the first NUL. */
    private static boolean hasSpecials(LuaString pattern) {
        for (byte c : pattern.bytes()) {
            switch (c) {
                case 0:
                    return false;
                case '^', '$', '*', '+', '?', '.', '(', '[', ESCAPE, '-':
                    return true;
                default:
            }
        }
        return false;
    }

    private static int indexOf(byte[] text, byte[] part, int from) {
        if (part.length == 0) {
            return from;
        }
        for (int at = from; at <= text.length - part.length; at++) {
            if (text[at] == part[0] && Arrays.equals(text, at, at + part.length, part, 0, part.length)) {
                return at;
            }
        }
        return -1;
    }

    /** Implements {@code gmatch}, in which {@code ^} is a literal. */
    static void gmatch(LuaCall call) {
        LuaString subject = call.string(1);
        call.returns(new MatchIterator(call, subject, call.string(2)));
    }

    /** The iterator that {@code gmatch} returns. */
    private static final class MatchIterator implements JavaFunction {
        private final PatternMatcher matcher;
        private final int length;
        private int from;

        MatchIterator(LuaCall call, LuaString subject, LuaString pattern) {
            matcher = new PatternMatcher(call, subject, pattern);
            length = subject.length();
        }

        @Override
        public void call(LuaCall call) {
            matcher.setCall(call);
            for (int at = from; at <= length; at++) {
                int end = matcher.match(at, 0);
                if (end >= 0) {
                    from = end == at ? end + 1 : end;
                    call.returns(matcher.captures(0, true, at, end));
                    return;
                }
            }
            call.returns();
        }
    }

    static void gsub(LuaCall call) {
        LuaString subject = call.string(1);
        LuaString pattern = call.string(2);
        Object replacement = call.get(3);
        int maxCount = (int) call.integer(4, subject.length() + 1L);
        if (replacement instanceof Double number) {
            replacement = LuaNumbers.text(number);
        }
        if (!(replacement instanceof LuaString
                || replacement instanceof LuaTable
                || replacement instanceof LuaFunction)) {
            throw call.argumentError(3, "string/function/table expected");
        }
        PatternMatcher matcher = new PatternMatcher(call, subject, pattern);
        boolean anchored = isAnchored(pattern);
        byte[] bytes = subject.bytes();
        LuaStringBuilder out = new LuaStringBuilder(call, bytes.length);
        int count = 0;
        int copied = 0; // length of the subject already copied to the result
        int at = 0;
        while (count < maxCount) {
            int end = matcher.match(at, anchored ? 1 : 0);
            if (end >= 0) {
                count++;
                out.add(bytes, copied, at - copied);
                addReplacement(call, matcher, replacement, at, end, bytes, out);
                copied = end;
            }
            if (end > at) {
                at = end;
            } else if (at < bytes.length) {
                at++;
            } else {
                break;
            }
            if (anchored) {
                break;
            }
        }
        if (count == 0) {
            call.returns(subject, 0.0);
            return;
        }
        out.add(bytes, copied, bytes.length - copied);
        call.returns(out.build(), (double) count);
    }

    /** Appends the replacement for the match from {@code at} to {@code end}. */
    private static void addReplacement(
            LuaCall call,
            PatternMatcher matcher,
            Object replacement,
            int at,
            int end,
            byte[] subject,
            LuaStringBuilder out) {
        Object value;
        if (replacement instanceof LuaString text) {
            addTemplate(matcher, text.bytes(), at, end, subject, out);
            return;
        } else if (replacement instanceof LuaTable) {
            value = call.index(replacement, matcher.capture(0, at, end));
        } else {
            value = LuaCall.first(call.invoke(replacement, matcher.captures(0, true, at, end)));
        }
        if (value instanceof LuaString text) {
            out.add(text);
        } else if (value instanceof Double number) {
            out.add(LuaNumbers.text(number));
        } else if (LuaCall.isTrue(value)) {
            throw call.error("invalid replacement value (a " + LuaType.of(value) + ")");
        } else {
            out.add(subject, at, end - at);
        }
    }

    private static void addTemplate(
            PatternMatcher matcher, byte[] text, int at, int end, byte[] subject, LuaStringBuilder out) {
        for (int i = 0; i < text.length; i++) {
            if (text[i] != ESCAPE) {
                out.add(text[i]);
                continue;
            }
            int c = ++i < text.length ? text[i] : 0; // C reads the terminating NUL
            if (!CharacterClasses.isDigit(c)) {
                out.add(c);
            } else if (c == '0') {
                out.add(subject, at, end - at);
            } else if (matcher.capture(c - '1', at, end) instanceof LuaString capture) {
                out.add(capture);
            } else {
                out.add(LuaNumbers.text((Double) matcher.capture(c - '1', at, end)));
            }
        }
    }
}
