package io.clusterjar.chronicle.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/** Builds a class data sharing archive, for tests that start many JVMs. Building it costs about three normal starts. */
final class CdsArchive {
    private CdsArchive() {}

    /**
     * Runs {@code main}, which must exit by itself, archives its classes in {@code directory}, and returns the JVM
     * flags that use the archive.
     */
    static List<String> flags(Path directory, Class<?> main, String... args) throws IOException, InterruptedException {
        List<String> flags = new ArrayList<>(JavaProcess.flags());
        flags.addAll(List.of("-cp", String.join(File.pathSeparator, jars(directory))));
        String archive = directory.resolve("classes.jsa").toString();
        flags.add("-XX:ArchiveClassesAtExit=" + archive);
        JavaProcess.run(JavaProcess.of(flags, main, args));
        flags.set(flags.size() - 1, "-XX:SharedArchiveFile=" + archive);
        flags.add("-Xlog:disable"); // keeps a warning about opened modules out of the output
        return flags;
    }

    /** Returns the class path with directories packed into jars, as an archive requires. */
    private static List<String> jars(Path directory) {
        String classPath = System.getProperty("java.class.path");
        List<String> entries = new ArrayList<>(List.of(classPath.split(File.pathSeparator)));
        for (int i = 0; i < entries.size(); i++) {
            if (Files.isDirectory(Path.of(entries.get(i)))) {
                String jar = directory.resolve(i + ".jar").toString();
                run("jar", "--create", "--no-compress", "--file", jar, "-C", entries.get(i), ".");
                entries.set(i, jar);
            }
        }
        return entries;
    }

    private static void run(String tool, String... args) {
        int status = ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, args);
        assertThat(status).as(tool).isZero();
    }
}
