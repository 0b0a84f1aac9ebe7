package io.clusterjar.lua;

import io.clusterjar.lua.compiler.Prototype;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaString;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code string.dump}: a function in the binary format of Lua 5.1 on a 64-bit little-endian machine. As in
 * Redis, no function loads this format.
 */
final class BinaryChunk {
    /** Signature, version, format, byte order, the sizes of int, size_t, instruction and number, and number kind. */
    private static final byte[] HEADER = {27, 'L', 'u', 'a', 0x51, 0, 1, 4, 8, 4, 8, 0};

    private static final int NIL = 0;
    private static final int BOOLEAN = 1;
    private static final int NUMBER = 3;
    private static final int STRING = 4;

    private static final int DECLARES_ARG = 1;
    private static final int IS_VARARG = 2;
    private static final int NEEDS_ARG = 4;

    /** The buffer doubles as it grows, and is copied once. */
    private static final int ALLOCATED_PER_BYTE = 3;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final LuaCall call;

    private BinaryChunk(LuaCall call) {
        this.call = call;
    }

    static LuaString of(Prototype function, LuaString source, LuaCall call) {
        BinaryChunk chunk = new BinaryChunk(call);
        chunk.out.writeBytes(HEADER);
        chunk.string(source);
        chunk.function(function);
        return LuaString.of(chunk.out.toByteArray());
    }

    /** Writes a function after its source name. The compiler limits the depth of the recursion. */
    private void function(Prototype function) {
        integer(function.line());
        integer(function.lastLine());
        out.write(function.upvalues().size());
        out.write(function.parameters());
        out.write(varargFlags(function));
        out.write(function.registers());
        integers(function.code());
        integer(function.constants().length);
        for (Object constant : function.constants()) {
            constant(constant);
        }
        integer(function.functions().length);
        for (Prototype nested : function.functions()) {
            littleEndian(0, Long.BYTES); // no source name: it is that of the enclosing function
            function(nested);
        }
        integers(function.lines());
        integer(function.locals().size());
        for (Prototype.Local local : function.locals()) {
            string(local.name());
            integer(local.from());
            integer(local.to());
        }
        integer(function.upvalues().size());
        function.upvalues().forEach(this::string);
    }

    private static int varargFlags(Prototype function) {
        if (!function.isVararg()) {
            return 0;
        }
        boolean isMainChunk = function.line() == 0;
        return IS_VARARG | (isMainChunk ? 0 : DECLARES_ARG) | (function.needsArg() ? NEEDS_ARG : 0);
    }

    private void constant(@Nullable Object value) {
        switch (value) {
            case LuaString text -> {
                out.write(STRING);
                string(text);
            }
            case Double number -> {
                out.write(NUMBER);
                littleEndian(Double.doubleToRawLongBits(number), Long.BYTES);
            }
            case Boolean truth -> {
                out.write(BOOLEAN);
                out.write(truth ? 1 : 0);
            }
            case null, default -> out.write(NIL);
        }
    }

    private void string(LuaString text) {
        call.trackAllocation((long) ALLOCATED_PER_BYTE * text.length());
        littleEndian(text.length() + 1L, Long.BYTES);
        out.writeBytes(text.bytes());
        out.write(0);
    }

    private void integers(int[] values) {
        call.trackAllocation((long) ALLOCATED_PER_BYTE * Integer.BYTES * values.length);
        integer(values.length);
        for (int value : values) {
            integer(value);
        }
    }

    private void integer(int value) {
        littleEndian(value, Integer.BYTES);
    }

    private void littleEndian(long value, int lengthBytes) {
        for (int i = 0; i < lengthBytes; i++) {
            out.write((int) (value >>> (Byte.SIZE * i)));
        }
    }
}
