package io.clusterjar.agent.internal.rewrite;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A public static method of the agent that rewritten code calls. Application classes call it directly. JDK classes
 * cannot see the agent, so they call a method of the generated bridge.
 */
public final class Hook {
    /** The internal name of the bridge. Its package is one that every module can read. */
    public static final String BRIDGE = "java/lang/ClusterjarBridge";

    private static final Type OBJECT = Type.getType(Object.class);

    private final Method method;
    private final String descriptor;

    Hook(Method method) {
        this.method = method;
        this.descriptor = Type.getMethodDescriptor(method);
    }

    /** Returns the public static methods with this name, those with more parameters first. */
    static List<Hook> overloads(Class<?> hooks, String name) {
        List<Hook> found = new ArrayList<>();
        for (Method method : hooks.getMethods()) {
            if (method.getName().equals(name) && Modifier.isStatic(method.getModifiers())) {
                found.add(new Hook(method));
            }
        }
        if (found.isEmpty() || !Modifier.isPublic(hooks.getModifiers())) {
            throw new IllegalArgumentException(
                    "hook=" + hooks.getName() + "." + name + " must be a public static method of a public class");
        }
        found.sort(Comparator.comparingInt((Hook hook) -> -hook.arity())
                .thenComparing(hook -> hook.descriptor.contains(OBJECT.getDescriptor()))
                .thenComparing(hook -> hook.descriptor));
        return found;
    }

    /** Returns the Java method. */
    public Method method() {
        return method;
    }

    /** Returns the name of the bridge's method for this hook. */
    public String bridgeName() {
        return method.getDeclaringClass().getSimpleName() + "$" + method.getName();
    }

    /** Emits a call of this hook from an application class or, through the bridge, from a JDK class. */
    public void emit(MethodVisitor code, boolean fromJdk) {
        Handle target = handle(fromJdk);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, target.getOwner(), target.getName(), descriptor, false);
    }

    /** Emits a call, and a cast if the hook declares {@code Object} in place of the expected type. */
    void emit(MethodVisitor code, boolean fromJdk, Type expected) {
        emit(code, fromJdk);
        if (result().equals(OBJECT) && !expected.equals(OBJECT)) {
            code.visitTypeInsn(Opcodes.CHECKCAST, expected.getInternalName());
        }
    }

    Handle handle(boolean fromJdk) {
        String owner = fromJdk ? BRIDGE : Type.getInternalName(method.getDeclaringClass());
        return new Handle(Opcodes.H_INVOKESTATIC, owner, fromJdk ? bridgeName() : method.getName(), descriptor, false);
    }

    int arity() {
        return method.getParameterCount();
    }

    Type result() {
        return Type.getReturnType(descriptor);
    }

    boolean returns(Type expected) {
        return result().equals(expected) || (result().equals(OBJECT) && isReference(expected));
    }

    /** Returns true if the parameters of this hook match the first of these operands. */
    boolean acceptsFirstOf(List<Type> operands) {
        Type[] parameters = Type.getArgumentTypes(descriptor);
        if (parameters.length > operands.size()) {
            return false;
        }
        for (int i = 0; i < parameters.length; i++) {
            Type operand = operands.get(i);
            if (!parameters[i].equals(operand) && !(parameters[i].equals(OBJECT) && isReference(operand))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isReference(Type type) {
        return type.getSort() >= Type.ARRAY;
    }
}
