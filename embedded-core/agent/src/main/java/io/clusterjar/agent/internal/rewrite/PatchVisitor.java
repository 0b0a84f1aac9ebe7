package io.clusterjar.agent.internal.rewrite;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Applies the {@link Patch} rules of one class. */
final class PatchVisitor extends ClassVisitor {
    private final ClassContext context;
    private final List<Patch> patches;
    private final Runnable onChange;
    private final Set<Patch> applied = new HashSet<>();

    PatchVisitor(ClassVisitor next, ClassContext context, List<Patch> patches, Runnable onChange) {
        super(Opcodes.ASM9, next);
        this.context = context;
        this.patches = patches;
        this.onChange = onChange;
    }

    /** Refuses a library class that lacks a method. {@link Rules#missingInJdk} reports those of the JDK together. */
    @Override
    public void visitEnd() {
        for (Patch patch : patches) {
            if (!context.inJdk() && patch.required && !applied.contains(patch)) {
                throw Rules.unsupportedLibrary("the method " + patch.target);
            }
        }
        super.visitEnd();
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] exceptions) {
        MethodVisitor next = super.visitMethod(access, name, descriptor, generic, exceptions);
        List<Patch> onEntry = new ArrayList<>();
        List<Patch> onReturn = new ArrayList<>();
        for (Patch patch : patches) {
            if (patch.target.name().equals(name) && patch.target.descriptor().equals(descriptor)) {
                (patch.kind == Patch.Kind.ON_RETURN ? onReturn : onEntry).add(patch);
            }
        }
        if (onEntry.isEmpty() && onReturn.isEmpty()) {
            return next;
        }
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitCode() {
                super.visitCode();
                emit(onEntry);
            }

            @Override
            public void visitInsn(int opcode) {
                if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
                    emit(onReturn);
                }
                super.visitInsn(opcode);
            }

            private void emit(List<Patch> selected) {
                boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
                for (Patch patch : selected) {
                    patch.emit(next, isStatic, context.inJdk(), context.version() >= Opcodes.V1_6);
                    patch.found = true;
                    applied.add(patch);
                    onChange.run();
                }
            }
        };
    }
}
