package io.clusterjar.agent.internal.statics;

import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ANEWARRAY;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.NEWARRAY;
import static org.objectweb.asm.Opcodes.PUTSTATIC;

import io.clusterjar.agent.internal.rewrite.ClassFile;
import io.clusterjar.agent.internal.rewrite.ClassInfo;
import io.clusterjar.agent.internal.rewrite.Hierarchy;
import io.clusterjar.agent.internal.rewrite.Names;
import io.clusterjar.agent.internal.rewrite.Origin;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;

/**
 * Proves that a static initializer creates only immutable values and has no other effect. Such a class can be
 * initialized once, which is faster, and keeps its singletons identical to those that enum constants refer to.
 *
 * <p>The initializer and the constructors that it calls may use only the instructions and methods that this class
 * knows. None of them yields a mutable object, so an object whose fields are all final is immutable too.
 */
final class ConstantInitializer {

    /** Prefixes of the JDK methods whose result is immutable and depends only on the arguments. */
    private static final List<String> PURE_METHODS = List.of(
            "java/lang/Boolean.valueOf",
            "java/lang/Class.desiredAssertionStatus",
            "java/lang/Class.getName",
            "java/lang/Class.getSimpleName",
            "java/lang/Integer.valueOf",
            "java/lang/Long.valueOf",
            "java/lang/Object.<init>",
            "java/lang/invoke/MethodHandles.lookup",
            "java/nio/charset/Charset.forName",
            "java/time/Duration.",
            "java/util/Collections.empty",
            "java/util/concurrent/TimeUnit.to",
            "java/util/concurrent/atomic/AtomicIntegerFieldUpdater.newUpdater",
            "java/util/concurrent/atomic/AtomicLongFieldUpdater.newUpdater",
            "java/util/concurrent/atomic/AtomicReferenceFieldUpdater.newUpdater",
            "java/util/logging/Logger.getLogger",
            "java/util/regex/Pattern.compile");

    private static final String INITIALIZER = "<clinit>()V";

    private final Hierarchy hierarchy;
    private final String className;
    private final Set<String> visited = new HashSet<>();
    private boolean constant = true;

    private ConstantInitializer(Hierarchy hierarchy, String className) {
        this.hierarchy = hierarchy;
        this.className = className;
    }

    /** Returns true if every static field of the class is final and refers to an immutable value. */
    static boolean isConstant(Hierarchy hierarchy, ClassInfo type) {
        ConstantInitializer proof = new ConstantInitializer(hierarchy, type.name());
        proof.require(type.fields().values().stream().noneMatch(access -> isVariable(access, ACC_STATIC)));
        proof.check(type.name(), INITIALIZER);
        return proof.constant;
    }

    /** Returns true if the class itself declares an instance field that is not final. */
    static boolean hasVariableInstanceField(ClassInfo type) {
        return type.fields().values().stream().anyMatch(access -> isVariable(access, 0));
    }

    private static boolean isVariable(int access, int staticFlag) {
        return (access & (ACC_STATIC | ACC_FINAL)) == staticFlag;
    }

    private void require(boolean condition) {
        constant &= condition;
    }

    private void check(String owner, String signature) {
        if (!constant || !visited.add(owner + "." + signature)) {
            return;
        }
        ClassFile file = hierarchy.read(owner);
        if (file == null) {
            constant = false;
            return;
        }
        ClassVisitor finder = new ClassVisitor(ASM9) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String name, String descriptor, String generic, String[] thrown) {
                return signature.equals(name + descriptor) ? new Instructions() : null;
            }
        };
        new ClassReader(file.bytes()).accept(finder, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    /** Another class with an initializer is excluded, because its constructor would run that initializer. */
    private void checkConstructor(String owner, String descriptor) {
        ClassInfo type = hierarchy.find(owner);
        require(type != null
                && type.origin() == Origin.LIBRARY
                && !hasVariableInstanceField(type)
                && (owner.equals(className) || !type.methods().containsKey(INITIALIZER)));
        check(owner, "<init>" + descriptor);
    }

    private boolean isConstantField(String owner, String descriptor) {
        ClassInfo type = hierarchy.find(owner);
        boolean isEnumConstant =
                type != null && (type.access() & ACC_ENUM) != 0 && descriptor.equals("L" + owner + ";");
        return isEnumConstant || (type != null && type.origin() == Origin.JDK);
    }

    private final class Instructions extends MethodVisitor {

        /** True if the previous instruction that pushed a value pushed zero. */
        private boolean zero;

        Instructions() {
            super(ASM9);
        }

        @Override
        public void visitInsn(int opcode) {
            zero = opcode == ICONST_0;
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            zero = false;
        }

        @Override
        public void visitLdcInsn(Object value) {
            zero = false;
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            require(opcode != NEWARRAY || zero);
            zero = false;
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            // A plain object is usually a lock, which a paused instance must not hold for the others.
            require(opcode == NEW ? !type.equals("java/lang/Object") : opcode != ANEWARRAY || zero);
            zero = false;
        }

        @Override
        public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
            constant = false;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
            if (opcode == GETSTATIC || opcode == PUTSTATIC) {
                ClassInfo declarer = hierarchy.declarerOfField(owner, field);
                require(declarer != null
                        && (declarer.name().equals(className)
                                || (opcode == GETSTATIC && isConstantField(declarer.name(), descriptor))));
            }
            zero = false;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            String method = owner + "." + name;
            if (!SharedLibraries.isLogging(owner) && !Names.startsWithAny(method, PURE_METHODS)) {
                require(name.equals("<init>"));
                checkConstructor(owner, descriptor);
            }
            zero = false;
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            require(bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory"));
            zero = false;
        }
    }
}
