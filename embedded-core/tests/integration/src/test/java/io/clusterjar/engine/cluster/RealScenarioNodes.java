package io.clusterjar.engine.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespReader;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Real server processes on loopback. They have their own block of ports, so a killed node keeps its port. */
final class RealScenarioNodes implements ScenarioNodes {

    private final FreePorts reservation = FreePorts.reserveBlock();
    private final int firstPort = reservation.take(2 * COUNT);
    private final List<RealRedis> servers = new ArrayList<>();
    private final Map<Integer, RespClient> clients = new HashMap<>();
    private final List<Socket> sockets = new ArrayList<>();
    private final List<BusTap> taps = new ArrayList<>();

    RealScenarioNodes(RealServer server) {
        try {
            for (int node = 0; node < COUNT; node++) {
                List<String> options = new ArrayList<>(List.of("--cluster-enabled", "yes"));
                options.addAll(List.of("--cluster-port", Integer.toString(busPort(node))));
                SETTINGS.forEach(setting -> options.addAll(List.of(("--" + setting).split("="))));
                servers.add(RealRedis.startOnPort(server, address(node).port(), options.toArray(String[]::new)));
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public Address address(int node) {
        return new Address("127.0.0.1", firstPort + node);
    }

    @Override
    public int busPort(int node) {
        return address(node).port() + COUNT;
    }

    @Override
    public RespValue call(int node, String command) {
        byte[] reply = clients.computeIfAbsent(node, none -> servers.get(node).connect())
                .call(RespText.splitArgs(command));
        RespReader reader = new RespReader();
        reader.feed(reply, 0, reply.length);
        return Objects.requireNonNull(reader.next());
    }

    @Override
    public Client connect(int node) {
        try {
            Socket socket =
                    new Socket(InetAddress.getLoopbackAddress(), address(node).port());
            sockets.add(socket);
            socket.setSoTimeout(1);
            return new SocketClient(socket, new StringBuilder());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record SocketClient(Socket socket, StringBuilder text) implements Client {
        @Override
        public void send(String command) {
            try {
                socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String received() {
            try {
                for (int b = socket.getInputStream().read();
                        b >= 0;
                        b = socket.getInputStream().read()) {
                    text.append((char) b);
                }
                return text + "(closed)";
            } catch (SocketTimeoutException stillOpen) {
                return text.toString();
            } catch (SocketException reset) {
                return text + "(closed)";
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Announces the port of a delaying proxy, to which the peers reconnect after the node's next ping. */
    @Override
    public void delayBus(int node, long latencyMs) {
        try {
            BusTap tap = new BusTap(latencyMs);
            taps.add(tap);
            tap.forwardTo(busPort(node));
            RespValue reply = call(node, "CONFIG SET cluster-announce-bus-port " + tap.port());
            if (reply instanceof RespValue.ErrorReply) {
                throw new IllegalStateException("Node " + node + " did not announce its proxy: " + reply);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void kill(int node) {
        RespClient client = clients.remove(node);
        if (client != null) {
            client.close();
        }
        servers.get(node).crash();
    }

    @Override
    public void restart(int node, String... lostFiles) {
        try {
            for (String file : lostFiles) {
                Files.deleteIfExists(servers.get(node).directory().resolve(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        servers.get(node).restart();
        while (call(node, "PING") instanceof RespValue.ErrorReply error
                && error.code().equals("LOADING")) {
            elapse(1);
        }
    }

    @Override
    public void elapse(long durationMs) {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs);
        while (System.nanoTime() - endNs < 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
    }

    /** Stops all servers, and throws if one had exited by itself. */
    @Override
    public void close() {
        List<AutoCloseable> resources = new ArrayList<>(clients.values());
        resources.addAll(sockets);
        resources.addAll(servers);
        resources.addAll(taps);
        resources.add(reservation);
        IllegalStateException failure = new IllegalStateException("The real servers did not close cleanly");
        for (AutoCloseable resource : resources) {
            try {
                resource.close();
            } catch (Exception e) {
                failure.addSuppressed(e);
            }
        }
        if (failure.getSuppressed().length > 0) {
            throw failure;
        }
    }
}
