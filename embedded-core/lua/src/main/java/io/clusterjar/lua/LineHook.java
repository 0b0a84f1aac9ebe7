package io.clusterjar.lua;

import io.clusterjar.lua.compiler.Opcode;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Calls a {@link LineListener} before each line. A hooked function executes an array filled with {@link Opcode#LINE}.
 * After the hook has run, only the next real instruction is patched in. Functions without a hook therefore have no
 * overhead.
 */
final class LineHook {
    private static final int[] EMPTY = {};

    private final LineListener listener;
    /** The array and range that currently hold a real instruction. */
    private int[] patchedCode = EMPTY;

    private int patchedFrom;
    private int patchedTo;
    /** The frame and pc of the previous instruction. */
    private @Nullable CallFrame frame;

    private int lastPc;
    /** The frame that is paused before a line. That line is not reported again. */
    private @Nullable CallFrame paused;

    LineHook(LineListener listener) {
        this.listener = listener;
    }

    /** Returns the initial code array of a hooked function. */
    static int[] trapCode(int length) {
        int[] code = new int[length];
        Arrays.fill(code, Opcode.LINE);
        return code;
    }

    /** Runs the hook for the instruction at {@code pc}. Returns true to pause; otherwise patches the instruction in. */
    boolean beforeInstruction(CallFrame next, int pc, boolean canPause) {
        LinkedPrototype code = next.closure.code;
        int[] lines = code.prototype.lines();
        int before = next == frame ? lastPc : next.pc - 1; // after a return, the previous instruction is the call
        boolean newLine = pc == 0 || pc <= before || lines[pc] != lines[before];
        frame = next;
        lastPc = pc;
        next.pc = pc + 1; // for the position of errors
        if (next == paused) {
            paused = null;
            listener.onResume();
        } else if (newLine && listener.onLine(code.prototype.chunk(), lines[pc], canPause) && canPause) {
            next.pc = pc;
            paused = next;
            return true;
        }
        patch(code, pc);
        return false;
    }

    private void patch(LinkedPrototype code, int pc) {
        Arrays.fill(patchedCode, patchedFrom, patchedTo, Opcode.LINE);
        patchedCode = code.executable;
        patchedFrom = pc;
        patchedTo = pc + 1 + wordsAfter(code.instructions[pc]);
        System.arraycopy(code.instructions, pc, patchedCode, pc, patchedTo - pc);
    }

    /** Returns the number of following words that the interpreter reads as part of the instruction. */
    private static int wordsAfter(int instruction) {
        int opcode = Opcode.of(instruction);
        boolean takesNext = Opcode.isTest(opcode)
                || opcode == Opcode.TFORLOOP
                || opcode == Opcode.SETLIST && Opcode.c(instruction) == 0;
        return takesNext ? 1 : 0;
    }
}
