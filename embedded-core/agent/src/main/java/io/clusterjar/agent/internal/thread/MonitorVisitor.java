package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.rewrite.ClassContext;
import io.clusterjar.agent.internal.rewrite.Hook;
import io.clusterjar.agent.internal.rewrite.Origin;
import java.util.Arrays;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Calls a hook before each monitor is entered. The body of a synchronized method moves to a private synchronized
 * method, so that the hook can run first. The original method keeps its name and annotations.
 *
 * <p>The application's own classes use {@link PrivateMonitors}.
 */
final class MonitorVisitor extends ClassVisitor {
    private static final String BODY_SUFFIX = "$synchronized";

    private final ClassContext context;
    private final Hook beforeEnter;
    private final Hook substitute;
    private final boolean substitutes;
    private boolean changesModifiers;

    MonitorVisitor(ClassVisitor next, ClassContext context, Hook beforeEnter, Hook substitute) {
        super(Opcodes.ASM9, next);
        this.context = context;
        this.beforeEnter = beforeEnter;
        this.substitute = substitute;
        this.substitutes = context.origin() == Origin.APPLICATION;
    }

    @Override
    public void visitEnd() {
        if (changesModifiers) {
            SerialVersion.preserve(context, cv);
        }
        super.visitEnd();
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] exceptions) {
        boolean split = (access & (Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_NATIVE)) == Opcodes.ACC_SYNCHRONIZED;
        changesModifiers |= split;
        int outerAccess = split ? access & ~Opcodes.ACC_SYNCHRONIZED : access;
        return new MethodVisitor(Opcodes.ASM9, super.visitMethod(outerAccess, name, descriptor, generic, exceptions)) {
            @Override
            public void visitCode() {
                if (split) {
                    boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
                    boolean wrapperLocks = isStatic && substitutes;
                    if (wrapperLocks) {
                        emitLockingWrapper(mv, name, descriptor);
                    } else {
                        emitWrapper(mv, isStatic, name, descriptor);
                    }
                    int kept = access & (Opcodes.ACC_STATIC | Opcodes.ACC_STRICT);
                    int bodyAccess = kept
                            | Opcodes.ACC_PRIVATE
                            | Opcodes.ACC_SYNTHETIC
                            | (wrapperLocks ? 0 : Opcodes.ACC_SYNCHRONIZED);
                    mv = cv.visitMethod(bodyAccess, name + BODY_SUFFIX, descriptor, null, exceptions);
                }
                super.visitCode();
            }

            @Override
            public void visitInsn(int opcode) {
                if (substitutes && (opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT)) {
                    substitute.emit(mv, false);
                }
                if (opcode == Opcodes.MONITORENTER) {
                    super.visitInsn(Opcodes.DUP);
                    beforeEnter.emit(mv, context.inJdk());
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
        callBody(code, isStatic, name, descriptor);
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    /** Emits a static method that calls the body while it holds the substitute of the class' monitor. */
    private void emitLockingWrapper(MethodVisitor code, String name, String descriptor) {
        int lockSlot = (Type.getArgumentsAndReturnSizes(descriptor) >> 2) - 1;
        Label start = new Label();
        Label end = new Label();
        Label handler = new Label();
        code.visitCode();
        code.visitTryCatchBlock(start, end, handler, null);
        loadOwnClass(code);
        substitute.emit(code, false);
        code.visitInsn(Opcodes.DUP);
        beforeEnter.emit(code, false);
        code.visitInsn(Opcodes.DUP);
        code.visitVarInsn(Opcodes.ASTORE, lockSlot);
        code.visitInsn(Opcodes.MONITORENTER);
        code.visitLabel(start);
        callBody(code, true, name, descriptor);
        code.visitVarInsn(Opcodes.ALOAD, lockSlot);
        code.visitInsn(Opcodes.MONITOREXIT);
        code.visitLabel(end);
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        code.visitLabel(handler);
        if (context.version() >= Opcodes.V1_6) {
            Object[] locals = new Object[lockSlot + 1];
            Arrays.fill(locals, Opcodes.TOP);
            locals[lockSlot] = "java/lang/Object";
            code.visitFrame(Opcodes.F_FULL, locals.length, locals, 1, new Object[] {"java/lang/Throwable"});
        }
        code.visitVarInsn(Opcodes.ALOAD, lockSlot);
        code.visitInsn(Opcodes.MONITOREXIT);
        code.visitInsn(Opcodes.ATHROW);
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    private void callBody(MethodVisitor code, boolean isStatic, String name, String descriptor) {
        int slot = isStatic ? 0 : 1;
        for (Type argument : Type.getArgumentTypes(descriptor)) {
            code.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
            slot += argument.getSize();
        }
        int invoke = isStatic ? Opcodes.INVOKESTATIC : Opcodes.INVOKESPECIAL;
        code.visitMethodInsn(invoke, context.name(), name + BODY_SUFFIX, descriptor, false);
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
