package io.clusterjar.lua;

import io.clusterjar.lua.compiler.Prototype;
import io.clusterjar.lua.value.LuaString;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stack frame as a debugger shows it.
 *
 * @param line the current or next line
 * @param name the name under which the function was called, or null
 * @param variables the active locals in declaration order
 */
public record StackLevel(int line, @Nullable String name, List<Variable> variables) {
    public record Variable(String name, @Nullable Object value) {}

    /** Describes a frame of a paused script. */
    static StackLevel of(CallFrame frame, boolean innermost) {
        Prototype function = frame.closure.code.prototype;
        int pc = innermost ? frame.pc : frame.pc - 1; // outer frames are still in their call instruction
        List<Variable> variables = new ArrayList<>();
        LuaString name = function.localName(0, pc);
        while (name != null) {
            variables.add(new Variable(name.toString(), frame.get(variables.size())));
            name = function.localName(variables.size(), pc);
        }
        return new StackLevel(function.lines()[pc], functionName(frame), variables);
    }

    private static @Nullable String functionName(CallFrame frame) {
        if (frame.below == null || frame.origin != CallFrame.CallOrigin.CODE || frame.tailCalls > 0) {
            return null;
        }
        VariableName names = VariableName.ofCalled(frame.below);
        return names == null ? null : names.name();
    }
}
