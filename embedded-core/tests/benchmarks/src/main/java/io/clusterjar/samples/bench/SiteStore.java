package io.clusterjar.samples.bench;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;
import redis.clients.jedis.util.IOUtils;

/** Three machines with their default settings. */
final class SiteStore implements ReplicatedStore {
    private final ChildJvms jvms;
    private final Path directory;
    private final List<Integer> ports;
    private final Transport transport;
    private final Map<Integer, EdgeProcess> machines = new TreeMap<>();

    SiteStore(ChildJvms jvms, List<Integer> ports, Transport transport) throws IOException {
        this.jvms = jvms;
        this.ports = ports;
        this.transport = transport;
        directory = jvms.newDirectory();
    }

    @Override
    public void start(int member) throws IOException {
        String peers = ports.stream().map(SiteSection::address).collect(Collectors.joining(","));
        List<String> command = jvms.command(
                SiteSection.classPath(jvms),
                List.of(),
                SiteScenario.class,
                directory.resolve("m" + member),
                ports.get(member),
                peers);
        Path tls = transport.tlsDirectory();
        if (tls != null) {
            command = ChildJvms.concat(command, List.of(tls.toString()));
        }
        EdgeProcess machine = new EdgeProcess(command, directory.resolve(member + ".log"));
        machines.put(member, machine);
        machine.readNumber();
    }

    @Override
    public void kill(int member) {
        Objects.requireNonNull(machines.get(member)).close();
    }

    @Override
    public void settle() throws IOException {
        for (EdgeProcess machine : machines.values()) {
            machine.ask(SiteScenario.SETTLE);
        }
    }

    @Override
    public int leaderOf(String key) throws IOException {
        try (RoutingClient client = new RoutingClient(ports.get(0), TIMEOUT_MS)) {
            client.call(key, jedis -> jedis.get(key));
            return (int) ports.stream()
                            .filter(first -> first <= client.portOf(key))
                            .count()
                    - 1;
        }
    }

    @Override
    public Client connect(int member, int timeoutMs) {
        return new RoutingClient(ports.get(member), timeoutMs);
    }

    @Override
    public void close() {
        machines.values().forEach(EdgeProcess::close);
    }

    /** Follows one redirect, and remembers it. */
    private final class RoutingClient implements Client {
        private final int seedPort;
        private final int timeoutMs;
        private final Map<String, Integer> redirects = new HashMap<>();
        private final Map<Integer, Jedis> connections = new TreeMap<>();

        RoutingClient(int seedPort, int timeoutMs) {
            this.seedPort = seedPort;
            this.timeoutMs = timeoutMs;
        }

        int portOf(String key) {
            return redirects.getOrDefault(key, seedPort);
        }

        private Jedis connectionFor(String key) {
            return connections.computeIfAbsent(portOf(key), port -> new Jedis(() -> open(port)));
        }

        private Socket open(int port) {
            try {
                return transport.connect(port, timeoutMs);
            } catch (IOException e) {
                throw new JedisConnectionException(e);
            }
        }

        String call(String key, Function<Jedis, String> command) throws IOException {
            try {
                try {
                    return command.apply(connectionFor(key));
                } catch (JedisMovedDataException moved) {
                    redirects.put(key, moved.getTargetNode().getPort());
                    return command.apply(connectionFor(key));
                }
            } catch (JedisException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void put(String key, String value) throws IOException {
            call(key, jedis -> jedis.set(key, value));
        }

        @Override
        public boolean has(String key, String value) throws IOException {
            return value.equals(call(key, jedis -> jedis.get(key)));
        }

        @Override
        public void close() {
            // Closing flushes, which fails again after a failed handshake.
            connections.values().forEach(IOUtils::closeQuietly);
        }
    }
}
