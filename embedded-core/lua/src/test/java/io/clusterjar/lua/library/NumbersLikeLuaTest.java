package io.clusterjar.lua.library;

import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares number formatting and parsing with the reference Lua. */
class NumbersLikeLuaTest {
    private static final int CASES = Integer.getInteger("clusterjar.test.lua.cases", 20_000);
    private static final long SEED = Long.getLong("clusterjar.test.lua.seed", 1);

    private static final JavaFunction TO_TEXT = call -> call.returns(LuaNumbers.text(call.number(1)));
    private static final JavaFunction TO_NUMBER = call -> call.returns(LuaNumbers.parse(call.string(1)));

    private static final String[] LITERALS = {
        "inf",
        "INFINITY",
        "infinit",
        "nan",
        "-nan",
        "NaN(12_a)",
        "nan(",
        "nan()x",
        "nan(-)",
        "+inf",
        "- 1",
        "1d",
        "1f",
        "1L",
        "0x",
        "0x.",
        "0x.p1",
        "0xg",
        "0x1p",
        "0x1p+",
        "-0x10",
        "0x1P-2",
        "0X.8",
        "0xA.8p1",
        "1x",
        "0x1x",
        "1e",
        "1e+",
        "1e5 ",
        "\f1\013",
        "1 2",
        "1\0002",
        "\0001",
        ".",
        ".5",
        "5.",
        "-.5e1",
        "1..2",
        "",
        " ",
        "-",
        "+",
        "--1",
        "1_0",
        "0x1ffffffffffffffff",
        "0x1.fffffffffffff8p0",
        "0x1p99999999999",
        "1e99999999999",
        "-1e-99999999999",
        "0e99999999999",
        "0x1p-1074",
        "0x1p-1075",
        "0x1.8p-1075",
        "4.9e-324",
        "2.4703282292062327e-324",
        "2.4703282292062328e-324",
        "1.7976931348623159e308",
        "179769313486231580793e289",
        "9007199254740993",
        "9007199254740992.99999",
        "1e23",
        "010",
        "1\u00a0"
    };

    private final Random random = new Random(SEED);
    private final LuaCases cases = new LuaCases();

    @Test
    void shouldWriteNumbersLikeLua() {
        for (int i = 0; i < CASES; i++) {
            cases.add("tostring", TO_TEXT, NumberCases.any(random));
        }
        cases.compare();
    }

    @Test
    void shouldReadNumbersLikeLua() {
        for (String literal : LITERALS) {
            cases.add("tonumber", TO_NUMBER, LuaString.of(Latin1.bytes(literal)));
        }
        while (cases.count() < CASES) {
            cases.add("tonumber", TO_NUMBER, LuaString.of(Latin1.bytes(randomLiteral())));
        }
        cases.compare();
    }

    private String randomLiteral() {
        switch (random.nextInt(5)) {
            case 0:
                return Double.toString(NumberCases.any(random));
            case 1:
                return Double.toHexString(NumberCases.finite(random));
            case 2:
                return randomString("0123456789", 25) + "." + randomString("0123456789", 25) + "e"
                        + (random.nextInt(700) - 350);
            case 3:
                return "0x" + randomString("0123456789abcdefABCDEF", 20) + "." + randomString("0123456789abcdef", 16)
                        + "p" + (random.nextInt(2200) - 1100);
            default:
                return randomString(" \t\0000123456789.eExXpPaf+-_dDinN", 7);
        }
    }

    private String randomString(String alphabet, int maxLength) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(maxLength + 1); i > 0; i--) {
            text.append(alphabet.charAt(random.nextInt(alphabet.length())));
        }
        return text.toString();
    }
}
