package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterjar.base.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the address format and {@code local} privileges of IPv4 and IPv6 loopback clients with redis-server. */
@BesideRedis("--enable-debug-command local --enable-protected-configs local")
class LocalClientsLikeRedisTest {
    private final RealRedis redis;
    private final EmbeddedRedis ours;

    LocalClientsLikeRedisTest(RealRedis redis, EmbeddedRedis ours) {
        this.redis = redis;
        this.ours = ours;
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1"})
    void shouldBeNamedAndTrustedTheSame(String host) throws IOException {
        assumeTrue(isHere(host), "this machine has no " + host);
        assertThat(play(ours.port(), host))
                .isEqualTo(play(redis.port(), host))
                .startsWith("+OK +OK ")
                .contains(host);
    }

    private static boolean isHere(String host) {
        try (ServerSocket any = new ServerSocket(0, 1, InetAddress.getByName(host))) {
            return any.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static String play(int port, String host) throws IOException {
        try (RespClient control = new RespClient(new Socket("127.0.0.1", port))) {
            control.call("CONFIG", "SET", "bind", "127.0.0.1 -::1");
            try (RespClient client = new RespClient(new Socket(host, port));
                    RespClient monitor = new RespClient(new Socket(host, port))) {
                StringBuilder seen = new StringBuilder();
                seen.append(client.call("DEBUG", "SLEEP", "0"));
                seen.append(client.call("CONFIG", "SET", "dbfilename", "other.rdb"));
                String info = client.call("CLIENT", "INFO");
                seen.append(info.replaceAll("(?s).* (addr=\\S+ laddr=\\S+) .*", "$1 "));
                monitor.call("MONITOR");
                client.call("PING");
                seen.append(Bytes.text(monitor.read()).replaceAll("\\d+\\.\\d+ \\[", "["));
                client.call("CONFIG", "SET", "slowlog-log-slower-than", "0");
                client.call("ECHO", "slow");
                client.call("CONFIG", "SET", "slowlog-log-slower-than", "-1");
                seen.append(client.call("SLOWLOG", "GET", "1").replaceAll("(?s).*slow\r\n", ""));
                String address = info.replaceAll("(?s).* addr=(\\S+) .*", "$1");
                seen.append(control.call("CLIENT", "KILL", "ADDR", address));
                return seen.toString().replaceAll("(?<=[\\d\\]]:)\\d+", "PORT").replace("\r\n", " ");
            }
        }
    }
}
