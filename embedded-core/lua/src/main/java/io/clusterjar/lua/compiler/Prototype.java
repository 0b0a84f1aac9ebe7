package io.clusterjar.lua.compiler;

import io.clusterjar.lua.value.LuaString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A compiled function. Immutable, so closures and VMs can share it.
 *
 * @param chunk the source name used in error messages
 * @param line the first line; 0 for a main chunk
 * @param parameters the number of named parameters
 * @param needsArg true if the varargs are also collected in the local table {@code arg}
 * @param code the {@link Opcode} instructions
 * @param lines the source line of each instruction
 * @param constants nil, booleans, numbers and strings
 * @param functions the nested functions
 * @param locals the local variables in declaration order
 * @param upvalues the names of the captured variables
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and the VM reads the arrays without copying
public record Prototype(
        String chunk,
        int line,
        int lastLine,
        int parameters,
        boolean isVararg,
        boolean needsArg,
        int registers,
        int[] code,
        int[] lines,
        @Nullable Object[] constants,
        Prototype[] functions,
        List<Local> locals,
        List<LuaString> upvalues) {

    /** A local variable and the pc range in which it is active. */
    public record Local(LuaString name, int from, int to) {}

    /** Returns the name of the local in a register at {@code pc}, or null. */
    public @Nullable LuaString localName(int register, int pc) {
        int left = register;
        for (Local local : locals) {
            if (local.from > pc) {
                break;
            }
            if (pc < local.to && left-- == 0) {
                return local.name;
            }
        }
        return null;
    }
}
