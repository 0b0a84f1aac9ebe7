package io.clusterjar.samples.bench;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A version of clusterjar.
 *
 * @param name its label in the output
 * @param checkout the directory in which it was built
 * @param baseline false for the version that this class was built with
 */
record Build(String name, Path checkout, boolean baseline) {
    static final String TOOL = "embedded-core/cli/target/clusterjar.jar";

    private static final List<String> CORE = List.of(
            "embedded-core/api",
            "embedded-core/engine",
            "embedded-core/runtime",
            "embedded-core/lua",
            "embedded-junit5");
    private static final List<String> DEPENDENCIES =
            List.of("org.agrona.BitUtil", "org.jctools.queues.MessagePassingQueue");

    /** Returns the version whose {@code samples/target/lib} contains this class. */
    static Build own() throws IOException {
        Path jar = ChildJvms.locate(List.of(Build.class.getName())).getFirst();
        return new Build("clusterjar", jar.resolve("../../../..").normalize(), false);
    }

    /** Returns the jars of the core, of the modules in these directories, and of their dependencies. */
    List<Path> classPath(String... modules) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (String module : ChildJvms.concat(CORE, List.of(modules))) {
            jars.add(jar(module));
        }
        return ChildJvms.concat(jars, ChildJvms.locate(DEPENDENCIES));
    }

    Path jar(String module) throws IOException {
        Path target = checkout.resolve(module).resolve("target");
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(target, "clusterjar-*{[0-9],SNAPSHOT}.jar")) {
            for (Path jar : jars) {
                return jar;
            }
        }
        throw new IOException(target + " has no jar");
    }

    Path tool() {
        return checkout.resolve(TOOL);
    }
}
