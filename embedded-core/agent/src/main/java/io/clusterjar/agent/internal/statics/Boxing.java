package io.clusterjar.agent.internal.statics;

import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/** Emits conversions between the primitive on top of the stack and its wrapper. */
final class Boxing {

    private Boxing() {}

    static boolean isPrimitive(Type type) {
        return type.getSort() < Type.ARRAY;
    }

    /** Leaves a reference unchanged. */
    static void box(MethodVisitor out, Type type) {
        if (isPrimitive(type)) {
            String wrapper = wrapper(type);
            out.visitMethodInsn(INVOKESTATIC, wrapper, "valueOf", "(" + type + ")L" + wrapper + ";", false);
        }
    }

    /** Leaves a reference unchanged. */
    static void unbox(MethodVisitor out, Type type) {
        if (isPrimitive(type)) {
            String wrapper = wrapper(type);
            out.visitTypeInsn(CHECKCAST, wrapper);
            out.visitMethodInsn(INVOKEVIRTUAL, wrapper, type.getClassName() + "Value", "()" + type, false);
        }
    }

    private static String wrapper(Type type) {
        return switch (type.getSort()) {
            case Type.BOOLEAN -> "java/lang/Boolean";
            case Type.CHAR -> "java/lang/Character";
            case Type.BYTE -> "java/lang/Byte";
            case Type.SHORT -> "java/lang/Short";
            case Type.INT -> "java/lang/Integer";
            case Type.FLOAT -> "java/lang/Float";
            case Type.LONG -> "java/lang/Long";
            case Type.DOUBLE -> "java/lang/Double";
            default -> throw new IllegalArgumentException("type=" + type + " is not primitive");
        };
    }
}
