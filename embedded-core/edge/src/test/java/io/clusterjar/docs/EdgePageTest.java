package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the snippets of docs/getting-started/edge.md. */
class EdgePageTest {
    @TempDir
    Path directory;

    @Test
    @Tag("slow")
    void shouldKeepTheCounterWhenTheApplicationRestarts() throws Exception {
        assertThat(runEdgeApp()).containsExactly("Start number 1");
        assertThat(runEdgeApp()).containsExactly("Start number 2");
    }

    @Test
    void shouldServeReadsWhenTheCentralServerIsGone() {
        String password = "secret";
        EmbeddedRedis server = EmbeddedRedis.builder()
                .engine(NodeEngine.EMBEDDED)
                .password(password)
                .tls()
                .start();
        try {
            server.client().set("price", "5");
            String host = server.initialMaster().host();
            int port = server.port();
            Path ca = server.tls().caCertificate();

            Upstream central = Upstream.at(host, port).password(password).tls(ca);
            EdgeRedis edge = EdgeRedis.builder(directory).replicaOf(central).start();
            try (edge) {
                server.await().until("the replica is in sync", () -> isLinkUp(edge));
                server.close();

                assertThat(edge.client().get("price")).isEqualTo("5");
            }
        } finally {
            server.close();
        }
    }

    /** The program is a resource, because the formatter cannot parse a compact source file. */
    private List<String> runEdgeApp() throws Exception {
        Path log = directory.resolve("log.txt");
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Path.of(getClass().getResource("/EdgeApp.java").toURI()).toString(),
                        directory.resolve("data").toString())
                .redirectError(log.toFile())
                .start();
        try {
            List<String> output = jvm.inputReader().lines().toList();
            assertThat(jvm.waitFor()).as(Files.readString(log)).isZero();
            return output;
        } finally {
            jvm.destroyForcibly().waitFor();
        }
    }

    private static boolean isLinkUp(EdgeRedis edge) {
        return String.valueOf(edge.client().execute("INFO", "replication")).contains("master_link_status:up");
    }
}
