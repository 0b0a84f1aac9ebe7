package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.Tier;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/** A copy of a Maven project in {@code src/test/boot}. It gets clusterjar from the class path of this JVM. */
record BootProject(Path directory) {
    /** Includes the first download of Spring Boot. */
    static final int TIMEOUT_MINUTES = 10;

    private static final Pattern CLUSTERJAR_AND_DEPENDENCIES =
            Pattern.compile("(clusterjar|agrona|jctools|jspecify)-.*(?<!-tests)\\.jar");

    static BootProject create(String name, Path directory) throws IOException {
        copy(Path.of("src/test/boot", name), directory);
        Map<String, String> options = Map.of("create", "true", "noCompression", "true");
        try (FileSystem jar = FileSystems.newFileSystem(directory.resolve("clusterjar.jar"), options)) {
            for (String element : System.getProperty("java.class.path").split(File.pathSeparator)) {
                Path source = Path.of(element);
                String file = String.valueOf(source.getFileName());
                if (Files.isDirectory(source) && file.equals("classes")) {
                    copy(source, jar.getPath("/"));
                } else if (CLUSTERJAR_AND_DEPENDENCIES.matcher(file).matches()) {
                    try (FileSystem library = FileSystems.newFileSystem(source)) {
                        copy(library.getPath("/"), jar.getPath("/"));
                    }
                }
            }
            for (Class<?> fixture : List.of(FreePorts.class, Tier.class)) {
                Path target = jar.getPath(fixture.getName().replace('.', '/') + ".class");
                Files.createDirectories(target.getParent());
                try (InputStream in = fixture.getResourceAsStream(fixture.getSimpleName() + ".class")) {
                    Files.copy(in, target);
                }
            }
            Files.deleteIfExists(jar.getPath("module-info.class"));
            Files.deleteIfExists(jar.getPath("META-INF/MANIFEST.MF"));
        }
        return new BootProject(directory);
    }

    /** Adds a directory of this module to the project. */
    void add(String path) throws IOException {
        copy(Path.of(path), directory.resolve(path));
    }

    /** Runs {@code mvn test}, which must succeed, and returns its output. */
    String test(String... arguments) throws IOException, InterruptedException {
        Path log = directory.resolve("maven.log");
        ProcessBuilder builder = new ProcessBuilder(command(arguments))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (set, added) -> set + " " + added);
        Process maven = builder.start();
        try {
            boolean ended = maven.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            String output = new String(Files.readAllBytes(log), Charset.defaultCharset());
            assertThat(ended && maven.exitValue() == 0)
                    .withFailMessage("Maven failed or timed out:%n%s", output)
                    .isTrue();
            return output;
        } finally {
            maven.descendants().forEach(ProcessHandle::destroyForcibly);
            maven.destroyForcibly();
        }
    }

    /** Surefire passes on Maven's directory and local repository. An IDE uses the defaults. */
    private static List<String> command(String... arguments) {
        String program = OS.WINDOWS.isCurrentOs() ? "mvn.cmd" : "mvn";
        String home = System.getProperty("maven.home");
        List<String> command = new ArrayList<>();
        command.add(home == null ? program : Path.of(home, "bin", program).toString());
        command.addAll(List.of("-B", "-ntp", "test"));
        command.addAll(List.of(arguments));
        String repository = System.getProperty("localRepository");
        if (repository != null) {
            command.add("-Dmaven.repo.local=" + repository);
        }
        return command;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file).toString().replace('\\', '/'));
                Files.createDirectories(target.getParent());
                Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
