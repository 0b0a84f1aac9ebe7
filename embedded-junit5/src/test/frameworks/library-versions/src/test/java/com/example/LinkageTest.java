package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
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
                    try (var in = new DataInputStream(new BufferedInputStream(jar.getInputStream(entry)))) {
                        calls.addAll(libraryCalls(in));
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

    /** Reads the method references of a constant pool (JVM specification, section 4.4). */
    private static List<Call> libraryCalls(DataInputStream in) throws IOException {
        in.skipNBytes(8);
        int count = in.readUnsignedShort();
        String[] texts = new String[count];
        int[][] links = new int[count][];
        List<int[]> methods = new ArrayList<>();
        for (int i = 1; i < count; i++) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts[i] = in.readUTF();
                case 7, 8, 16, 19, 20 -> links[i] = new int[] {in.readUnsignedShort()};
                case 15 -> in.skipNBytes(3);
                case 5, 6 -> {
                    in.skipNBytes(8);
                    i++;
                }
                default -> links[i] = new int[] {in.readUnsignedShort(), in.readUnsignedShort()};
            }
            if (tag == 10 || tag == 11) {
                methods.add(links[i]);
            }
        }
        return methods.stream()
                .map(method ->
                        new Call(texts[links[method[0]][0]], texts[links[method[1]][0]], texts[links[method[1]][1]]))
                .filter(call -> LIBRARIES.stream().anyMatch(call.owner::startsWith))
                .toList();
    }
}
