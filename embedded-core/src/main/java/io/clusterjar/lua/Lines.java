package io.clusterjar.lua;

import io.clusterjar.lua.compiler.Opcode;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Calls a {@link LineListener} before each line. A hooked function executes an array filled with {@link Opcode#LINE}.
 * After the hook has run, only the next real instruction is patched in. Functions without a hook therefore have no
 * overhead.
 */
final class Lines {
    private static final int[] NOTHING = {};

    private final LineListener listener;
    /** The array and range that currently hold a real instruction. */
    private int[] shownIn = NOTHING;

    private int shownFrom;
    private int shownTo;
    /** The frame and pc of the previous instruction. */
    private @Nullable Frame frame;

    private int at;
    /** The frame that is paused before a line. That line is not reported again. */
    private @Nullable Frame paused;

    Lines(LineListener listener) {
        this.listener = listener;
    }

    /** Returns the initial code array of a hooked function. */
    static int[] hidden(int length) {
        int[] hidden = new int[length];
        Arrays.fill(hidden, Opcode.LINE);
        return hidden;
    }

    /** Runs the hook for the instruction at {@code pc}. Returns true to pause; otherwise patches the instruction in. */
    boolean pauseBefore(Frame next, int pc, boolean possible) {
        Code code = next.closure.code;
        int[] lines = code.prototype.lines();
        int before = next == frame ? at : next.pc - 1; // after a return, the previous instruction is the call
        boolean begins = pc == 0 || pc <= before || lines[pc] != lines[before];
        frame = next;
        at = pc;
        next.pc = pc + 1; // for the position of errors
        if (next == paused) {
            paused = null;
            listener.goesOn();
        } else if (begins && listener.pausesBefore(code.prototype.chunk(), lines[pc], possible) && possible) {
            next.pc = pc;
            paused = next;
            return true;
        }
        show(code, pc);
        return false;
    }

    private void show(Code code, int pc) {
        Arrays.fill(shownIn, shownFrom, shownTo, Opcode.LINE);
        shownIn = code.running;
        shownFrom = pc;
        shownTo = pc + 1 + wordsAfter(code.instructions[pc]);
        System.arraycopy(code.instructions, pc, shownIn, pc, shownTo - pc);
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
