package io.clusterjar.samples.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three etcd members with their default settings. Each uses three ports: for clients, peers and metrics. */
final class EtcdStore implements ReplicatedStore {
    static final String PROGRAM = "etcd";

    private final Path directory;
    private final List<Integer> ports;
    private final Transport transport;
    private final Map<Integer, Process> members = new TreeMap<>();

    EtcdStore(Path directory, List<Integer> ports, Transport transport) {
        this.directory = directory;
        this.ports = ports;
        this.transport = transport;
    }

    private String url(int port) {
        return (transport.tlsDirectory() == null ? "http" : "https") + "://127.0.0.1:" + port;
    }

    private String metricsUrl(int member) {
        return "http://127.0.0.1:" + (ports.get(member) + 2);
    }

    @Override
    public void start(int member) throws IOException {
        int port = ports.get(member);
        String cluster = IntStream.range(0, MEMBERS)
                .mapToObj(i -> "m" + i + "=" + url(ports.get(i) + 1))
                .collect(Collectors.joining(","));
        ProcessBuilder command = new ProcessBuilder(
                PROGRAM,
                "--name=m" + member,
                "--data-dir=" + directory.resolve("m" + member),
                "--listen-client-urls=" + url(port),
                "--advertise-client-urls=" + url(port),
                "--listen-peer-urls=" + url(port + 1),
                "--initial-advertise-peer-urls=" + url(port + 1),
                "--listen-metrics-urls=" + metricsUrl(member),
                "--initial-cluster=" + cluster);
        Path tls = transport.tlsDirectory();
        if (tls != null) {
            for (String prefix : List.of("--", "--peer-")) {
                command.command().add(prefix + "cert-file=" + tls.resolve("machine.crt"));
                command.command().add(prefix + "key-file=" + tls.resolve("machine.key"));
                command.command().add(prefix + "trusted-ca-file=" + tls.resolve("ca.crt"));
                command.command().add(prefix + "client-cert-auth");
            }
        }
        command.redirectErrorStream(true)
                .redirectOutput(directory.resolve(member + ".log").toFile());
        members.put(member, command.start());
    }

    @Override
    public void kill(int member) {
        Objects.requireNonNull(members.get(member)).destroyForcibly().onExit().join();
    }

    @Override
    public void settle() throws IOException, InterruptedException {
        for (int member = 0; member < MEMBERS; member++) {
            QuorumSection.awaitWrite(this, List.of(member));
        }
    }

    @Override
    public int leaderOf(String key) throws IOException {
        for (int member = 0; member < MEMBERS; member++) {
            URLConnection metrics =
                    URI.create(metricsUrl(member) + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
            metrics.setReadTimeout(TIMEOUT_MS);
            try (InputStream in = metrics.getInputStream()) {
                if (new String(in.readAllBytes(), StandardCharsets.UTF_8).contains("\netcd_server_is_leader 1")) {
                    return member;
                }
            }
        }
        throw new IOException("etcd has no leader");
    }

    @Override
    public Client connect(int member, int timeoutMs) throws IOException {
        return new EtcdClient(transport.connect(ports.get(member), timeoutMs));
    }

    @Override
    public void close() {
        members.keySet().forEach(this::kill);
    }
}
