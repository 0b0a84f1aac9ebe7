package io.clusterjar.lua.library;

import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.testing.Tier;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares random {@code string} calls with the reference Lua, including errors. */
class StringLibraryLikeLuaTest {
    private static final int CASES = Integer.getInteger("clusterjar.test.lua.cases", Tier.select(2_000, 8_000, 20_000));
    private static final long SEED = Long.getLong("clusterjar.test.lua.seed", 1);

    private static final String[] ITEMS = {
        "a", "b", "c", ".", "%a", "%A", "%d", "%s", "%w", "%W", "%p", "%l", "%u", "%x", "%z", "%c", "%%", "%.", "%-",
        "[ab]", "[^a]", "[a-c]", "[%a_]", "[^%s]", "[]]", "[^]]", "[a-]", "[-a]", "[%]]", "[a%-z]", "[%a-z]", "[^-c]"
    };
    private static final String[] ODD = {
        "%b()", "%bab", "%f[ab]", "%f[%w]", "%f[^%a]", "%1", "%2", "%0", "$", "^", "()", "\0", "%f", "%b", "%ba", "[",
        "[a", "[^", "[%", "%", ")", "(", "]", "%bb", "é", "%9"
    };
    private static final String SUFFIXES = "    **+-?";
    private static final String SUBJECTS = "aaaabbbcc()(ab1 _-%.]A\0";

    private final Random random = new Random(SEED);
    private final LuaTable library = StringLibrary.open();
    private final LuaCases cases = new LuaCases();

    private void call(String name, @Nullable Object... arguments) {
        cases.add("string." + name, library.get(name), arguments);
    }

    private LuaString text(String alphabet, int maxLength) {
        byte[] bytes = new byte[random.nextInt(maxLength + 1)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) alphabet.charAt(random.nextInt(alphabet.length()));
        }
        return LuaString.of(bytes);
    }

    private <T> T oneOf(T[] of) {
        return of[random.nextInt(of.length)];
    }

    private LuaString pattern() {
        StringBuilder pattern = new StringBuilder(random.nextInt(8) == 0 ? "^" : "");
        int open = 0;
        for (int i = random.nextInt(6); i >= 0; i--) {
            if (random.nextInt(5) == 0) {
                pattern.append('(');
                open++;
            }
            pattern.append(random.nextInt(8) == 0 ? oneOf(ODD) : oneOf(ITEMS));
            pattern.append(String.valueOf(SUFFIXES.charAt(random.nextInt(SUFFIXES.length())))
                    .strip());
            if (open > 0 && random.nextInt(2) == 0) {
                pattern.append(')');
                open--;
            }
        }
        pattern.append(random.nextInt(20) == 0 ? "" : ")".repeat(open)).append(random.nextInt(8) == 0 ? "$" : "");
        return LuaString.of(Latin1.bytes(pattern.toString()));
    }

    private double position() {
        return random.nextInt(30) == 0
                ? oneOf(new Double[] {1e10, -1e10, 0x1p31, 0x1p63, -0x1p63, 1 / 0.0, LuaNumbers.NEGATIVE_NAN, 2.7, -2.7
                })
                : random.nextInt(20) - 8;
    }

    private Object replacement() {
        LuaTable table = new LuaTable();
        table.set("a", LuaString.of("<A>"));
        table.set("b", false);
        table.set("aa", 7.5);
        table.set("c", true);
        return switch (random.nextInt(12)) {
            case 0 -> new LuaCases.Literal("{a='<A>',b=false,aa=7.5,c=true}", table);
            case 1 ->
                new LuaCases.Literal("function(...) return select('#',...)..':'..tostring(...) end", (JavaFunction)
                        call -> call.returns(LuaString.of(Latin1.bytes(call.count() + ":" + format(call.get(1))))));
            case 2 -> new LuaCases.Literal("function() end", (JavaFunction) call -> call.returns());
            case 3 ->
                new LuaCases.Literal("function() return {} end", (JavaFunction) call -> call.returns(new LuaTable()));
            case 4 -> 12.5;
            case 5 -> random.nextBoolean();
            default -> text("ab%%%0011223x", 5);
        };
    }

    private static String format(@Nullable Object value) {
        return value instanceof Double number ? LuaNumbers.text(number).toString() : String.valueOf(value);
    }

    @Test
    void shouldMatchPatternsLikeLua() {
        while (cases.count() < CASES) {
            LuaString subject = text(SUBJECTS, 12);
            LuaString pattern = pattern();
            switch (random.nextInt(4)) {
                case 0 -> call("find", subject, pattern, position());
                case 1 -> call("match", subject, pattern);
                case 2 ->
                    cases.add(
                            "all",
                            (JavaFunction) call -> {
                                LuaTable found = new LuaTable();
                                Object next = call.invoke(library.get("gmatch"), call.get(1), call.get(2))[0];
                                for (Object[] values = call.invoke(next);
                                        values.length > 0;
                                        values = call.invoke(next)) {
                                    found.set(found.length() + 1, values[0]);
                                    found.set(found.length() + 1, values.length > 1 ? values[1] : LuaString.of("-"));
                                }
                                call.returns(found);
                            },
                            subject,
                            pattern);
                default -> {
                    if (random.nextInt(3) == 0) {
                        call("gsub", subject, pattern, replacement(), position());
                    } else {
                        call("gsub", subject, pattern, replacement());
                    }
                }
            }
        }
        cases.compare();
    }

    @Test
    void shouldCutAndJoinLikeLua() {
        while (cases.count() < CASES) {
            LuaString text = text(SUBJECTS, 12);
            switch (random.nextInt(8)) {
                case 0 -> call("byte", text, position(), position());
                case 1 -> call("byte", text, position());
                case 2 -> call("sub", text, position(), position());
                case 3 -> call("sub", text, position());
                case 4 -> call("rep", text, (double) (random.nextInt(12) - 2));
                case 5 -> call("char", random.nextInt(270) - 5.0, random.nextInt(256) + 0.5, anything());
                case 6 ->
                    call(
                            oneOf(new String[] {
                                "len", "lower", "upper", "reverse", "byte", "rep", "gmatch", "char", "dump"
                            }),
                            anything());
                default -> call("find", text, text(SUBJECTS, 2), position(), random.nextBoolean());
            }
        }
        cases.compare();
    }

    private @Nullable Object anything() {
        return switch (random.nextInt(8)) {
            case 0 -> null;
            case 1 -> true;
            case 2 -> new LuaTable();
            case 3 -> NumberCases.any(random);
            case 4 -> LuaString.of(" 0x1F ");
            case 5 -> LuaString.of("12");
            default -> text(SUBJECTS, 5);
        };
    }

    @Test
    void shouldFormatLikeLua() {
        while (cases.count() < CASES) {
            StringBuilder format = new StringBuilder();
            Object[] arguments = new Object[2 + random.nextInt(2)];
            for (int i = 1; i < arguments.length; i++) {
                format.append(random.nextInt(4) == 0 ? oneOf(new String[] {"%%", "x", " ", "\0"}) : "");
                char conversion = "diuoxXcsqeEfgGeEfgGdxsy\0F5.".charAt(random.nextInt(27));
                format.append('%');
                for (int flags = random.nextInt(random.nextInt(20) == 0 ? 8 : 3); flags > 0; flags--) {
                    format.append("-+ #0".charAt(random.nextInt(5)));
                }
                format.append(
                        random.nextInt(3) == 0
                                ? String.valueOf(random.nextInt(random.nextInt(9) == 0 ? 101 : 24))
                                : "");
                format.append(random.nextInt(3) == 0 ? "." : "");
                format.append(
                        random.nextInt(3) == 0
                                ? String.valueOf(random.nextInt(random.nextInt(9) == 0 ? 101 : 24))
                                : "");
                format.append(conversion);
                arguments[i] = "sq".indexOf(conversion) >= 0 || random.nextInt(30) == 0
                        ? random.nextInt(9) == 0 ? text("ab\0", 120) : anything()
                        : conversion == 'c' ? random.nextInt(300) - 20.0 : NumberCases.any(random);
            }
            arguments[0] = LuaString.of(format.toString());
            call("format", arguments);
        }
        cases.compare();
    }
}
