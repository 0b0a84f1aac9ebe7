package io.clusterjar.lua;

import org.jspecify.annotations.Nullable;

/**
 * A captured variable. While open, it refers to a register of the declaring frame. Once closed, it has its own storage.
 */
final class Upvalue {
    @Nullable
    Object[] refs;

    double[] numbers;
    int at;
    /** The frame's next open upvalue, in descending register order. */
    @Nullable
    Upvalue next;

    Upvalue(CallFrame frame, int register, @Nullable Upvalue next) {
        refs = frame.refs;
        numbers = frame.numbers;
        at = register;
        this.next = next;
    }

    void close() {
        refs = new Object[] {refs[at]};
        numbers = new double[] {numbers[at]};
        at = 0;
        next = null;
    }
}
