package io.clusterjar.agent.internal.install;

import io.clusterjar.agent.internal.rewrite.Hook;
import io.clusterjar.agent.internal.rewrite.RedirectTable;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Applies all redirects to the calls that the application makes through {@link Method#invoke} or a {@link Lookup}. */
public final class ReflectiveCalls {
    /** Initialized by the first call of a hook, when the installation is complete. */
    private static final class Installed {
        static final RedirectTable TABLE = new RedirectTable(Installation.rules());
    }

    private ReflectiveCalls() {}

    static void register(Rules rules) {
        String nameAndType = "Ljava/lang/String;Ljava/lang/invoke/MethodType;";
        redirect(rules, "findStatic", "Ljava/lang/Class;" + nameAndType);
        redirect(rules, "findVirtual", "Ljava/lang/Class;" + nameAndType);
        redirect(rules, "bind", "Ljava/lang/Object;" + nameAndType);
        redirect(rules, "unreflect", "Ljava/lang/reflect/Method;");
        Hook method = rules.hook(ReflectiveCalls.class, "method");
        Hook arguments = rules.hook(ReflectiveCalls.class, "arguments");
        rules.visitApplication((next, _) -> new InvokeVisitor(next, method, arguments));
    }

    private static void redirect(Rules rules, String name, String parameters) {
        rules.redirect(
                "java/lang/invoke/MethodHandles$Lookup." + name + "(" + parameters + ")Ljava/lang/invoke/MethodHandle;",
                ReflectiveCalls.class,
                name);
    }

    /** Returns the method to invoke in place of this one. */
    public static Method method(Method original) {
        return Objects.requireNonNullElse(Installed.TABLE.hookOf(original), original);
    }

    /** Returns the arguments for the result of {@link #method}. */
    public static Object @Nullable [] arguments(
            Object @Nullable [] arguments, Method original, @Nullable Object receiver) {
        if (Modifier.isStatic(original.getModifiers()) || Installed.TABLE.hookOf(original) == null) {
            return arguments;
        }
        if (!original.getDeclaringClass().isInstance(Objects.requireNonNull(receiver))) {
            throw new IllegalArgumentException("object is not an instance of declaring class");
        }
        List<Object> operands = new ArrayList<>(List.of(receiver));
        if (arguments != null) {
            Collections.addAll(operands, arguments);
        }
        return operands.toArray();
    }

    public static MethodHandle findStatic(Lookup lookup, Class<?> owner, String name, MethodType type)
            throws IllegalAccessException, NoSuchMethodException {
        MethodHandle original = lookup.findStatic(owner, name, type);
        return replace(original, hookOf(owner, name, type));
    }

    public static MethodHandle findVirtual(Lookup lookup, Class<?> owner, String name, MethodType type)
            throws IllegalAccessException, NoSuchMethodException {
        MethodHandle original = lookup.findVirtual(owner, name, type);
        return replace(original, hookOf(owner, name, type));
    }

    public static MethodHandle bind(Lookup lookup, Object receiver, String name, MethodType type)
            throws IllegalAccessException, NoSuchMethodException {
        MethodHandle original = lookup.bind(receiver, name, type);
        return replace(original, hookOf(receiver.getClass(), name, type), receiver);
    }

    public static MethodHandle unreflect(Lookup lookup, Method method) throws IllegalAccessException {
        return replace(lookup.unreflect(method), Installed.TABLE.hookOf(method));
    }

    private static @Nullable Method hookOf(Class<?> owner, String name, MethodType type) {
        try {
            return Installed.TABLE.hasName(name)
                    ? Installed.TABLE.hookOf(owner.getMethod(name, type.parameterArray()))
                    : null;
        } catch (NoSuchMethodException notPublic) {
            return null; // Only public methods are redirected.
        }
    }

    private static MethodHandle replace(MethodHandle original, @Nullable Method hook, Object... bound)
            throws IllegalAccessException {
        if (hook == null) {
            return original;
        }
        return MethodHandles.insertArguments(MethodHandles.lookup().unreflect(hook), 0, bound)
                .asFixedArity()
                .asType(original.type())
                .withVarargs(original.isVarargsCollector());
    }

    /** Replaces the operands of {@code invoke}. The call stays in place, because the JDK checks its caller's access. */
    private static final class InvokeVisitor extends ClassVisitor {
        private final Hook method;
        private final Hook arguments;

        InvokeVisitor(ClassVisitor next, Hook method, Hook arguments) {
            super(Opcodes.ASM9, next);
            this.method = method;
            this.arguments = arguments;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, name, descriptor, generic, thrown)) {
                @Override
                public void visitMethodInsn(int opcode, String owner, String called, String type, boolean isInterface) {
                    if (owner.equals("java/lang/reflect/Method") && called.equals("invoke")) {
                        replaceOperands(mv);
                    }
                    super.visitMethodInsn(opcode, owner, called, type, isInterface);
                }
            };
        }

        private void replaceOperands(MethodVisitor code) {
            code.visitInsn(Opcodes.DUP_X2);
            code.visitInsn(Opcodes.POP);
            code.visitInsn(Opcodes.DUP2_X1); // method, receiver, arguments, method, receiver
            arguments.emit(code, false);
            code.visitInsn(Opcodes.DUP2_X1);
            code.visitInsn(Opcodes.POP2); // receiver, arguments, method
            method.emit(code, false);
            code.visitInsn(Opcodes.DUP_X2);
            code.visitInsn(Opcodes.POP); // method, receiver, arguments
        }
    }
}
