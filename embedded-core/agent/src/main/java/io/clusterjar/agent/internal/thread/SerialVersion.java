package io.clusterjar.agent.internal.thread;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ASM9;

import io.clusterjar.agent.internal.rewrite.ClassContext;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;

/**
 * Computes the default {@code serialVersionUID} of a class from its original bytes, as section 4.6 of the Java Object
 * Serialization Specification defines it. The value depends on the {@code synchronized} modifier of methods.
 */
final class SerialVersion extends ClassVisitor {
    private static final String FIELD = "serialVersionUID";
    private static final int CLASS_MODIFIERS = ACC_PUBLIC | ACC_FINAL | ACC_INTERFACE | ACC_ABSTRACT;

    private record Declaration(String name, int access, String descriptor) {}

    private final ClassReader reader;
    private final List<Declaration> fields = new ArrayList<>();
    private final List<Declaration> methods = new ArrayList<>();
    private int classAccess;
    private boolean hasInitializer;

    private SerialVersion(ClassReader reader) {
        super(ASM9);
        this.reader = reader;
        this.classAccess = reader.getAccess();
    }

    /** Adds a field with the original value to a serializable class that uses the default. */
    static void preserve(ClassContext context, ClassVisitor out) {
        ClassReader reader = context.reader();
        if ((reader.getAccess() & ACC_ENUM) != 0
                || "java/lang/Record".equals(reader.getSuperName())
                || !context.hierarchy().isSubtype(context.name(), "java/io/Serializable")) {
            return;
        }
        SerialVersion original = new SerialVersion(reader);
        reader.accept(original, ClassReader.SKIP_CODE);
        if (original.fields.stream().noneMatch(field -> field.name.equals(FIELD))) {
            out.visitField(ACC_PRIVATE | ACC_STATIC | ACC_FINAL | ACC_SYNTHETIC, FIELD, "J", null, original.compute())
                    .visitEnd();
        }
    }

    @Override
    public void visitInnerClass(String name, @Nullable String outer, @Nullable String simpleName, int access) {
        if (name.equals(reader.getClassName())) {
            classAccess = access;
        }
    }

    @Override
    public @Nullable FieldVisitor visitField(
            int access, String name, String descriptor, @Nullable String generic, @Nullable Object value) {
        fields.add(new Declaration(name, access & Modifier.fieldModifiers(), descriptor));
        return null;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String generic, String @Nullable [] thrown) {
        if (name.equals("<clinit>")) {
            hasInitializer = true;
        } else if (!Modifier.isPrivate(access)) {
            methods.add(new Declaration(name, access & Modifier.methodModifiers(), descriptor.replace('/', '.')));
        }
        return null;
    }

    private long compute() {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-1");
            writeTo(new DataOutputStream(new DigestOutputStream(OutputStream.nullOutputStream(), sha)));
            return ByteBuffer.wrap(sha.digest()).order(ByteOrder.LITTLE_ENDIAN).getLong();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Cannot compute the serialVersionUID of " + reader.getClassName(), e);
        }
    }

    private void writeTo(DataOutputStream out) throws IOException {
        out.writeUTF(reader.getClassName().replace('/', '.'));
        out.writeInt(classAccess & CLASS_MODIFIERS);
        for (String type : Arrays.stream(reader.getInterfaces())
                .map(name -> name.replace('/', '.'))
                .sorted()
                .toList()) {
            out.writeUTF(type);
        }
        List<Declaration> members = new ArrayList<>();
        fields.stream()
                .filter(field -> !Modifier.isPrivate(field.access)
                        || !(Modifier.isStatic(field.access) || Modifier.isTransient(field.access)))
                .sorted(Comparator.comparing(Declaration::name))
                .forEach(members::add);
        if (hasInitializer) {
            members.add(new Declaration("<clinit>", ACC_STATIC, "()V"));
        }
        methods.stream()
                .sorted(Comparator.comparing((Declaration method) -> !method.name.equals("<init>"))
                        .thenComparing(Declaration::name)
                        .thenComparing(Declaration::descriptor))
                .forEach(members::add);
        for (Declaration member : members) {
            out.writeUTF(member.name);
            out.writeInt(member.access);
            out.writeUTF(member.descriptor);
        }
    }
}
