package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.rewrite.ClassContext;
import io.clusterjar.agent.internal.rewrite.Hook;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Makes sure that a thread can be stopped. It calls one hook at the start of each {@code catch} block, and another
 * before each backward jump. It leaves {@code finally} blocks alone, because they release monitors and locks.
 */
final class UnwindVisitor extends ClassVisitor {
    private final ClassContext context;
    private final Hook onCatch;
    private final @Nullable Hook onLoop;

    UnwindVisitor(ClassVisitor next, ClassContext context, Hook onCatch, @Nullable Hook onLoop) {
        super(Opcodes.ASM9, next);
        this.context = context;
        this.onCatch = onCatch;
        this.onLoop = onLoop;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] exceptions) {
        return new Code(super.visitMethod(access, name, descriptor, generic, exceptions));
    }

    private record CatchBlock(Label start, Label end, Label handler) {}

    private final class Code extends MethodVisitor {
        private final List<CatchBlock> catchBlocks = new ArrayList<>();
        private final Set<Label> passed = new HashSet<>();
        private boolean atHandler;

        Code(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
            if (type != null) {
                catchBlocks.add(new CatchBlock(start, end, handler));
            }
            super.visitTryCatchBlock(start, end, handler, type);
        }

        @Override
        public void visitLabel(Label label) {
            super.visitLabel(label);
            passed.add(label);
            atHandler = isHandler(label);
        }

        /** Returns false for a handler that covers itself, which would catch the hook's error for ever. */
        private boolean isHandler(Label label) {
            boolean found = false;
            for (CatchBlock block : catchBlocks) {
                if (block.handler().equals(label)) {
                    if (passed.contains(block.start()) && !passed.contains(block.end())) {
                        return false;
                    }
                    found = true;
                }
            }
            return found;
        }

        // The call must follow the handler's frame, if it has one. A handler first stores or drops the exception.

        @Override
        public void visitVarInsn(int opcode, int slot) {
            emitAtHandler();
            super.visitVarInsn(opcode, slot);
        }

        @Override
        public void visitInsn(int opcode) {
            emitAtHandler();
            super.visitInsn(opcode);
        }

        private void emitAtHandler() {
            if (atHandler) {
                atHandler = false;
                onCatch.emit(mv, context.inJdk());
            }
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            if (onLoop != null && passed.contains(target)) {
                onLoop.emit(mv, context.inJdk());
            }
            super.visitJumpInsn(opcode, target);
        }
    }
}
