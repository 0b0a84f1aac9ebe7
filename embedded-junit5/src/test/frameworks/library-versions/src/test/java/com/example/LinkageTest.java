package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/**
 * Resolves every method that clusterjar calls in a library, including those on paths that no test takes. Jedis,
 * Redisson and JUnit are left out, because clusterjar selects their methods by version.
 */
class LinkageTest {
    private static final List<String> LIBRARIES = List.of("org/agrona/", "org/jctools/", "org/assertj/", "io/lettuce/");

    private record Call(String owner, String name, String descriptor) {}

    @Test
    void shouldCallOnlyMethodsThatTheOldLibrariesHave() throws Exception {
        Set<String> missing = new TreeSet<>();
        List<Call> calls = new ArrayList<>();
        Path file = Path.of(EmbeddedCluster.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().matches("io/clusterjar/.*\\.class")) {
                    try (var in = jar.getInputStream(entry)) {
                        calls.addAll(libraryCalls(in.readAllBytes()));
                    }
                }
            }
        }
        for (Call call : calls) {
            Class<?> owner = Class.forName(
                    call.owner.replace('/', '.'), false, getClass().getClassLoader());
            boolean isFromOldJar =
                    !owner.getResource("/" + call.owner + ".class").toString().contains("clusterjar.jar");
            if (!isFromOldJar || members(owner).noneMatch(member -> matches(member, call))) {
                missing.add(call.toString());
            }
        }

        assertThat(LIBRARIES).allMatch(library -> calls.stream().anyMatch(call -> call.owner.startsWith(library)));
        assertThat(missing).isEmpty();
    }

    private static Stream<Executable> members(Class<?> type) {
        Stream<Executable> inherited = Stream.concat(
                        Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                .flatMap(LinkageTest::members)
                .filter(Method.class::isInstance);
        return Stream.concat(
                Stream.concat(Arrays.stream(type.getDeclaredMethods()), Arrays.stream(type.getDeclaredConstructors())),
                inherited);
    }

    private static boolean matches(Executable member, Call call) {
        String name = member instanceof Method ? member.getName() : "<init>";
        Class<?> result = member instanceof Method method ? method.getReturnType() : void.class;
        return name.equals(call.name)
                && MethodType.methodType(result, member.getParameterTypes())
                        .descriptorString()
                        .equals(call.descriptor);
    }

    private static List<Call> libraryCalls(byte[] classFile) {
        List<Call> calls = new ArrayList<>();
        for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
            if (entry instanceof MemberRefEntry method
                    && !(entry instanceof FieldRefEntry)
                    && LIBRARIES.stream().anyMatch(method.owner().asInternalName()::startsWith)) {
                calls.add(new Call(
                        method.owner().asInternalName(),
                        method.name().stringValue(),
                        method.type().stringValue()));
            }
        }
        return calls;
    }
}
