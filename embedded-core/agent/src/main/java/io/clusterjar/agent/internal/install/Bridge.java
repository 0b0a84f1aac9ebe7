package io.clusterjar.agent.internal.install;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V25;

import io.clusterjar.agent.internal.boot.JdkAccess;
import io.clusterjar.agent.internal.rewrite.Hook;
import java.lang.invoke.MethodHandles;
import java.util.Collection;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Generates the two classes through which JDK classes call hooks. The first is defined in the boot loader, because
 * appending a jar to the boot class path makes the JVM print a warning.
 *
 * <pre>
 * public abstract class ClusterjarBridge {                   // in java.lang
 *     static ClusterjarBridge target;
 *     public static long TimeHooks$nanoTime() { return target.call$TimeHooks$nanoTime(); }
 *     protected abstract long call$TimeHooks$nanoTime();
 * }
 * final class BridgeTarget extends ClusterjarBridge {        // in this package
 *     protected long call$TimeHooks$nanoTime() { return TimeHooks.nanoTime(); }
 * }
 * </pre>
 */
final class Bridge {
    private static final String TARGET = Type.getInternalName(Bridge.class) + "Target";
    private static final String FIELD = "target";
    private static final String FIELD_TYPE = "L" + Hook.BRIDGE + ";";

    private Bridge() {}

    static void define(Collection<Hook> hooks) {
        ClassWriter bridge = newClass(ACC_PUBLIC | ACC_ABSTRACT, Hook.BRIDGE, "java/lang/Object");
        ClassWriter target = newClass(ACC_FINAL, TARGET, Hook.BRIDGE);
        bridge.visitField(ACC_STATIC, FIELD, FIELD_TYPE, null, null).visitEnd();
        try {
            for (Hook hook : hooks) {
                // A hook that had to initialize its class could be called again by the class loader.
                MethodHandles.lookup().ensureInitialized(hook.method().getDeclaringClass());
                addMethods(bridge, target, hook);
            }
            MethodHandles.Lookup javaLang = JdkAccess.lookupIn(Object.class);
            Class<?> bridgeClass = javaLang.defineClass(bridge.toByteArray());
            Class<?> targetClass = MethodHandles.lookup().defineClass(target.toByteArray());
            javaLang.findStaticVarHandle(bridgeClass, FIELD, bridgeClass)
                    .setVolatile(targetClass.getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot define " + Hook.BRIDGE, e);
        }
    }

    private static ClassWriter newClass(int access, String name, String superName) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(V25, access | ACC_SYNTHETIC, name, null, superName, null);
        MethodVisitor constructor = writer.visitMethod(ACC_PUBLIC, "<init>", "()V", null, null);
        constructor.visitVarInsn(ALOAD, 0);
        constructor.visitMethodInsn(INVOKESPECIAL, superName, "<init>", "()V", false);
        constructor.visitInsn(RETURN);
        constructor.visitMaxs(0, 0);
        return writer;
    }

    private static void addMethods(ClassWriter bridge, ClassWriter target, Hook hook) {
        String descriptor = Type.getMethodDescriptor(hook.method());
        String virtualName = "call$" + hook.bridgeName();
        bridge.visitMethod(ACC_PROTECTED | ACC_ABSTRACT, virtualName, descriptor, null, null);

        MethodVisitor entry = bridge.visitMethod(ACC_PUBLIC | ACC_STATIC, hook.bridgeName(), descriptor, null, null);
        entry.visitFieldInsn(GETSTATIC, Hook.BRIDGE, FIELD, FIELD_TYPE);
        loadArguments(entry, descriptor, 0);
        entry.visitMethodInsn(INVOKEVIRTUAL, Hook.BRIDGE, virtualName, descriptor, false);
        returnResult(entry, descriptor);

        MethodVisitor call = target.visitMethod(ACC_PROTECTED, virtualName, descriptor, null, null);
        loadArguments(call, descriptor, 1);
        hook.emit(call, false);
        returnResult(call, descriptor);
    }

    private static void loadArguments(MethodVisitor code, String descriptor, int firstSlot) {
        int slot = firstSlot;
        for (Type argument : Type.getArgumentTypes(descriptor)) {
            code.visitVarInsn(argument.getOpcode(ILOAD), slot);
            slot += argument.getSize();
        }
    }

    private static void returnResult(MethodVisitor code, String descriptor) {
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(IRETURN));
        code.visitMaxs(0, 0);
    }
}
