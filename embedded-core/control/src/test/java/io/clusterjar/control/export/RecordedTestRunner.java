package io.clusterjar.control.export;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** Compiles and runs an exported {@code RecordedTest.java} with this JVM's class path. */
public final class RecordedTestRunner {
    private RecordedTestRunner() {}

    /** Runs the file in {@code args[0]}. A failure ends the JVM with a stack trace and exit code 1. */
    public static void main(String[] args) throws Exception {
        if (args.length != 1) {
            throw new IllegalArgumentException("Usage: RecordedTestRunner path/to/RecordedTest.java");
        }
        run(Files.readString(Path.of(args[0])));
        System.out.println("RecordedTest passed");
    }

    /** Throws an {@link AssertionError} that contains the source unless it compiles and passes. */
    public static void run(String source) throws Exception {
        Path directory = Files.createTempDirectory("recorded-test");
        try {
            compile(source, directory);
            try (URLClassLoader loader = new URLClassLoader(
                    new URL[] {directory.toUri().toURL()}, RecordedTestRunner.class.getClassLoader())) {
                runTests(loader.loadClass("RecordedTest"));
            } catch (InvocationTargetException e) {
                throw new AssertionError("RecordedTest failed: " + e.getCause() + "\n" + source, e.getCause());
            }
        } finally {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static void compile(String source, Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("RecordedTest.java"), source);
        String classPath =
                System.getProperty("java.class.path") + File.pathSeparator + System.getProperty("jdk.module.path", "");
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, output, output, "-proc:none", "-encoding", "US-ASCII", "-cp", classPath, file.toString());
        if (status != 0) {
            throw new AssertionError("RecordedTest does not compile:\n" + output + "\n" + source);
        }
    }

    private static void runTests(Class<?> type) throws ReflectiveOperationException {
        List<Method> tests = Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(Test.class))
                .toList();
        if (tests.isEmpty()) {
            throw new AssertionError("RecordedTest has no @Test method");
        }
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        for (Method test : tests) {
            test.setAccessible(true);
            test.invoke(constructor.newInstance());
        }
    }
}
