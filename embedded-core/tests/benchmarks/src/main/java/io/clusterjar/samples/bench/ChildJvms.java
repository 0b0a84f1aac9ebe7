package io.clusterjar.samples.bench;

import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs scenarios in new JVMs. A child's class path has only the libraries that its scenario needs, so that no library
 * pays for another's jars and two clusterjar versions never mix. Closing deletes the children's files.
 */
final class ChildJvms implements AutoCloseable {
    /** The prefix of a line in which a child reports a figure: {@code figure NAME VALUE}. */
    private static final String FIGURE = "figure ";

    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    // A library is a list of classes, one from each of its jars.
    static final List<String> JEDIS = List.of(
            "redis.clients.jedis.Jedis",
            "redis.clients.authentication.core.Token",
            "org.apache.commons.pool2.ObjectPool",
            "org.json.JSONObject",
            "com.google.gson.Gson",
            "org.slf4j.Logger",
            "org.slf4j.nop.NOPServiceProvider");
    static final List<String> JUNIT = List.of(
            "org.junit.jupiter.api.Test",
            "org.junit.jupiter.engine.JupiterTestEngine",
            "org.junit.platform.commons.JUnitException",
            "org.junit.platform.engine.TestEngine",
            "org.junit.platform.launcher.Launcher",
            "org.opentest4j.AssertionFailedError");
    static final List<String> JEDIS_MOCK = List.of("com.github.fppt.jedismock.RedisServer", "org.luaj.vm2.LuaValue");
    static final List<String> EMBEDDED_REDIS = List.of("redis.embedded.RedisServer");

    private static final long TIMEOUT_MINUTES = 30;

    /**
     * The outcome of a child that exited normally.
     *
     * @param wallMs the time from launch to exit
     * @param figures the figures that it reported, in order
     */
    record Outcome(double wallMs, Map<String, Double> figures) {
        double figure(String name) {
            return figures.getOrDefault(name, Double.NaN);
        }
    }

    private final List<Build> builds = new ArrayList<>();
    private final Path directory;

    ChildJvms(BenchmarkOptions options) throws IOException {
        builds.add(Build.own());
        if (options.baseline() != null) {
            builds.add(new Build(options.baselineName(), options.baseline(), true));
        }
        directory = Files.createTempDirectory("clusterjar-benchmarks");
        copyScenarios();
    }

    /** Returns this version, followed by the baseline if there is one. */
    List<Build> builds() {
        return List.copyOf(builds);
    }

    @Nullable
    Build baseline() {
        return builds.size() > 1 ? builds.getLast() : null;
    }

    /** Returns the header of a table whose last column is the baseline, if there is one. */
    List<String> withBaseline(String... titles) {
        return concat(List.of(titles), builds.stream().skip(1).map(Build::name).toList());
    }

    /** Creates an empty directory, which {@link #close} deletes. */
    Path newDirectory() throws IOException {
        return Files.createTempDirectory(directory, "data");
    }

    /** Returns the command line that runs a class, with the given JVM flags. */
    List<String> command(List<Path> classPath, List<String> flags, Class<?> main, Object... args) {
        List<String> command = new ArrayList<>();
        command.add(JAVA);
        command.add("-Djava.io.tmpdir=" + directory);
        command.addAll(flags);
        command.add("-cp");
        command.add(join(concat(classPath, List.of(directory.resolve("classes")))));
        command.add(main.getName());
        Stream.of(args).map(String::valueOf).forEach(command::add);
        return command;
    }

    /** Runs a class to completion. Throws {@link IllegalStateException} with its output if it fails. */
    Outcome run(List<Path> classPath, Class<?> main, Object... args) throws IOException, InterruptedException {
        return run(command(classPath, List.of(), main, args), main);
    }

    /** Runs a class like {@link #run(List, Class, Object...)}, with JVM flags. */
    Outcome runWithFlags(List<Path> classPath, List<String> flags, Class<?> main, Object... args)
            throws IOException, InterruptedException {
        return run(command(classPath, flags, main, args), main);
    }

    /** Runs a class like {@link #run(List, Class, Object...)}, with JVM flags and this JVM's class path. */
    Outcome runWithAllLibraries(List<String> flags, Class<?> main, Object... args)
            throws IOException, InterruptedException {
        return run(command(ownClassPath(), flags, main, args), main);
    }

    private Outcome run(List<String> command, Class<?> main) throws IOException, InterruptedException {
        return run(command, main.getName());
    }

    /** Starts a command line, which the caller must stop. */
    Process start(List<String> command) throws IOException {
        return builder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    /** The working directory is also the home of the command-line tool. */
    private ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("CLUSTERJAR_"));
        builder.environment().put("CLUSTERJAR_HOME", directory.toString());
        return builder;
    }

    /** Runs a command line to completion. */
    Outcome run(List<String> command, String name) throws IOException, InterruptedException {
        Path log = directory.resolve("output");
        ProcessBuilder builder = builder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        long startNs = System.nanoTime();
        Process process = builder.start();
        try {
            if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                throw new IllegalStateException(name + " timed out after " + TIMEOUT_MINUTES + " minutes");
            }
            double wallMs = (System.nanoTime() - startNs) / 1e6;
            if (process.exitValue() != 0) {
                throw new IllegalStateException(name + " failed:\n" + Files.readString(log));
            }
            return new Outcome(wallMs, figures(Files.readAllLines(log)));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /** Reports a figure to the parent. Called in a child. */
    static void report(String name, double value) {
        System.out.println(FIGURE + name + " " + value);
    }

    /** Returns absolute paths, because a child has another working directory. */
    static List<Path> ownClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .toList();
    }

    static String join(List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    static Map<String, Double> figures(List<String> lines) {
        Map<String, Double> figures = new LinkedHashMap<>();
        for (String line : lines) {
            if (line.startsWith(FIGURE)) {
                int space = line.lastIndexOf(' ');
                figures.put(line.substring(FIGURE.length(), space), Double.valueOf(line.substring(space + 1)));
            }
        }
        return figures;
    }

    /** Returns the jars or directories from which this JVM would load the classes. */
    static List<Path> locate(List<String> classNames) throws IOException {
        Set<Path> entries = new LinkedHashSet<>();
        for (String className : classNames) {
            String resource = className.replace('.', '/') + ".class";
            URL url = ClassLoader.getSystemResource(resource);
            if (url == null) {
                throw new IllegalStateException(className + " is not on the class path; build with -Pbenchmarks");
            }
            String file = url.toString();
            try {
                URL entry = url.openConnection() instanceof JarURLConnection jar
                        ? jar.getJarFileURL()
                        : new java.net.URI(file.substring(0, file.length() - resource.length())).toURL();
                entries.add(Path.of(entry.toURI()));
            } catch (URISyntaxException e) {
                throw new IOException("Cannot locate " + url, e);
            }
        }
        return List.copyOf(entries);
    }

    static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Copies this package out of its jar, for the class path of the children. */
    private void copyScenarios() throws IOException {
        Path source = locate(List.of(ChildJvms.class.getName())).get(0);
        String packagePath = ChildJvms.class.getPackageName().replace('.', '/');
        Path target = Files.createDirectories(directory.resolve("classes").resolve(packagePath));
        if (Files.isDirectory(source)) {
            copyFiles(source.resolve(packagePath), target);
        } else {
            try (FileSystem jar = FileSystems.newFileSystem(source)) {
                copyFiles(jar.getPath(packagePath), target);
            }
        }
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, to.resolve(file.getFileName().toString()));
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
