package io.clusterjar.agent.internal.statics;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V1_5;

import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.agent.internal.statics.ClassOutline.StaticField;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Gives the static fields of selected classes one value per process.
 *
 * <p>The code of the static initializer moves to a private method, which each process calls when it first uses the
 * class. The fields stay declared but unused, and an empty static initializer remains, so the default
 * {@code serialVersionUID} does not change. An enum keeps the part that creates its constants.
 *
 * <p>This visitor must see a class first, so that later visitors treat the moved code as an ordinary method.
 */
public final class StaticsVisitor extends ClassVisitor {

    /** The name of the method that initializes the class for one process. */
    static final String INITIALIZER = "clusterjar$clinit";

    private final StaticsSelection selection;
    private final String className;
    private final @Nullable ClassOutline outline;

    StaticsVisitor(ClassVisitor next, StaticsSelection selection, String className) {
        super(ASM9, next);
        this.selection = selection;
        this.className = className;
        this.outline = selection.perProcess(className);
    }

    /** Adds the rules of this package. */
    public static void register(Rules rules) {
        rules.visitApplication(
                (next, context) -> new StaticsVisitor(next, new StaticsSelection(context.hierarchy()), context.name()));
        HandleHooks.register(rules);
        rules.redirect(
                "java/lang/management/ManagementFactory.getPlatformMBeanServer()Ljavax/management/MBeanServer;",
                MBeanHooks.class,
                "platformServer");
    }

    /** Raises the version of a class file that is too old to contain a class constant. */
    @Override
    public void visit(
            int version, int access, String name, @Nullable String signature, String parent, String[] interfaces) {
        if ((version & 0xFFFF) >= V1_5) {
            super.visit(version, access, name, signature, parent, interfaces);
        } else {
            int valid = (access & ACC_INTERFACE) == 0 ? access : access & ~ACC_SUPER;
            super.visit(V1_5, valid, name, signature, parent, interfaces);
        }
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
        MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
        MethodVisitor method = new StaticAccessVisitor(next, selection, className);
        if (outline == null) {
            return method;
        }
        if (name.equals("<clinit>")) {
            return new InitializerMover(method, outline);
        }
        boolean isStatic = (access & (ACC_STATIC | ACC_SYNTHETIC)) == ACC_STATIC;
        // The constants of an enum are created once, so its methods cannot wait for the rest of the initializer.
        boolean initializes = (isStatic || name.equals("<init>")) && outline.enumValuesField() == null;
        return initializes ? new InitializingMethod(method) : method;
    }

    @Override
    public void visitEnd() {
        if (outline != null && !outline.hasInitializer()) {
            MethodVisitor initializer = beginInitializer(outline);
            initializer.visitInsn(RETURN);
            initializer.visitMaxs(0, 0);
            initializer.visitEnd();
        }
        super.visitEnd();
    }

    /** Emits what the JVM does before a static initializer: it sets initial values and initializes the superclass. */
    private MethodVisitor beginInitializer(ClassOutline selected) {
        MethodVisitor out = new StaticAccessVisitor(
                super.visitMethod(ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC, INITIALIZER, "()V", null, null),
                selection,
                className);
        out.visitCode();
        declareFields(out, selected);
        String superclass = selection.perProcessSuperclass(className);
        if (superclass != null) {
            emitInitialize(out, superclass);
        }
        return out;
    }

    private void declareFields(MethodVisitor out, ClassOutline selected) {
        out.visitLdcInsn(Type.getObjectType(className));
        out.visitLdcInsn(className);
        out.visitLdcInsn(String.join(";", selected.perProcessFields().keySet()));
        out.visitMethodInsn(
                INVOKESTATIC,
                StaticAccessVisitor.HOOKS,
                "declare",
                "(Ljava/lang/Class;Ljava/lang/String;Ljava/lang/String;)V",
                false);
        selected.perProcessFields().forEach((name, field) -> {
            Object value = initialValue(field);
            if (value != null) {
                out.visitLdcInsn(value);
                out.visitFieldInsn(PUTSTATIC, className, name, field.descriptor());
            }
        });
    }

    private static @Nullable Object initialValue(StaticField field) {
        if (field.initialValue() != null) {
            return field.initialValue();
        }
        return switch (Type.getType(field.descriptor()).getSort()) {
            case Type.OBJECT, Type.ARRAY -> null;
            case Type.LONG -> Long.valueOf(0);
            case Type.FLOAT -> Float.valueOf(0);
            case Type.DOUBLE -> Double.valueOf(0);
            default -> Integer.valueOf(0);
        };
    }

    private void emitInitialize(MethodVisitor out, String target) {
        out.visitLdcInsn(Type.getObjectType(className));
        out.visitLdcInsn(target);
        out.visitMethodInsn(
                INVOKESTATIC, StaticAccessVisitor.HOOKS, "initialize", "(Ljava/lang/Class;Ljava/lang/String;)V", false);
    }

    /** A constructor or static method, which initializes its class as it would in a JVM of its own. */
    private final class InitializingMethod extends MethodVisitor {

        InitializingMethod(MethodVisitor next) {
            super(ASM9, next);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            emitInitialize(mv, className);
        }
    }

    private record Handler(
            Label start, Label end, Label handler, @Nullable String type) {}

    /** Passes the code to the static initializer up to the last enum constant, and then to the per-process method. */
    private final class InitializerMover extends MethodVisitor {

        private final MethodVisitor once;
        private final ClassOutline selected;

        /** Exception handlers are visited before the code, but belong to the part that moves. */
        private final List<Handler> handlers = new ArrayList<>();

        InitializerMover(MethodVisitor once, ClassOutline selected) {
            super(ASM9, once);
            this.once = once;
            this.selected = selected;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (selected.enumValuesField() == null) {
                moveRest();
            }
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
            if (mv.equals(once)) {
                handlers.add(new Handler(start, end, handler, type));
            } else {
                super.visitTryCatchBlock(start, end, handler, type);
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
            super.visitFieldInsn(opcode, owner, field, descriptor);
            if (opcode == PUTSTATIC && mv.equals(once) && field.equals(selected.enumValuesField())) {
                moveRest();
            }
        }

        @Override
        public void visitMaxs(int maxStack, int maxLocals) {
            once.visitMaxs(maxStack, maxLocals);
            once.visitEnd();
            super.visitMaxs(maxStack, maxLocals);
        }

        private void moveRest() {
            once.visitInsn(RETURN);
            mv = beginInitializer(selected);
            handlers.forEach(pending ->
                    mv.visitTryCatchBlock(pending.start(), pending.end(), pending.handler(), pending.type()));
            handlers.clear();
        }
    }
}
