package io.clusterjar.edge.site;

import static io.clusterjar.testing.OptionalProgram.IP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.Poll;
import java.io.BufferedReader;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a machine before it has its address, which exists only in the test's own namespace. */
@Tag("slow")
class LateAddressTest {
    private static final String ADDRESS = "10.77.0.1";
    private static final String STARTED = "started: ";

    @Test
    void shouldListenOnceTheAddressIsAssigned(@TempDir Path scratch) throws Exception {
        try (Namespace namespace = new Namespace(scratch)) {
            namespace.run(IP, "link", "set", "lo", "up");
            Process jvm = namespace
                    .command(OtherJvm.command(
                            System.getProperty("java.home"),
                            List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"),
                            Application.class,
                            scratch.resolve("data").toString()))
                    .start();
            try {
                BufferedReader reader = jvm.inputReader(UTF_8);
                List<String> output = new ArrayList<>();
                String line = reader.readLine();
                for (; line != null && !line.startsWith(STARTED); line = reader.readLine()) {
                    output.add(line);
                }
                assertThat(line)
                        .as("after %s", output)
                        .contains("not ready", "the bind address " + ADDRESS + " is not assigned");

                namespace.run(IP, "address", "add", ADDRESS + "/24", "dev", "lo");

                reader.lines().forEach(output::add);
                assertThat(jvm.waitFor()).as("%s", output).isZero();
            } finally {
                jvm.destroyForcibly().onExit().join();
            }
        }
    }

    /** Exits with 0 once a cluster of one machine has formed over its client port, and its bus port is open. */
    static final class Application {
        public static void main(String[] arguments) throws Exception {
            try (EdgeRedis edge = EdgeRedis.builder(Path.of(arguments[0]))
                    .bind(ADDRESS, "-10.77.0.2")
                    .port(6379)
                    .password("secret")
                    .config("cluster-bus-port-protected-mode", "no")
                    .peers(ADDRESS + ":6379")
                    .replicas(0)
                    .start()) {
                System.out.println(STARTED + edge.health());
                Poll.until(
                        "health has no reasons", () -> edge.health().reasons().isEmpty());
                new Socket(ADDRESS, 16379).close();
                edge.client().set("stock", "7");
            }
        }
    }
}
