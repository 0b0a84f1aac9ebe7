package io.clusterjar.lua.library;

import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.testing.Tier;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleBinaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares random {@code table} calls with the reference Lua, including the order of comparisons in a sort. */
class TableLibraryLikeLuaTest {
    private static final int CASES = Integer.getInteger("clusterjar.test.lua.cases", Tier.select(1_000, 4_000, 10_000));
    private static final long SEED = Long.getLong("clusterjar.test.lua.seed", 1);
    private static final LuaString NIL = LuaString.of("nil");

    /** The comparators of the reference driver. A positive result means true. */
    private static final List<DoubleBinaryOperator> ORDERS = List.of(
            (a, b) -> a < b ? 1 : 0,
            (a, b) -> a > b ? 1 : 0,
            (a, b) -> a % 10 < b % 10 ? 1 : 0,
            (a, b) -> a <= b ? 1 : 0,
            (a, b) -> 1,
            (a, b) -> (a * 7 + b * 3) % 5 < 2 ? 1 : 0);

    private final Random random = new Random(SEED);
    private final LuaTable library = TableLibrary.open();
    private final LuaCases cases = new LuaCases();

    private LuaTable numbers(int maxSize, int range) {
        LuaTable table = new LuaTable();
        for (int i = random.nextInt(maxSize + 1); i > 0; i--) {
            table.set(i, (Object) (double) random.nextInt(range));
        }
        return table;
    }

    private static LuaTable slots(LuaTable table, int length) {
        LuaTable slots = new LuaTable();
        for (int i = 0; i <= length + 2; i++) {
            slots.set(i + 1, orNil(table.get(i)));
        }
        return slots;
    }

    private static Object orNil(@Nullable Object value) {
        return value == null ? NIL : value;
    }

    private static @Nullable Object caught(Runnable action) {
        try {
            action.run();
            return null;
        } catch (LuaError e) {
            return e.value();
        }
    }

    @Test
    void shouldSortWithSameComparisonsAsLua() {
        JavaFunction sorted = call -> {
            LuaTable table = call.table(1);
            int length = table.length();
            LuaTable seen = new LuaTable();
            int[] count = {0};
            DoubleBinaryOperator order = ORDERS.get((int) call.integer(2) - 1);
            JavaFunction less = pair -> {
                seen.set(++count[0], orNil(pair.get(1)));
                seen.set(++count[0], orNil(pair.get(2)));
                pair.returns((Object)
                        (order.applyAsDouble(pair.has(1) ? pair.number(1) : 3, pair.has(2) ? pair.number(2) : 3) > 0));
            };
            Object message = caught(() -> call.invoke(library.get("sort"), table, less));
            call.returns(message, slots(table, length), seen);
        };
        while (cases.count() < CASES / 2) {
            cases.add("sorted", sorted, numbers(30, 1 + random.nextInt(40)), 1.0 + random.nextInt(ORDERS.size()));
        }
        cases.compare();
    }

    /** Adds a case that records a function's result and the table's contents afterwards. */
    private void change(String name, LuaTable table, @Nullable Object... arguments) {
        JavaFunction after = call -> {
            int length = table.length();
            @Nullable Object[] values = new Object[call.count() - 1];
            for (int i = 0; i < values.length; i++) {
                values[i] = call.get(i + 2);
            }
            @Nullable Object[] result = {null};
            Object message = caught(() -> {
                Object[] results = call.invoke(call.get(1), values);
                result[0] = results.length > 0 ? results[0] : null;
            });
            call.returns(message == null, message == null ? result[0] : message, slots(table, length));
        };
        @Nullable Object[] all = new Object[arguments.length + 2];
        all[0] = new LuaCases.Literal("table." + name, library.get(name));
        all[1] = table;
        System.arraycopy(arguments, 0, all, 2, arguments.length);
        cases.add("after", after, all);
    }

    private double position() {
        return random.nextInt(9) - 2 + random.nextInt(2) / 2.0;
    }

    private @Nullable Object value() {
        return switch (random.nextInt(9)) {
            case 0 -> true;
            case 1 -> new LuaTable();
            case 2 -> NumberCases.any(random);
            case 3 -> LuaString.of("12");
            case 4 -> null;
            default -> LuaString.of("abcdef".substring(random.nextInt(6)));
        };
    }

    private LuaTable values(boolean sameType) {
        LuaTable table = new LuaTable();
        int kind = random.nextInt(2);
        for (int i = random.nextInt(7); i > 0; i--) {
            Object value = value();
            if (sameType) {
                value = kind == 0 ? (Object) NumberCases.any(random) : LuaString.of("a" + value);
            }
            table.set(i, value == null ? (Object) 0.0 : value);
        }
        return table;
    }

    @Test
    void shouldChangeTablesLikeLua() {
        while (cases.count() < CASES) {
            LuaTable table = values(random.nextBoolean());
            switch (random.nextInt(12)) {
                case 0 -> change("insert", table, orNil(value()));
                case 1 -> change("insert", table, position(), value());
                case 2 -> change("remove", table);
                case 3 -> change("remove", table, position());
                case 4 -> change("concat", table, value());
                case 5 -> change("concat", table, LuaString.of("--"), position(), position());
                case 6 -> change(random.nextBoolean() ? "getn" : "maxn", table);
                case 7 -> change("setn", table, value());
                case 8 -> change("insert", table, value(), value(), value());
                case 9 ->
                    change(
                            random.nextBoolean() ? "foreach" : "foreachi",
                            table,
                            new LuaCases.Literal("function(k, v) if k == 3 then return v end end", (JavaFunction)
                                    call -> call.returns(call.number(1) == 3 ? call.get(2) : null)));
                default -> change("sort", table);
            }
        }
        for (String name :
                List.of("insert", "remove", "concat", "sort", "getn", "maxn", "setn", "foreach", "foreachi")) {
            cases.add("table." + name, library.get(name), 1.0, 2.0);
            cases.add("table." + name, library.get(name), new LuaTable(), true);
            cases.add("table." + name, library.get(name));
        }
        cases.compare();
    }
}
