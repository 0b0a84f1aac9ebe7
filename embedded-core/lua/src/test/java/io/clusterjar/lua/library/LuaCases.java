package io.clusterjar.lua.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.lua.value.PrintfNumbers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A batch of library calls that run both locally and in the reference Lua. */
final class LuaCases {
    /** A value and the Lua source that produces it. */
    record Literal(String source, @Nullable Object value) {}

    private static final int MAX_DIFFERENCES = 20;

    private final List<String> lines = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();

    /** Calls {@code function} and records the equivalent call of {@code name} in Lua. */
    void add(String name, @Nullable Object function, @Nullable Object... arguments) {
        StringBuilder line = new StringBuilder("r(").append(name);
        @Nullable Object[] values = new Object[arguments.length];
        for (int i = 0; i < arguments.length; i++) {
            Object argument = arguments[i];
            line.append(',').append(source(argument));
            values[i] = argument instanceof Literal literal ? literal.value() : argument;
        }
        lines.add(line.append(')').toString());
        StringBuilder answer = new StringBuilder();
        try {
            @Nullable Object[] results = LibraryCall.results(function, values);
            answer.append("true");
            int count = results.length;
            while (count > 0 && results[count - 1] == null) {
                count--; // the reference driver also drops trailing nils
            }
            for (int i = 0; i < count; i++) {
                answer.append(' ').append(format(results[i]));
            }
        } catch (LuaError e) {
            answer.append("false ").append(format(e.value()));
        }
        answers.add(answer.toString());
    }

    int count() {
        return lines.size();
    }

    /** Compares all results with those of the reference Lua. */
    void compare() {
        compare(0);
    }

    /** Compares all results, allowing numbers to differ by {@code ulps} units in the last place. */
    void compare(int ulps) {
        List<String> real = RealLua.answers(lines);
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < lines.size() && differences.size() < MAX_DIFFERENCES; i++) {
            String expected = i < real.size() ? real.get(i) : "(nothing)";
            if (!answers.get(i).equals(expected) && !isNear(answers.get(i), expected, ulps)) {
                differences.add(lines.get(i) + "\n  real " + expected + "\n  here " + answers.get(i));
            }
        }
        assertEquals("", String.join("\n", differences));
        assertEquals(lines.size(), real.size());
    }

    private static boolean isNear(String one, String other, int ulps) {
        if (ulps == 0 || !one.matches("true -?[0-9].*") || !other.matches("true -?[0-9].*")) {
            return false;
        }
        double a = Double.parseDouble(one.substring(5));
        double b = Double.parseDouble(other.substring(5));
        return Math.abs(a - b) <= ulps * Math.ulp(a);
    }

    private static String source(@Nullable Object value) {
        return switch (value) {
            case Literal literal -> literal.source();
            case LuaString text -> {
                StringBuilder source = new StringBuilder("\"");
                for (int i = 0; i < text.length(); i++) {
                    int c = text.byteAt(i);
                    source.append('\\').append(c / 100).append(c / 10 % 10).append(c % 10);
                }
                yield source.append('"').toString();
            }
            case LuaTable table -> {
                StringBuilder source = new StringBuilder("{");
                for (int i = 1; i <= table.length(); i++) {
                    source.append(source(table.get(i))).append(',');
                }
                yield source.append('}').toString();
            }
            case Double number -> {
                if (number.isNaN()) {
                    yield Double.doubleToRawLongBits(number) < 0 ? "(0/0)" : "(-(0/0))";
                } else if (number.isInfinite()) {
                    yield number < 0 ? "(-1/0)" : "(1/0)";
                }
                yield number == 0 && 1 / number < 0 ? "(-1/(1/0))" : "(" + Double.toString(number) + ")";
            }
            case null, default -> String.valueOf(value).replace("null", "nil");
        };
    }

    private static String format(@Nullable Object value) {
        return switch (value) {
            case LuaString text -> {
                StringBuilder formatted = new StringBuilder("\"");
                for (int i = 0; i < text.length(); i++) {
                    int c = text.byteAt(i);
                    if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                        formatted.append('\\').append(c).append(';');
                    } else {
                        formatted.append((char) c);
                    }
                }
                yield formatted.append('"').toString();
            }
            case LuaTable table -> {
                StringBuilder formatted = new StringBuilder("{");
                for (int i = 1; i <= table.length(); i++) {
                    formatted.append(i == 1 ? "" : " ").append(format(table.get(i)));
                }
                yield formatted.append('}').toString();
            }
            case Double number -> {
                if (number.isNaN() || number.isInfinite()) {
                    yield LuaNumbers.text(number).toString();
                }
                byte[] out = new byte[PrintfNumbers.MAX_LENGTH];
                int end = PrintfNumbers.general(number, 17, false, out, 0);
                yield (Double.doubleToRawLongBits(number) < 0 ? "-" : "") + LuaString.copyOf(out, 0, end);
            }
            case null, default -> String.valueOf(value).replace("null", "nil");
        };
    }
}
