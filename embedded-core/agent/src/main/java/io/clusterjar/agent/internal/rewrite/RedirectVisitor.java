package io.clusterjar.agent.internal.rewrite;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Applies the {@link Redirect} rules to the calls and method references of one class. */
final class RedirectVisitor extends ClassVisitor {
    private final ClassContext context;
    private final Rules rules;
    private final Runnable onChange;

    RedirectVisitor(ClassVisitor next, ClassContext context, Rules rules, Runnable onChange) {
        super(Opcodes.ASM9, next);
        this.context = context;
        this.rules = rules;
        this.onChange = onChange;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] exceptions) {
        return new Calls(super.visitMethod(access, name, descriptor, generic, exceptions));
    }

    private @Nullable Redirect find(String owner, String name, String descriptor) {
        List<Redirect> candidates = rules.redirectsByName.get(name);
        if (candidates == null) {
            return null;
        }
        for (Redirect redirect : candidates) {
            if (redirect.target.descriptor().equals(descriptor)
                    && (context.inJdk() ? redirect.jdk.contains(context.name()) : redirect.application)
                    && resolvesTo(owner, redirect.target)) {
                return redirect;
            }
        }
        return null;
    }

    private boolean resolvesTo(String owner, Member target) {
        if (owner.equals(target.owner())) {
            return true;
        }
        if (target.isConstructor()) {
            return false;
        }
        Hierarchy hierarchy = context.hierarchy();
        if (!hierarchy.isSubtype(owner, target.owner())) {
            return false;
        }
        ClassInfo declarer = hierarchy.declarerOfMethod(owner, target.signature());
        return declarer == null || hierarchy.isSubtype(target.owner(), declarer.name());
    }

    private boolean isFinal(Member method) {
        ClassInfo declarer = context.hierarchy().declarerOfMethod(method.owner(), method.signature());
        return declarer != null && (declarer.methods().getOrDefault(method.signature(), 0) & Opcodes.ACC_FINAL) != 0;
    }

    private Hook use(Redirect redirect, boolean withReceiver) {
        if (context.inJdk()) {
            redirect.foundInJdk = true;
        }
        onChange.run();
        return redirect.hook(withReceiver);
    }

    private final class Calls extends MethodVisitor {
        /** The types of the objects whose constructor has not been called yet, innermost first. */
        private final Deque<String> allocated = new ArrayDeque<>();

        Calls(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            if (opcode == Opcodes.NEW) {
                allocated.push(type);
            }
            super.visitTypeInsn(opcode, type);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            boolean creates = name.equals("<init>") && owner.equals(allocated.peek());
            if (creates) {
                allocated.pop();
            }
            Redirect redirect = find(owner, name, descriptor);
            // The hook of an overridable method makes a virtual call, so redirecting a super call would recurse.
            if (redirect == null || (opcode == Opcodes.INVOKESPECIAL && !creates && !isFinal(redirect.target))) {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
                return;
            }
            use(redirect, opcode != Opcodes.INVOKESTATIC && !creates).emit(mv, context.inJdk(), redirect.result());
            if (creates) {
                // Stack map frames may refer to the NEW instruction, so it remains. Drop its result and the duplicate.
                super.visitInsn(Opcodes.DUP_X2);
                super.visitInsn(Opcodes.POP);
                super.visitInsn(Opcodes.POP2);
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                    && arguments[1] instanceof Handle method
                    && method.getTag() != Opcodes.H_INVOKESPECIAL) {
                Redirect redirect = find(method.getOwner(), method.getName(), method.getDesc());
                if (redirect != null) {
                    int tag = method.getTag();
                    Hook hook = use(redirect, tag == Opcodes.H_INVOKEVIRTUAL || tag == Opcodes.H_INVOKEINTERFACE);
                    Object[] redirected = arguments.clone();
                    redirected[1] = hook.handle(context.inJdk());
                    super.visitInvokeDynamicInsn(name, capturing(descriptor, hook), bootstrap, redirected);
                    return;
                }
            }
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
        }

        /** A static method must declare exactly the types that a lambda captures. */
        private String capturing(String descriptor, Hook hook) {
            Type[] captured = Type.getArgumentTypes(descriptor);
            System.arraycopy(Type.getArgumentTypes(hook.method()), 0, captured, 0, captured.length);
            return Type.getMethodDescriptor(Type.getReturnType(descriptor), captured);
        }
    }
}
