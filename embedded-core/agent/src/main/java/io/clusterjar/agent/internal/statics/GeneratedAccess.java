package io.clusterjar.agent.internal.statics;

import static org.objectweb.asm.Opcodes.ASM9;

import io.clusterjar.agent.internal.rewrite.Hierarchy;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;

/** Lets a class that a library generates at run time use the static fields of the current process. */
public final class GeneratedAccess {

    private GeneratedAccess() {}

    /** Returns the rewritten class, or null if it uses no field that has a value per process. */
    public static byte @Nullable [] rewrite(byte[] classFile, Hierarchy hierarchy) {
        ClassReader reader = new ClassReader(classFile);
        StaticsSelection selection = new StaticsSelection(hierarchy);
        if (hierarchy.find(reader.getClassName()) != null || !usesPerProcessField(reader, selection)) {
            return null;
        }
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new StaticsVisitor(writer, selection, reader.getClassName()), 0);
        return writer.toByteArray();
    }

    private static boolean usesPerProcessField(ClassReader reader, StaticsSelection selection) {
        boolean[] found = {false};
        MethodVisitor fields = new MethodVisitor(ASM9) {
            @Override
            public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
                found[0] |= selection.declarerOfPerProcessField(owner, field) != null;
            }
        };
        ClassVisitor methods = new ClassVisitor(ASM9) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String generic, String[] thrown) {
                return fields;
            }
        };
        reader.accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return found[0];
    }
}
