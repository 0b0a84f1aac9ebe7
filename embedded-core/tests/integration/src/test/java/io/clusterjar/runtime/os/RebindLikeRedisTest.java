package io.clusterjar.runtime.os;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.engine.port.net.Ports;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Compares {@code CONFIG SET port} and {@code bind} with redis-server. They either move the listeners or change
 * nothing.
 */
@BesideRedis
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs 127.0.0.2")
class RebindLikeRedisTest {
    private static final String[] STEPS = {
        "CONFIG SET hz 23 port TAKEN",
        "CONFIG GET hz",
        "CONFIG GET port",
        "TRY 127.0.0.1",
        "CONFIG SET hz 24 port FREE",
        "CONFIG GET hz",
        "CONFIG GET port",
        "TRY 127.0.0.1",
        "TRY OLD",
        "CONFIG SET bind 999.1.1.1",
        "CONFIG SET bind \"127.0.0.1 999.1.1.1\" hz 25",
        "CONFIG SET bind 203.0.113.77",
        "CONFIG GET bind",
        "CONFIG GET hz",
        "TRY 127.0.0.1",
        "TRY 127.0.0.2",
        "CONFIG SET bind \"127.0.0.2 127.0.0.1 -203.0.113.77\"",
        "CONFIG GET bind",
        "TRY 127.0.0.1",
        "TRY 127.0.0.2",
        "CONFIG SET bind 127.0.0.2",
        "TRY 127.0.0.1",
        "TRY 127.0.0.2",
        "CONFIG SET bind \"\"",
        "TRY 127.0.0.2",
        "CONFIG SET bind 0.0.0.0",
        "TRY 127.0.0.1",
        "TRY 127.0.0.3",
        "CONFIG SET bind \"0.0.0.0 ::\"",
        "TRY 127.0.0.1",
        "TRY ::1",
        "CONFIG SET bind \"* ::*\"",
        "TRY 127.0.0.3",
        "CONFIG SET bind 127.0.0.1",
        "CONFIG SET port 0",
        "TRY 127.0.0.1",
        "CONFIG SET port FREE",
        "TRY 127.0.0.1",
    };

    @Test
    void shouldRebindLikeRedis(RealRedis redis) throws IOException {
        String real = run(redis.port());
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().start()) {
            assertThat(run(embedded.port())).isEqualTo(real);
        }
    }

    /** Runs the steps on one connection, and returns the replies and the results of new connection attempts. */
    private static String run(int first) throws IOException {
        StringBuilder output = new StringBuilder();
        int free = FreePorts.next();
        try (ServerSocket taken = Ports.listen(0);
                RespClient client = new RespClient(new Socket("127.0.0.1", first))) {
            int port = first;
            for (String step : STEPS) {
                output.append(step).append(" -> ");
                if (step.startsWith("TRY ")) {
                    String host = step.substring(4);
                    output.append(host.equals("OLD") ? canConnect("127.0.0.1", first) : canConnect(host, port));
                } else {
                    String line =
                            step.replace("TAKEN", "" + taken.getLocalPort()).replace("FREE", "" + free);
                    output.append(RespText.show(client.call(RespText.splitArgs(line)))
                            .replace("" + first, "FIRST")
                            .replace("" + free, "FREE"));
                }
                port = step.endsWith("port FREE") ? free : port;
                output.append('\n');
            }
        }
        return output.toString();
    }

    private static boolean canConnect(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), 60_000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
