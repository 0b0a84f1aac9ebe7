package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The server logs failure reports of other cluster nodes as Redis does. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClusterLogTest {
    @TempDir
    private Path directory;

    @Test
    void shouldLogFailureReportWhenLevelIsVerbose() throws IOException {
        List<Integer> ports = ForkedServer.freePorts(3);
        try (ForkedServer observer = start(ports.get(0));
                ForkedServer reporter = start(ports.get(1));
                ForkedServer victim = start(ports.get(2))) {
            String reporterId = id(ports.get(1));
            String victimId = id(ports.get(2));
            meet(ports.get(0), ports.get(2));
            observer.awaitLine("Handshake with node " + victimId + " completed.");
            meet(ports.get(1), ports.get(2));
            reporter.awaitLine("Handshake with node " + victimId + " completed.");

            victim.process.destroyForcibly();
            meet(ports.get(0), ports.get(1));

            observer.awaitLine("reported node " + victimId);
            assertThat(observer.printed.get(observer.printed.size() - 1))
                    .endsWith(" - Node " + reporterId + " () reported node " + victimId + " () as not reachable.");
        }
    }

    private ForkedServer start(int port) throws IOException {
        String arguments = "--port %1$d --bind 127.0.0.1 --cluster-enabled yes --cluster-config-file %1$d.conf"
                + " --cluster-node-timeout 1000 --loglevel verbose";
        return ForkedServer.start(directory, arguments.formatted(port).split(" "))
                .awaitLine("Ready to accept connections");
    }

    /** Sends {@code CLUSTER MEET} to the node at {@code port}. */
    private static void meet(int port, int otherPort) {
        try (Jedis jedis = ForkedServer.client(port)) {
            jedis.clusterMeet("127.0.0.1", otherPort);
        }
    }

    private static String id(int port) {
        try (Jedis jedis = ForkedServer.client(port)) {
            return jedis.clusterMyId();
        }
    }
}
