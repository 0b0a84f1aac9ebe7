package io.clusterjar.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OtherJvm;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** Runs a main class in a child JVM, and returns its output. */
public final class AgentJvm {
    private AgentJvm() {}

    /** Runs it with the agent of this JVM, and expects success. */
    public static String run(List<String> options, Class<?> main, String... arguments) throws Exception {
        List<String> all = new ArrayList<>(options);
        all.add(ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.matches("-javaagent:.*agent[^/\\\\]*\\.jar"))
                .findFirst()
                .orElseThrow());
        return run(0, all, main, arguments);
    }

    /** Runs it without the agent, and expects a failure. */
    public static String failWithoutAgent(Class<?> main) throws Exception {
        return run(1, List.of(), main);
    }

    private static String run(int expectedStatus, List<String> options, Class<?> main, String... arguments)
            throws Exception {
        List<String> all = new ArrayList<>(options);
        all.add("-XX:TieredStopAtLevel=1");
        Process jvm = OtherJvm.start(System.getProperty("java.home"), all, main, arguments);
        try {
            String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);
            assertThat(jvm.waitFor()).as(output).isEqualTo(expectedStatus);
            return output;
        } finally {
            jvm.destroyForcibly();
        }
    }
}
