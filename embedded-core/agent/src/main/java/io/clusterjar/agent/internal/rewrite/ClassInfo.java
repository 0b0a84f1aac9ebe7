package io.clusterjar.agent.internal.rewrite;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The declarations of a class before it is rewritten. All names are internal names.
 *
 * @param methods access flags by name and descriptor, such as {@code join(J)V}
 * @param fields access flags by name
 */
public record ClassInfo(
        String name,
        Origin origin,
        int access,
        @Nullable String superName,
        List<String> interfaces,
        Map<String, Integer> methods,
        Map<String, Integer> fields) {

    static ClassInfo read(ClassFile file) {
        ClassReader reader = new ClassReader(file.bytes());
        Map<String, Integer> methods = new HashMap<>();
        Map<String, Integer> fields = new HashMap<>();
        ClassVisitor collector = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                methods.put(name + descriptor, access);
                return null;
            }

            @Override
            public @Nullable FieldVisitor visitField(
                    int access, String name, String descriptor, String signature, Object value) {
                fields.put(name, access);
                return null;
            }
        };
        reader.accept(collector, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        return new ClassInfo(
                reader.getClassName(),
                file.origin(),
                reader.getAccess(),
                reader.getSuperName(),
                List.of(reader.getInterfaces()),
                Map.copyOf(methods),
                Map.copyOf(fields));
    }
}
