package io.clusterjar.agent.internal.entropy;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.MONITORENTER;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;

import io.clusterjar.agent.internal.rewrite.ClassContext;
import io.clusterjar.agent.internal.rewrite.ClassInfo;
import io.clusterjar.agent.internal.rewrite.Hook;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;

/** Inserts the calls of {@link OrderHooks}, and names the calling class before each draw of a random number. */
final class EntropyVisitor extends ClassVisitor {

    private static final Set<String> UNORDERED_REFLECTION =
            Set.of("getMethods", "getDeclaredMethods", "getConstructors", "getDeclaredConstructors");
    private static final Set<String> STATIC_DRAWS = Set.of(
            "java/util/UUID.randomUUID",
            "java/lang/Math.random",
            "java/lang/StrictMath.random",
            "java/util/Collections.shuffle");

    record Hooks(Hook hash, Hook lock, Hook share, Hook salt, Hook reverse, Hook sort, Hook caller) {
        static Hooks register(Rules rules) {
            return new Hooks(
                    rules.hook(OrderHooks.class, "beforeHash"),
                    rules.hook(OrderHooks.class, "beforeLock"),
                    rules.hook(OrderHooks.class, "beforeShare"),
                    rules.hook(OrderHooks.class, "salt"),
                    rules.hook(OrderHooks.class, "reverse"),
                    rules.hook(OrderHooks.class, "sort"),
                    rules.hook(RandomHooks.class, "setCaller"));
        }
    }

    private final ClassContext context;
    private final Hooks hooks;

    EntropyVisitor(ClassVisitor next, ClassContext context, Hooks hooks) {
        super(ASM9, next);
        this.context = context;
        this.hooks = hooks;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
        MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
        return context.inJdk() ? new JdkMethod(next, name) : new ApplicationMethod(next, name, descriptor);
    }

    /** Returns true for a method that now only calls its synchronized body. */
    private boolean locksReceiver(String signature) {
        ClassInfo original = context.hierarchy().find(context.name());
        int access = original == null ? 0 : original.methods().getOrDefault(signature, 0);
        return (access & (ACC_SYNCHRONIZED | ACC_STATIC)) == ACC_SYNCHRONIZED;
    }

    private class HashingMethod extends MethodVisitor {

        final String method;

        HashingMethod(MethodVisitor next, String method) {
            super(ASM9, next);
            this.method = method;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            boolean hashes = opcode == INVOKESTATIC
                    ? owner.equals("java/lang/System") && name.equals("identityHashCode")
                    : name.equals("hashCode") && descriptor.equals("()I") && !owner.equals("java/lang/String");
            if (hashes) {
                mv.visitInsn(DUP);
                call(hooks.hash());
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }

        final void call(Hook hook) {
            hook.emit(mv, context.inJdk());
        }
    }

    private final class JdkMethod extends HashingMethod {

        JdkMethod(MethodVisitor next, String method) {
            super(next, method);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            super.visitFieldInsn(opcode, owner, name, descriptor);
            if (opcode == GETSTATIC && owner.equals("java/util/ImmutableCollections") && !method.equals("<clinit>")) {
                if (name.equals("SALT32L")) {
                    call(hooks.salt());
                } else if (name.equals("REVERSE")) {
                    call(hooks.reverse());
                }
            }
        }

        /** A thread needs its hash at once, because the scheduler hashes it from outside the simulation. */
        @Override
        public void visitInsn(int opcode) {
            if (opcode == RETURN && method.equals("<init>") && context.name().equals("java/lang/Thread")) {
                mv.visitVarInsn(ALOAD, 0);
                call(hooks.hash());
            }
            super.visitInsn(opcode);
        }
    }

    private final class ApplicationMethod extends HashingMethod {

        private final String signature;

        ApplicationMethod(MethodVisitor next, String method, String descriptor) {
            super(next, method);
            signature = method + descriptor;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (locksReceiver(signature)) {
                mv.visitVarInsn(ALOAD, 0);
                beforeLock();
            }
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == MONITORENTER) {
                mv.visitInsn(DUP);
                beforeLock();
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (opcode == PUTSTATIC && descriptor.startsWith("L") && method.equals("<clinit>")) {
                mv.visitInsn(DUP);
                mv.visitLdcInsn((owner + "." + name).hashCode());
                call(hooks.share());
            }
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            boolean draws = draws(owner, name);
            if (draws) {
                setCaller(context.name().hashCode());
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            if (draws) {
                setCaller(ProcessEntropy.UNKNOWN_CALLER);
            } else if (owner.equals("java/lang/Class") && UNORDERED_REFLECTION.contains(name)) {
                mv.visitInsn(DUP);
                call(hooks.sort());
            }
        }

        private boolean draws(String owner, String name) {
            return owner.startsWith("java/")
                    && (owner.contains("Random") ? !name.equals("current") : STATIC_DRAWS.contains(owner + "." + name));
        }

        private void beforeLock() {
            mv.visitLdcInsn(context.name().hashCode());
            call(hooks.lock());
        }

        private void setCaller(int caller) {
            mv.visitLdcInsn(caller);
            call(hooks.caller());
        }
    }
}
