package io.clusterjar.agent.internal.loader;

import io.clusterjar.agent.internal.rewrite.Rules;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Empties the {@code finalize} methods of application and library classes. They would run outside the simulation, at
 * times that the seed does not control. Lettuce would also log a warning for the client of every killed process.
 */
public final class Finalizers extends ClassVisitor {
    private Finalizers(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    public static void register(Rules rules) {
        rules.visitApplication((next, _) -> new Finalizers(next));
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] exceptions) {
        MethodVisitor code = super.visitMethod(access, name, descriptor, generic, exceptions);
        boolean isFinalizer = name.equals("finalize") && descriptor.equals("()V");
        if (!isFinalizer || (access & (Opcodes.ACC_STATIC | Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) != 0) {
            return code;
        }
        code.visitCode();
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(0, 0);
        code.visitEnd();
        return new MethodVisitor(api) {};
    }
}
