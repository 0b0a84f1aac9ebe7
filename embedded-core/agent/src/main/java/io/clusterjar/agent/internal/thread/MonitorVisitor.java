package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.rewrite.ClassContext;
import io.clusterjar.agent.internal.rewrite.Hook;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Calls a hook before each monitor is entered. The body of a synchronized method moves to a private synchronized
 * method, so that the hook can run first. The original method keeps its name and annotations.
 */
final class MonitorVisitor extends ClassVisitor {
    private static final String BODY_SUFFIX = "$synchronized";

    private final ClassContext context;
    private final Hook beforeEnter;

    MonitorVisitor(ClassVisitor next, ClassContext context, Hook beforeEnter) {
        super(Opcodes.ASM9, next);
        this.context = context;
        this.beforeEnter = beforeEnter;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] exceptions) {
        boolean split = (access & (Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_NATIVE)) == Opcodes.ACC_SYNCHRONIZED;
        int outerAccess = split ? access & ~Opcodes.ACC_SYNCHRONIZED : access;
        return new MethodVisitor(Opcodes.ASM9, super.visitMethod(outerAccess, name, descriptor, generic, exceptions)) {
            @Override
            public void visitCode() {
                if (split) {
                    emitWrapper(mv, (access & Opcodes.ACC_STATIC) != 0, name, descriptor);
                    int kept = access & (Opcodes.ACC_STATIC | Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_STRICT);
                    int bodyAccess = kept | Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC;
                    mv = cv.visitMethod(bodyAccess, name + BODY_SUFFIX, descriptor, null, exceptions);
                }
                super.visitCode();
            }

            @Override
            public void visitInsn(int opcode) {
                if (opcode == Opcodes.MONITORENTER) {
                    super.visitInsn(Opcodes.DUP);
                    beforeEnter.emit(mv, false);
                }
                super.visitInsn(opcode);
            }
        };
    }

    private void emitWrapper(MethodVisitor code, boolean isStatic, String name, String descriptor) {
        code.visitCode();
        if (isStatic) {
            loadOwnClass(code);
        } else {
            code.visitVarInsn(Opcodes.ALOAD, 0);
            code.visitInsn(Opcodes.DUP);
        }
        beforeEnter.emit(code, false);
        int slot = isStatic ? 0 : 1;
        for (Type argument : Type.getArgumentTypes(descriptor)) {
            code.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
            slot += argument.getSize();
        }
        int invoke = isStatic ? Opcodes.INVOKESTATIC : Opcodes.INVOKESPECIAL;
        code.visitMethodInsn(invoke, context.name(), name + BODY_SUFFIX, descriptor, false);
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    private void loadOwnClass(MethodVisitor code) {
        Type self = Type.getObjectType(context.name());
        if (context.version() >= Opcodes.V1_5) {
            code.visitLdcInsn(self);
        } else { // older class files have no class constants
            code.visitLdcInsn(self.getClassName());
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC, "java/lang/Class", "forName", "(Ljava/lang/String;)Ljava/lang/Class;", false);
        }
    }
}
