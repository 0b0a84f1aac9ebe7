package io.clusterjar.chronicle.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers Chronicle Map's JVM requirements and side effects. */
class JvmFlagsTest {
    @TempDir
    Path directory;

    @Tag("slow")
    @Test
    void shouldPrintWorkingFlagsWhenTheyAreMissing() throws IOException, InterruptedException {
        String output = JavaProcess.run(JavaProcess.of(List.of(), OffloadApp.class, directory.toString()));

        String line =
                output.lines().filter(text -> text.startsWith("--")).findFirst().orElse(output);
        assertThat(output).startsWith("clusterjar cannot start: Chronicle Map requires these JVM flags:\n");
        assertThat(JavaProcess.run(JavaProcess.of(List.of(line.split(" ")), OffloadApp.class, directory.toString())))
                .isEqualToIgnoringNewLines("read 1000");
    }

    @Test
    void shouldListTheFlagsOfTheBuildWhenNothingIsCompiled() {
        assertThat(JvmFlags.line(JvmFlags.class.getModule(), false).split(" "))
                .endsWith("--sun-misc-unsafe-memory-access=allow")
                .isSubsetOf(ManagementFactory.getRuntimeMXBean().getInputArguments());
    }

    @Test
    void shouldDefinePrecompiledClass() {
        assertThat(PreparedClass.define()).isTrue();
        assertThat(PreparedClass.define()).isTrue();
    }

    @Test
    @Tag("slow")
    void shouldSendNoAnalytics() throws IOException, InterruptedException {
        Path home = Files.createDirectory(directory.resolve("home"));
        AtomicInteger calls = new AtomicInteger();
        ServerSocket proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread listener = new Thread(() -> listen(proxy, calls));
        listener.start();
        try {
            List<String> flags = new ArrayList<>(JavaProcess.flags());
            flags.add("-Duser.home=" + home);
            for (String scheme : List.of("http", "https")) {
                flags.add("-D" + scheme + ".proxyHost=127.0.0.1");
                flags.add("-D" + scheme + ".proxyPort=" + proxy.getLocalPort());
            }
            ProcessBuilder process = JavaProcess.of(
                    flags, OffloadApp.class, directory.resolve("data").toString());
            process.environment().put("HOME", home.toString());

            assertThat(JavaProcess.run(process)).isEqualToIgnoringNewLines("read 1000");
        } finally {
            proxy.close();
            listener.join();
        }

        assertThat(calls).hasValue(0);
        try (Stream<Path> left = Files.list(home)) {
            assertThat(left).isEmpty();
        }
        assertThat(JvmFlagsTest.class.getClassLoader().getResource("net/openhft/chronicle/analytics/Analytics.class"))
                .isNull();
    }

    private static void listen(ServerSocket proxy, AtomicInteger calls) {
        while (!proxy.isClosed()) {
            try {
                proxy.accept().close();
                calls.incrementAndGet();
            } catch (IOException e) {
                // the socket was closed
            }
        }
    }
}
