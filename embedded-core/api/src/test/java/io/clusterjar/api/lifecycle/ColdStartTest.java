package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.testing.Jdks;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks in a new JVM that TLS is loaded only on demand and needs no JVM flags. */
@Tag("slow")
class ColdStartTest {
    /** Starts a cluster, pings it over TCP and exits. */
    static final class Program {
        private Program() {}

        /** Uses TLS if there is an argument. */
        public static void main(String[] args) throws IOException {
            boolean tls = args.length > 0;
            EmbeddedClusterBuilder builder = EmbeddedCluster.builder().replicas(1);
            try (EmbeddedCluster cluster = tls ? builder.tls().start() : builder.start()) {
                int port = cluster.node(0).port();
                Socket socket = tls
                        ? cluster.tls().sslContext().getSocketFactory().createSocket("127.0.0.1", port)
                        : new Socket("127.0.0.1", port);
                try (RespClient client = new RespClient(socket)) {
                    System.out.println(client.call("PING").strip());
                }
            }
        }
    }

    private static String run(Path javaHome, List<String> options, String... arguments) throws IOException {
        Process process = OtherJvm.start(javaHome.toString(), options, Program.class, arguments);
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static List<String> loadedForTls(String... arguments) throws IOException {
        String output = run(Path.of(System.getProperty("java.home")), List.of("-Xlog:class+load:stdout"), arguments);
        assertThat(output).contains("+PONG");
        return output.lines()
                // The selector of Windows creates a SecureRandom, which loads every security provider.
                .filter(line -> !line.contains("sun.security.ssl.SunJSSE"))
                .filter(line -> line.contains("sun.security.ssl.")
                        || line.contains("javax.net.ssl.")
                        || line.contains("io.clusterjar.runtime.tls."))
                .toList();
    }

    @Test
    void shouldLoadTlsClassesOnlyOnDemand() throws IOException {
        assertThat(loadedForTls()).isEmpty();
        assertThat(loadedForTls("tls")).isNotEmpty();
    }

    @Test
    void shouldMakeCertificatesOnEveryJdkWithoutAFlagOrAWarning() throws IOException {
        for (Path home : Jdks.all()) {
            assertThat(run(home, List.of(), "tls")).as("%s", home).isEqualTo("+PONG" + System.lineSeparator());
        }
    }
}
