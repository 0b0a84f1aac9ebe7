package io.clusterjar.lua.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Compares the exact results and error messages of random library calls with redis-server. */
@BesideRedis
class LibrariesLikeRedisTest {
    private static final int CASES = Integer.getInteger("clusterjar.test.lua.cases", Tier.select(1_000, 4_000, 10_000));
    private static final int CASES_PER_SCRIPT = 500;
    private static final long SEED = Long.getLong("clusterjar.test.lua.seed", 1);

    private final RespClient client;

    LibrariesLikeRedisTest(RealRedis redis) {
        client = redis.connect();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void shouldOperateOnBitsAsRedisDoes() {
        compare(LibrariesLikeRedisTest::bit);
    }

    @Test
    void shouldPackStructuresAsRedisDoes() {
        compare(LibrariesLikeRedisTest::struct);
    }

    @Test
    void shouldPackMessagesAsRedisDoes() {
        compare(LibrariesLikeRedisTest::messagePack);
    }

    @Test
    void shouldReadAndWriteJsonAsRedisDoes() {
        compare(LibrariesLikeRedisTest::json);
    }

    private void compare(Function<RandomValues, LibraryCallSequence> generator) {
        RandomValues values = new RandomValues(SEED);
        List<String> differences = new ArrayList<>();
        int differing = 0;
        for (int done = 0; done < CASES; done += CASES_PER_SCRIPT) {
            List<LibraryCallSequence> cases = new ArrayList<>();
            for (int i = 0; i < CASES_PER_SCRIPT; i++) {
                cases.add(generator.apply(values));
            }
            List<String> expected = evalOnRedis(cases);
            for (int i = 0; i < cases.size(); i++) {
                LibraryCallSequence one = cases.get(i);
                if (!one.output().equals(expected.get(i)) && differing++ < 10) {
                    differences.add("\n" + LibraryCallSequence.printable(one.source())
                            + "\n  ours:  " + LibraryCallSequence.printable(one.output())
                            + "\n  redis: " + LibraryCallSequence.printable(expected.get(i)));
                }
            }
        }
        assertThat(differences)
                .as("%d of %d differ, seed=%d", differing, CASES, SEED)
                .isEmpty();
    }

    private List<String> evalOnRedis(List<LibraryCallSequence> cases) {
        List<String> args = new ArrayList<>(List.of("EVAL", LibraryCallSequence.SCRIPT, "0"));
        cases.forEach(one -> args.add(one.source()));
        String reply = client.call(args.toArray(String[]::new));
        assertThat(reply).startsWith("*" + cases.size() + "\r\n");
        List<String> results = new ArrayList<>();
        int at = reply.indexOf('\n') + 1;
        while (at < reply.length()) {
            int from = reply.indexOf('\n', at) + 1;
            int length = Integer.parseInt(reply.substring(at + 1, from - 2));
            results.add(reply.substring(from, from + length));
            at = from + length + 2;
        }
        return results;
    }

    private static LibraryCallSequence bit(RandomValues values) {
        LibraryCallSequence calls = new LibraryCallSequence("bit");
        String name = values.oneOf(
                "tobit", "bnot", "band", "bor", "bxor", "lshift", "rshift", "arshift", "rol", "ror", "bswap", "tohex");
        @Nullable Object[] arguments = new Object[values.random.nextInt(4)];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = values.oneIn(10) ? values.value(1) : (Object) values.number();
        }
        calls.call(name, arguments);
        return calls;
    }

    private static LibraryCallSequence struct(RandomValues values) {
        StringBuilder format = new StringBuilder();
        List<Object> arguments = new ArrayList<>();
        for (int i = values.random.nextInt(6); i >= 0; i--) {
            String option = values.oneOf(
                    "b", "B", "h", "H", "l", "L", "T", "i", "I", "f", "d", "c", "s", "x", "<", ">", "!", " ", "?");
            format.append(option);
            if ("cI!i".contains(option) && values.oneIn(2)) {
                format.append(values.oneIn(9) ? values.random.nextInt(50) : 1 << values.random.nextInt(-1, 5));
            }
            if (!values.oneIn(20) && !"x<>! ?".contains(option)) {
                arguments.add("cs".contains(option) ? values.string() : values.number());
            }
        }
        if (values.oneIn(20)) {
            format = new StringBuilder(values.string().toString() + format);
        }
        LuaString text = LuaString.of(Latin1.bytes(format.toString()));
        LibraryCallSequence calls = new LibraryCallSequence("struct");
        calls.call("size", text);
        arguments.add(0, text);
        Object[] packed = calls.call("pack", arguments.toArray());
        LuaString data = packed == null ? values.string() : (LuaString) packed[0];
        if (values.oneIn(3)) {
            calls.call(
                    "unpack",
                    text,
                    data,
                    values.oneIn(5) ? values.scalar() : (Object) (double) values.random.nextInt(-9, 9));
        } else {
            calls.call("unpack", text, data);
        }
        return calls;
    }

    private static LibraryCallSequence messagePack(RandomValues values) {
        LibraryCallSequence calls = new LibraryCallSequence("cmsgpack");
        @Nullable Object[] arguments = new Object[values.random.nextInt(4)];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = values.value(3);
        }
        Object[] packed = calls.call("pack", arguments);
        byte[] data = packed == null ? Latin1.EMPTY : ((LuaString) packed[0]).bytes();
        String marks =
                "\u0001\u007f\u0081\u0082\u0091\u0092\u00a1\u00c0\u00c1\u00c2\u00c3\u00ca\u00cb\u00cc\u00cd\u00ce"
                        + "\u00cf\u00d0\u00d1\u00d2\u00d3\u00d9\u00da\u00db\u00dc\u00dd\u00de\u00df\u00ff\u0000\u0000";
        LuaString damaged = LuaString.of(values.mutate(data, marks));
        switch (values.random.nextInt(3)) {
            case 0 -> calls.call("unpack", damaged);
            case 1 ->
                calls.call(
                        "unpack_one",
                        damaged,
                        values.oneIn(9) ? values.scalar() : (Object) (double) values.random.nextInt(-1, 9));
            default ->
                calls.call(
                        "unpack_limit",
                        damaged,
                        (double) values.random.nextInt(-1, 4),
                        values.oneIn(9) ? values.scalar() : (Object) (double) values.random.nextInt(-1, 9));
        }
        return calls;
    }

    private static LibraryCallSequence json(RandomValues values) {
        LibraryCallSequence calls = new LibraryCallSequence("cjson");
        if (values.oneIn(3)) {
            configure(calls, values);
        }
        Object[] encoded = calls.call("encode", values.value(4));
        byte[] text = encoded == null
                ? Latin1.bytes("{\"a\":[1,-2.5e3,true,null,{}],\"b\":\"\\u20ac\\ud83d\\ude00\"}")
                : ((LuaString) encoded[0]).bytes();
        calls.call("decode", LuaString.of(values.mutate(text, "{}[],:\"\\\\u0123456789abcdef.-+eExpinftrul \n\0")));
        return calls;
    }

    private static void configure(LibraryCallSequence calls, RandomValues values) {
        String name = values.oneOf(
                "encode_sparse_array",
                "encode_max_depth",
                "decode_max_depth",
                "encode_number_precision",
                "encode_keep_buffer",
                "encode_invalid_numbers",
                "decode_invalid_numbers");
        @Nullable
        Object[] arguments =
                new Object[name.equals("encode_sparse_array") ? values.random.nextInt(5) : values.random.nextInt(3)];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = values.oneIn(4)
                    ? values.scalar()
                    : name.endsWith("numbers") || name.endsWith("buffer") || i == 0 && name.endsWith("array")
                            ? values.oneOf(true, false, LuaString.of("null"), LuaString.of("on"))
                            : (Object) (double) values.random.nextInt(16);
        }
        calls.call(name, arguments);
    }
}
