package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaString;

/**
 * The settings of one {@code cjson} instance. Each function applies its arguments, if any, and returns the current
 * values.
 */
final class JsonSettings {
    /** The handling of NaN and infinity. */
    enum InvalidNumbers {
        OFF("off"),
        ON("on"),
        NULL("null");

        private final String text;

        InvalidNumbers(String text) {
            this.text = text;
        }
    }

    /** The precision of Lua's own number format. */
    static final int MAX_PRECISION = 14;

    /** The metatable field that marks a table as an array. */
    static final String ARRAY_MARK = "__is_cjson_array";

    boolean encodeMarkedArrays;
    boolean markDecodedArrays;
    boolean sparseAsObject;
    int sparseRatio = 2;
    int sparseSafe = 10;
    int encodeMaxDepth = 1000;
    int decodeMaxDepth = 1000;
    int precision = MAX_PRECISION;
    InvalidNumbers encodeInvalid = InvalidNumbers.OFF;
    boolean decodeInvalid = true;
    private boolean keepBuffer = true;

    void encodeSparseArray(LuaCall call) {
        checkArgumentCount(call, 3);
        sparseAsObject = booleanOption(call, sparseAsObject);
        sparseRatio = integer(call, 2, sparseRatio, 0, Integer.MAX_VALUE);
        sparseSafe = integer(call, 3, sparseSafe, 0, Integer.MAX_VALUE);
        call.returns(sparseAsObject, (double) sparseRatio, (double) sparseSafe);
    }

    void encodeMaxDepth(LuaCall call) {
        checkArgumentCount(call, 1);
        encodeMaxDepth = integer(call, 1, encodeMaxDepth, 1, Integer.MAX_VALUE);
        call.returns(encodeMaxDepth);
    }

    void decodeMaxDepth(LuaCall call) {
        checkArgumentCount(call, 1);
        decodeMaxDepth = integer(call, 1, decodeMaxDepth, 1, Integer.MAX_VALUE);
        call.returns(decodeMaxDepth);
    }

    void encodeNumberPrecision(LuaCall call) {
        checkArgumentCount(call, 1);
        precision = integer(call, 1, precision, 1, MAX_PRECISION);
        call.returns(precision);
    }

    /** Stores the setting, which has no effect: buffers are never reused. */
    void encodeKeepBuffer(LuaCall call) {
        checkArgumentCount(call, 1);
        keepBuffer = booleanOption(call, keepBuffer);
        call.returns((Object) keepBuffer);
    }

    void encodeInvalidNumbers(LuaCall call) {
        checkArgumentCount(call, 1);
        encodeInvalid = option(call, encodeInvalid, InvalidNumbers.NULL);
        call.returns(
                encodeInvalid == InvalidNumbers.NULL
                        ? LuaString.of("null")
                        : (Object) (encodeInvalid == InvalidNumbers.ON));
    }

    void decodeInvalidNumbers(LuaCall call) {
        checkArgumentCount(call, 1);
        decodeInvalid = booleanOption(call, decodeInvalid);
        call.returns((Object) decodeInvalid);
    }

    void decodeArrayWithArrayMt(LuaCall call) {
        checkArgumentCount(call, 1);
        markDecodedArrays = booleanOption(call, markDecodedArrays);
        call.returns((Object) markDecodedArrays);
    }

    private static void checkArgumentCount(LuaCall call, int max) {
        if (call.count() > max) {
            throw call.argumentError(max + 1, "found too many arguments");
        }
    }

    private static int integer(LuaCall call, int index, int current, int min, int max) {
        if (!call.has(index)) {
            return current;
        }
        int value = (int) call.integer(index);
        if (value < min || value > max) { // Redis always reports argument 1
            throw call.argumentError(1, "expected integer between " + min + " and " + max);
        }
        return value;
    }

    private static boolean booleanOption(LuaCall call, boolean current) {
        InvalidNumbers option = option(call, current ? InvalidNumbers.ON : InvalidNumbers.OFF, InvalidNumbers.ON);
        return option == InvalidNumbers.ON;
    }

    /** Parses the first argument as a boolean or as the name of an option up to {@code last}. */
    private static InvalidNumbers option(LuaCall call, InvalidNumbers current, InvalidNumbers last) {
        if (!call.has(1)) {
            return current;
        } else if (call.get(1) instanceof Boolean flag) {
            return flag ? InvalidNumbers.ON : InvalidNumbers.OFF;
        }
        String name = call.string(1).toString();
        int end = name.indexOf('\0'); // truncate like a C string
        name = end < 0 ? name : name.substring(0, end);
        for (InvalidNumbers option : InvalidNumbers.values()) {
            if (option.compareTo(last) <= 0 && option.text.equals(name)) {
                return option;
            }
        }
        throw call.argumentError(1, "invalid option '" + name + "'");
    }
}
