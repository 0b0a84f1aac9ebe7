package io.clusterjar.agent.internal.rewrite;

import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A rule that adds a call of a hook to the body of one JDK or library method. See {@link Rules#onEntry}. */
public final class Patch {
    enum Kind {
        ON_ENTRY,
        ON_RETURN,
        RETURN_IF
    }

    final Member target;
    final Kind kind;
    final List<Hook> hooks;
    final List<Hook> values;
    boolean required = true;
    volatile boolean found;

    Patch(Member target, Kind kind, List<Hook> hooks, List<Hook> values) {
        this.target = target;
        this.kind = kind;
        this.hooks = hooks;
        this.values = values;
    }

    /** Accepts a JDK without the whole class, or a version of a library without the method. */
    public Patch optional() {
        required = false;
        return this;
    }

    /** Emits the call. An early return needs a stack map frame unless the class file is older than Java 6. */
    void emit(MethodVisitor code, boolean isStatic, boolean inJdk, boolean withFrames) {
        // A constructor cannot pass its receiver before it has called super().
        boolean withReceiver = !isStatic && (!target.isConstructor() || kind == Kind.ON_RETURN);
        List<Type> operands = target.operands(withReceiver);
        int firstSlot = isStatic || withReceiver ? 0 : 1;
        if (kind != Kind.RETURN_IF) {
            call(code, hooks, operands, firstSlot, Type.VOID_TYPE, inJdk);
            return;
        }
        Type result = Type.getReturnType(target.descriptor());
        Label original = new Label();
        call(code, hooks, operands, firstSlot, Type.BOOLEAN_TYPE, inJdk);
        code.visitJumpInsn(Opcodes.IFEQ, original);
        if (!values.isEmpty()) {
            call(code, values, operands, firstSlot, result, inJdk);
        }
        code.visitInsn(result.getOpcode(Opcodes.IRETURN));
        code.visitLabel(original);
        if (withFrames) {
            code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        }
        // The original code may start with a frame, and two frames cannot share an offset.
        code.visitInsn(Opcodes.NOP);
    }

    private void call(
            MethodVisitor code, List<Hook> overloads, List<Type> operands, int firstSlot, Type result, boolean inJdk) {
        for (Hook hook : overloads) {
            if (hook.acceptsFirstOf(operands) && hook.returns(result)) {
                int slot = firstSlot;
                for (Type operand : operands.subList(0, hook.arity())) {
                    code.visitVarInsn(operand.getOpcode(Opcodes.ILOAD), slot);
                    slot += operand.getSize();
                }
                hook.emit(code, inJdk, result);
                return;
            }
        }
        throw new IllegalStateException("No overload of " + overloads.getFirst().method() + " fits " + target);
    }
}
