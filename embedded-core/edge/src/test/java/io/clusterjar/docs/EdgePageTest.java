package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the snippets of docs/getting-started/edge.md. */
@Isolated("replaces System.out")
class EdgePageTest {
    @TempDir
    Path directory;

    @Test
    void shouldKeepTheCounterWhenTheApplicationRestarts() {
        PrintStream original = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            EdgeApp.main(new String[] {directory.toString()});
            EdgeApp.main(new String[] {directory.toString()});
        } finally {
            System.setOut(original);
        }

        assertThat(output.toString(StandardCharsets.UTF_8).lines()).containsExactly("Start number 1", "Start number 2");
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

    private static boolean isLinkUp(EdgeRedis edge) {
        return String.valueOf(edge.client().execute("INFO", "replication")).contains("master_link_status:up");
    }
}
