package io.clusterjar.api.lifecycle;

import static io.clusterjar.testing.OptionalProgram.IP;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link AnnouncedHostScenarios} in one JVM, whose network namespace has addresses beyond loopback. */
@Tag("slow")
class AnnouncedHostTest {
    private static final int TIMEOUT_S = 200;

    @TestFactory
    Stream<DynamicTest> shouldPassEachScenarioWhenTheMachineHasFurtherAddresses(@TempDir Path scratch)
            throws IOException, InterruptedException {
        Path log = scratch.resolve("log");
        Path hosts = Files.writeString(scratch.resolve("hosts"), AnnouncedHostScenarios.HOSTS_FILE);
        try (Namespace machine = new Namespace(scratch)) {
            machine.run(IP, "link", "set", "lo", "up");
            machine.run(IP, "address", "add", AnnouncedHostScenarios.HOST, "dev", "lo");
            machine.run(IP, "address", "add", AnnouncedHostScenarios.HOST_V6, "dev", "lo", "nodad");
            Process jvm = machine.command(OtherJvm.command(
                            System.getProperty("java.home"),
                            List.of("-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + hosts),
                            AnnouncedHostScenarios.class,
                            scratch.toString()))
                    .redirectOutput(log.toFile())
                    .start();
            try {
                boolean ended = jvm.waitFor(TIMEOUT_S, TimeUnit.SECONDS);
                assertThat(ended && jvm.exitValue() == 0)
                        .as(Files.readString(log))
                        .isTrue();
            } finally {
                jvm.destroyForcibly().waitFor();
            }
        }
        return AnnouncedHostScenarios.all(scratch).keySet().stream()
                .map(name -> DynamicTest.dynamicTest(
                        name,
                        () -> assertThat(Files.readString(AnnouncedHostScenarios.failureFile(scratch, name)))
                                .as(name)
                                .isEmpty()));
    }
}
