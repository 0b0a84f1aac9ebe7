package io.clusterjar.chronicle.internal;

import io.clusterjar.testing.OptionalPart;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts a child JVM with the same class path, without inheriting this JVM's flags. */
final class JavaProcess {
    private JavaProcess() {}

    static ProcessBuilder of(List<String> flags, Class<?> main, String... args) {
        OptionalPart.CHRONICLE.assumeAvailable();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m", "-ea"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(flags);
        command.add(main.getName());
        command.addAll(List.of(args));
        return new ProcessBuilder(command);
    }

    /** Returns the flags that Chronicle Map requires. */
    static List<String> flags() {
        return List.of(JvmFlags.line(JavaProcess.class.getModule(), false).split(" "));
    }

    /** Runs the process to completion and returns its stdout and stderr. */
    static String run(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return printed;
    }
}
