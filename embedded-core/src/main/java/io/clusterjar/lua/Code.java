package io.clusterjar.lua;

import io.clusterjar.lua.compiler.Prototype;
import io.clusterjar.lua.value.LuaString;
import org.jspecify.annotations.Nullable;

/** A prototype prepared for execution, with its constants in register layout. Shared by all its closures. */
final class Code {
    final Prototype prototype;
    /** The chunk name: {@code @file}, {@code =name} or the source text. */
    final LuaString source;

    final int[] instructions;
    /**
     * The array that the interpreter executes. It is {@link #instructions} unless a {@link Lines} hook is installed.
     */
    final int[] running;
    /** Same layout as {@link Frame#refs}. */
    final @Nullable Object[] constants;

    final double[] numbers;
    final Code[] functions;

    Code(Prototype prototype, LuaString source, boolean watched) {
        this.source = source;
        this.prototype = prototype;
        instructions = prototype.code();
        running = watched ? Lines.hidden(instructions.length) : instructions;
        @Nullable Object[] values = prototype.constants();
        constants = new Object[values.length];
        numbers = new double[values.length];
        for (int i = 0; i < values.length; i++) {
            Frame.put(constants, numbers, i, values[i]);
        }
        functions = new Code[prototype.functions().length];
        for (int i = 0; i < functions.length; i++) {
            functions[i] = new Code(prototype.functions()[i], source, watched);
        }
    }
}
