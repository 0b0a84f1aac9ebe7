package io.clusterjar.edge.site;

import static io.clusterjar.testing.OptionalProgram.IP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.Poll;
import java.io.BufferedReader;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes the address away from single machines. The addresses exist only in the test's own namespace. */
@Tag("slow")
class LostAddressTest {
    private static final String OLD = "10.77.0.1";
    private static final String NEW = "10.78.0.1";
    private static final String REQUEST = "ip ";

    @Test
    void shouldFollowANameOrAskForARestartWhenTheBoundAddressIsLost(@TempDir Path scratch) throws Exception {
        try (Namespace namespace = new Namespace(scratch)) {
            namespace.run(IP, "link", "set", "lo", "up");
            namespace.run(IP, "address", "add", OLD + "/32", "dev", "lo");
            namespace.run(IP, "address", "add", NEW + "/32", "dev", "lo");
            publish(scratch, OLD);
            List<String> options = new ArrayList<>(Host.JVM_OPTIONS);
            options.addAll(List.of("-Djdk.net.hosts.file=" + scratch.resolve("hosts"), "-Dsun.net.inetaddr.ttl=0"));
            Process jvm = namespace
                    .command(OtherJvm.command(
                            System.getProperty("java.home"), options, Application.class, scratch.toString()))
                    .start();
            try {
                BufferedReader reader = jvm.inputReader(UTF_8);
                List<String> output = new ArrayList<>();
                for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                    output.add(line);
                    if (line.startsWith(REQUEST)) {
                        namespace.run(IP, line.substring(REQUEST.length()).split(" ", -1));
                    }
                }
                assertThat(jvm.waitFor()).as("%s", output).isZero();
            } finally {
                jvm.destroyForcibly().onExit().join();
            }
        }
    }

    private static void publish(Path scratch, String address) throws Exception {
        Path written = Files.writeString(scratch.resolve("hosts.new"), "127.0.0.1 localhost\n" + address + " till\n");
        Files.move(written, scratch.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Prints the changes of address that the test must make, and exits with 0 if the machines react to them. */
    static final class Application {
        public static void main(String[] arguments) throws Exception {
            Path scratch = Path.of(arguments[0]);
            try (EdgeRedis byName = start(scratch, 6379, "till");
                    EdgeRedis byAddress = start(scratch, 6380, OLD);
                    EdgeRedis withSpare = start(scratch, 6381, OLD, NEW)) {
                System.out.println(REQUEST + "address delete " + OLD + "/32 dev lo");
                assertThat(awaitLoss(byName).isReady()).isFalse();
                assertThat(awaitLoss(byAddress).isReady()).isFalse();
                assertThat(byAddress.health().reasons()).anyMatch(text -> text.contains("restart"));
                assertThat(awaitLoss(withSpare).isReady()).isTrue();

                publish(scratch, NEW);
                Poll.until("the machine follows its name", () -> byName.health().isReady());
                new Socket(NEW, 6379).close();

                System.out.println(REQUEST + "address add " + OLD + "/32 dev lo");
                Poll.until("the address is back", () -> byAddress.health().isReady());
                new Socket(OLD, 6380).close();
                assertThatThrownBy(() -> new Socket(OLD, 6379).close()).isInstanceOf(ConnectException.class);
            }
        }

        private static EdgeRedis start(Path scratch, int port, String... bind) throws Exception {
            EdgeRedis edge = EdgeRedis.builder(scratch.resolve("data-" + port))
                    .name("machine-" + port)
                    .bind(bind)
                    .port(port)
                    .password("secret")
                    .start();
            Poll.until("the machine is ready", () -> edge.health().isReady());
            return edge;
        }

        private static EdgeHealth awaitLoss(EdgeRedis edge) throws Exception {
            Poll.until(
                    "health names the loss", () -> edge.health().reasonCodes().contains("ADDRESS_UNAVAILABLE"));
            return edge.health();
        }
    }
}
