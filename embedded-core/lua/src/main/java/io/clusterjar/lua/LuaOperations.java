package io.clusterjar.lua;

import io.clusterjar.lua.compiler.Arithmetic;
import io.clusterjar.lua.compiler.Opcode;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaPointer;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import io.clusterjar.lua.value.LuaType;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** The slow paths of operators: coercions, metamethods and type errors. */
final class LuaOperations {
    private static final int MAX_LOOPS = 100;
    private static final long FIRST_ADDRESS = 0x7f5a_0000_0000L;
    private static final LuaString INDEX = LuaString.of("__index");
    private static final LuaString NEW_INDEX = LuaString.of("__newindex");
    private static final LuaString CALL = LuaString.of("__call");
    private static final LuaString EQUAL = LuaString.of("__eq");
    private static final LuaString LESS = LuaString.of("__lt");
    private static final LuaString LESS_OR_EQUAL = LuaString.of("__le");
    private static final LuaString CONCAT = LuaString.of("__concat");
    private static final LuaString LENGTH = LuaString.of("__len");
    private static final LuaString MINUS = LuaString.of("__unm");
    private static final LuaString[] ARITHMETIC = {
        LuaString.of("__add"),
        LuaString.of("__sub"),
        LuaString.of("__mul"),
        LuaString.of("__div"),
        LuaString.of("__mod"),
        LuaString.of("__pow")
    };

    /** Marks an operand that is a constant or otherwise not in a register. */
    static final int NO_REGISTER = -1;

    private final LuaVm lua;
    /** The addresses that {@code tostring} has assigned to live objects. The keys compare by identity. */
    private final Map<Object, Long> addresses = new WeakHashMap<>();

    private long nextAddress = FIRST_ADDRESS;

    LuaOperations(LuaVm lua) {
        this.lua = lua;
    }

    @Nullable
    LuaTable metatable(@Nullable Object value) {
        if (value instanceof LuaTable table) {
            return table.metatable();
        }
        return value instanceof LuaString ? lua.stringMetatable() : null;
    }

    private @Nullable Object metamethod(@Nullable Object value, LuaString name) {
        LuaTable metatable = metatable(value);
        return metatable == null ? null : metatable.get(name);
    }

    private @Nullable Object callForResult(@Nullable Object function, @Nullable Object... arguments) {
        @Nullable Object[] results = lua.invoke(function, arguments);
        return results.length == 0 ? null : results[0];
    }

    /** Returns an error prefixed with the script position, unless a Java function is running. */
    LuaError error(String message) {
        Coroutine running = lua.running();
        CallFrame frame = running.top;
        return new LuaError(frame == null || running.javaCalls > 0 ? message : frame.where() + message);
    }

    /** Returns an error such as {@code attempt to index local 'x' (a nil value)}. */
    private LuaError typeError(@Nullable Object value, int register, String operation) {
        CallFrame frame = lua.running().top;
        VariableName names = register < 0 || frame == null ? null : VariableName.of(frame, register);
        LuaType type = LuaType.of(value);
        return error(
                names == null
                        ? "attempt to " + operation + " a " + type + " value"
                        : "attempt to " + operation + " " + names.kind() + " '" + names.name() + "' (a " + type
                                + " value)");
    }

    private static int registerOf(int operand) {
        return operand < Opcode.CONSTANT ? operand : NO_REGISTER;
    }

    /** Returns {@code object[key]}. {@code register} holds the object and is used for error messages. */
    @Nullable
    Object index(@Nullable Object object, @Nullable Object key, int register) {
        Object target = object;
        for (int loop = 0; loop < MAX_LOOPS; loop++) {
            Object handler;
            if (target instanceof LuaTable table) {
                Object value = table.get(key);
                if (value != null || table.metatable() == null) {
                    return value;
                }
                handler = metamethod(table, INDEX);
                if (handler == null) {
                    return null;
                }
            } else {
                handler = metamethod(target, INDEX);
                if (handler == null) {
                    throw typeError(target, loop == 0 ? register : NO_REGISTER, "index");
                }
            }
            if (handler instanceof LuaFunction) {
                return callForResult(handler, target, key);
            }
            target = handler;
        }
        throw error("loop in gettable");
    }

    /** Assigns {@code object[key] = value}. */
    void setIndex(@Nullable Object object, @Nullable Object key, @Nullable Object value, int register) {
        Object target = object;
        for (int loop = 0; loop < MAX_LOOPS; loop++) {
            Object handler;
            if (target instanceof LuaTable table) {
                if (table.isReadOnly()) {
                    throw error("Attempt to modify a readonly table");
                }
                int slot = slotOf(table, key);
                if (table.valueAt(slot) != null || table.metatable() == null) {
                    table.put(slot, value);
                    return;
                }
                handler = metamethod(table, NEW_INDEX);
                if (handler == null) {
                    table.put(slot, value);
                    return;
                }
            } else {
                handler = metamethod(target, NEW_INDEX);
                if (handler == null) {
                    throw typeError(target, loop == 0 ? register : NO_REGISTER, "index");
                }
            }
            if (handler instanceof LuaFunction) {
                lua.invoke(handler, target, key, value);
                return;
            }
            target = handler;
        }
        throw error("loop in settable");
    }

    private int slotOf(LuaTable table, @Nullable Object key) {
        if (key == null) {
            throw error("table index is nil");
        } else if (key instanceof Double number && number.isNaN()) {
            throw error("table index is NaN");
        }
        int before = table.slots();
        int slot = table.slot(key);
        lua.trackAllocation(table.grownBytes(before));
        return slot;
    }

    static @Nullable Double number(@Nullable Object value) {
        if (value instanceof Double number) {
            return number;
        }
        return value instanceof LuaString string ? LuaNumbers.parse(string) : null;
    }

    /** Evaluates {@link Opcode#ADD} to {@link Opcode#POW} when an operand is not a number. */
    @Nullable
    Object arithmetic(CallFrame frame, int instruction) {
        int opcode = Opcode.of(instruction);
        int b = Opcode.b(instruction);
        int c = Opcode.c(instruction);
        Object left = frame.operand(b);
        Object right = frame.operand(c);
        Double x = number(left);
        Double y = number(right);
        if (x != null && y != null) {
            return calculate(opcode, x, y);
        }
        LuaString event = ARITHMETIC[opcode - Opcode.ADD];
        Object handler = metamethod(left, event);
        if (handler == null) {
            handler = metamethod(right, event);
        }
        if (handler == null) {
            boolean leftInvalid = x == null;
            throw typeError(leftInvalid ? left : right, registerOf(leftInvalid ? b : c), "perform arithmetic on");
        }
        return callForResult(handler, left, right);
    }

    static double calculate(int opcode, double x, double y) {
        return switch (opcode) {
            case Opcode.ADD -> Arithmetic.add(x, y);
            case Opcode.SUB -> Arithmetic.subtract(x, y);
            case Opcode.MUL -> Arithmetic.multiply(x, y);
            case Opcode.DIV -> Arithmetic.divide(x, y);
            case Opcode.MOD -> Arithmetic.mod(x, y);
            default -> Arithmetic.pow(x, y);
        };
    }

    @Nullable
    Object minus(@Nullable Object value, int register) {
        Double number = number(value);
        if (number != null) {
            return -number;
        }
        Object handler = metamethod(value, MINUS);
        if (handler == null) {
            throw typeError(value, register, "perform arithmetic on");
        }
        return callForResult(handler, value, value);
    }

    @Nullable
    Object length(@Nullable Object value, int register) {
        if (value instanceof LuaTable table) {
            return (double) table.length();
        } else if (value instanceof LuaString string) {
            return (double) string.length();
        }
        Object handler = metamethod(value, LENGTH);
        if (handler == null) {
            throw typeError(value, register, "get length of");
        }
        return callForResult(handler, value, null);
    }

    static boolean isTrue(@Nullable Object value) {
        return value != null && value != Boolean.FALSE;
    }

    static boolean rawEquals(@Nullable Object a, @Nullable Object b) {
        if (a instanceof Double x && b instanceof Double y) {
            return x.doubleValue() == y.doubleValue();
        }
        return a == b || a != null && a.equals(b);
    }

    boolean equal(@Nullable Object a, @Nullable Object b) {
        if (rawEquals(a, b)) {
            return true;
        }
        if (!(a instanceof LuaTable x) || !(b instanceof LuaTable y)) {
            return false;
        }
        Object handler = metamethod(x, EQUAL);
        if (handler == null || x.metatable() != y.metatable() && !rawEquals(handler, metamethod(y, EQUAL))) {
            return false;
        }
        return isTrue(callForResult(handler, a, b));
    }

    private @Nullable Object commonMetamethod(@Nullable Object a, @Nullable Object b, LuaString name) {
        Object handler = metamethod(a, name);
        return handler != null && rawEquals(handler, metamethod(b, name)) ? handler : null;
    }

    boolean less(@Nullable Object a, @Nullable Object b) {
        if (a instanceof Double x && b instanceof Double y) {
            return x < y;
        } else if (a instanceof LuaString x && b instanceof LuaString y) {
            return x.compareTo(y) < 0;
        }
        if (LuaType.of(a) == LuaType.of(b)) {
            Object handler = commonMetamethod(a, b, LESS);
            if (handler != null) {
                return isTrue(callForResult(handler, a, b));
            }
        }
        throw orderError(a, b);
    }

    boolean lessOrEqual(@Nullable Object a, @Nullable Object b) {
        if (a instanceof Double x && b instanceof Double y) {
            return x <= y;
        } else if (a instanceof LuaString x && b instanceof LuaString y) {
            return x.compareTo(y) <= 0;
        }
        if (LuaType.of(a) == LuaType.of(b)) {
            Object handler = commonMetamethod(a, b, LESS_OR_EQUAL);
            if (handler != null) {
                return isTrue(callForResult(handler, a, b));
            }
            handler = commonMetamethod(b, a, LESS); // a <= b is not (b < a)
            if (handler != null) {
                return !isTrue(callForResult(handler, b, a));
            }
        }
        throw orderError(a, b);
    }

    private LuaError orderError(@Nullable Object a, @Nullable Object b) {
        String x = LuaType.of(a).toString();
        String y = LuaType.of(b).toString();
        return error(
                x.charAt(2) == y.charAt(2) // luaG_ordererror compares only this character
                        ? "attempt to compare two " + x + " values"
                        : "attempt to compare " + x + " with " + y);
    }

    /** Concatenates registers {@code from} to {@code to}, from right to left. */
    @Nullable
    Object concat(CallFrame frame, int from, int to) {
        for (int i = from, end = to + 1; i < end; i++) {
            if (frame.refs[i] != CallFrame.NUMBER && !(frame.refs[i] instanceof LuaString)) {
                return concatWithHandlers(frame, from, to);
            }
        }
        return join(frame, from, to, plainText(frame, to));
    }

    private @Nullable Object concatWithHandlers(CallFrame frame, int from, int to) {
        Object right = frame.get(to);
        int next = to - 1;
        while (next >= from) {
            Object left = frame.get(next);
            if (!isText(left) || !isText(right)) {
                Object handler = metamethod(left, CONCAT);
                if (handler == null) {
                    handler = metamethod(right, CONCAT);
                }
                if (handler == null) {
                    boolean leftInvalid = !isText(left);
                    throw typeError(leftInvalid ? left : right, leftInvalid ? next : next + 1, "concatenate");
                }
                right = callForResult(handler, left, right);
                next--;
                continue;
            }
            int start = next;
            while (start > from && isText(frame.get(start - 1))) {
                start--;
            }
            right = join(frame, start, next + 1, plainText(right));
            next = start - 1;
        }
        return right;
    }

    private static boolean isText(@Nullable Object value) {
        return value instanceof LuaString || value instanceof Double;
    }

    private static LuaString plainText(@Nullable Object value) {
        return value instanceof Double number
                ? LuaNumbers.text(number)
                : (LuaString) java.util.Objects.requireNonNull(value);
    }

    private static LuaString plainText(CallFrame frame, int register) {
        return frame.refs[register] instanceof LuaString string ? string : LuaNumbers.text(frame.numbers[register]);
    }

    /** Joins the registers from {@code from} to before {@code end}, and {@code last}. */
    private LuaString join(CallFrame frame, int from, int end, LuaString last) {
        LuaString[] parts = new LuaString[end - from + 1];
        long length = last.length();
        for (int i = from; i < end; i++) {
            LuaString part = plainText(frame, i);
            parts[i - from] = part;
            length += part.length();
        }
        parts[parts.length - 1] = last;
        if (length > Integer.MAX_VALUE - 16) {
            throw error("string length overflow");
        }
        lua.trackAllocation(length);
        byte[] bytes = new byte[(int) length];
        int at = 0;
        for (LuaString part : parts) {
            System.arraycopy(part.bytes(), 0, bytes, at, part.length());
            at += part.length();
        }
        return LuaString.of(bytes);
    }

    /** Converts like {@code tostring}, ignoring {@code __tostring}. */
    LuaString text(@Nullable Object value) {
        if (isText(value)) {
            return plainText(value);
        } else if (value instanceof Boolean || value == null) {
            return LuaString.of(value == null ? "nil" : value.toString());
        } else if (value.equals(LuaPointer.NULL)) {
            return LuaString.of("userdata: (nil)"); // the output of C, which scripts use to recognise cjson.null
        }
        return LuaString.of(LuaType.of(value) + ": 0x" + Long.toHexString(address(value)));
    }

    /** Returns a unique fake address that is the same in every run. */
    private long address(Object object) {
        Long known = addresses.get(object);
        if (known == null) {
            known = nextAddress;
            addresses.put(object, known);
            nextAddress += 64;
        }
        return known;
    }

    /** Returns the {@code __call} metamethod of a value, or throws a type error. */
    Object callHandler(@Nullable Object value, int register) {
        Object handler = metamethod(value, CALL);
        if (!(handler instanceof LuaFunction)) {
            throw typeError(value, register, "call");
        }
        return handler;
    }
}
