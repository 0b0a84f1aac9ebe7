package io.clusterjar.cli.support;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Finds other programs at ports that the tool is about to bind. A successful bind does not prove that a port is unused:
 * macOS and Windows can bind 127.0.0.1 beside a wildcard listener, and every system beside an IPv6-only one.
 */
public final class PortProbe {
    private static final List<String> LOOPBACK_HOSTS = List.of("127.0.0.1", "[::1]");

    /** A firewall or a full backlog can leave a probe unanswered, so the probes are short and concurrent. */
    private static final int TIMEOUT_MS = 100;

    private PortProbe() {}

    /** A loopback address at which another program accepts connections. */
    public record Listener(String host, int port) {
        /** Returns the finding as the start of a message. */
        public String description() {
            return "another program listens on " + host + ":" + port;
        }

        /** Returns the warning for a port that the tool uses nevertheless. */
        public String warning() {
            return description() + "; clients may reach it instead, so stop it or choose another port";
        }
    }

    /** Connects to each port over IPv4 and IPv6, and sends no data. Skips numbers that are not fixed ports. */
    public static List<Listener> findListeners(List<Integer> ports) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Optional<Listener>>> probes = new ArrayList<>();
            for (int port : ports) {
                if (port > 0 && port <= 0xFFFF) {
                    probes.add(CompletableFuture.supplyAsync(() -> findListener(port), threads));
                }
            }
            return probes.stream().flatMap(probe -> probe.join().stream()).toList();
        }
    }

    private static Optional<Listener> findListener(int port) {
        return LOOPBACK_HOSTS.stream()
                .filter(host -> accepts(host, port))
                .findFirst()
                .map(host -> new Listener(host, port));
    }

    private static boolean accepts(String host, int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MS);
            // In the ephemeral range, a socket can connect to itself. Its TIME_WAIT would then prevent the bind.
            boolean isSelf = socket.getLocalPort() == port;
            if (isSelf) {
                socket.setSoLinger(true, 0);
            }
            return !isSelf;
        } catch (IOException refusedOrUnreachable) {
            return false;
        }
    }
}
