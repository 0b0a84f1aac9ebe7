package io.clusterjar.control.export;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Compiles an exported {@code RecordedTest.java} with this JVM's class path, and runs it with JUnit's launcher. */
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
                runTests(loader.loadClass("RecordedTest"), source);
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

    private static void runTests(Class<?> type, String source) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(type))
                                .enableImplicitConfigurationParameters(false) // a user's project lacks our settings
                                .build(),
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        if (!summary.getFailures().isEmpty()) {
            Throwable cause = summary.getFailures().get(0).getException();
            throw new AssertionError("RecordedTest failed: " + cause + "\n" + source, cause);
        }
        if (summary.getTestsSucceededCount() != 1) {
            throw new AssertionError(summary.getTestsSucceededCount() + " tests succeeded instead of 1:\n" + source);
        }
    }
}
