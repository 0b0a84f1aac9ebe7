package io.clusterjar.agent.internal.loader;

import io.clusterjar.agent.internal.rewrite.Hook;
import io.clusterjar.agent.internal.rewrite.Rules;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Replaces the system class loader in calls of {@code ServiceLoader.load}, because its providers do not implement the
 * run's version of a service. The call stays in its class, whose access to the service the JDK checks.
 */
public final class SystemServices extends ClassVisitor {
    private static final String LOAD = "load(Ljava/lang/Class;Ljava/lang/ClassLoader;)Ljava/util/ServiceLoader;";

    private final Hook providerLoader;

    private SystemServices(ClassVisitor next, Hook providerLoader) {
        super(Opcodes.ASM9, next);
        this.providerLoader = providerLoader;
    }

    /** Registers the rule. */
    public static void register(Rules rules) {
        Hook hook = rules.hook(SystemServices.class, "providerLoader");
        rules.visitApplication((next, _) -> new SystemServices(next, hook));
    }

    /** Returns the loader in which to search for the providers of a service. Null denotes the system class loader. */
    public static @Nullable ClassLoader providerLoader(@Nullable ClassLoader requested, Class<?> service) {
        boolean isSystem = requested == null || requested.equals(ClassLoader.getSystemClassLoader());
        return isSystem && service.getClassLoader() instanceof ApplicationLoader own ? own : requested;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
        return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, name, descriptor, generic, thrown)) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String method, String type, boolean isInterface) {
                if (owner.equals("java/util/ServiceLoader") && LOAD.equals(method + type)) {
                    mv.visitInsn(Opcodes.SWAP);
                    mv.visitInsn(Opcodes.DUP_X1); // service, loader, service
                    providerLoader.emit(mv, false);
                }
                super.visitMethodInsn(opcode, owner, method, type, isInterface);
            }
        };
    }
}
