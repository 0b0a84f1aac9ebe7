package io.clusterjar.internal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** A warning about a passing test that reaches the console of the build, whatever the logging configuration. */
public final class ConsoleWarning {
    private static final String GRADLE_WORKER_PROPERTY = "org.gradle.test.worker";

    /** Never closed, because that would close the standard error of the process. */
    private static final PrintStream PROCESS_ERROR =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    private ConsoleWarning() {}

    public static void print(String message) {
        printLine("WARNING: clusterjar: " + message);
    }

    /** Prints a line that is no warning in the same way. */
    public static void printLine(String line) {
        System.err.println(line);
        // Gradle keeps System.err for its report, and shows only what the process itself writes.
        if (System.getProperty(GRADLE_WORKER_PROPERTY) != null) {
            PROCESS_ERROR.println(line);
        }
    }
}
