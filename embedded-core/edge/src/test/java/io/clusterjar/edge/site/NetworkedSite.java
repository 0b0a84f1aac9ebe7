package io.clusterjar.edge.site;

import static io.clusterjar.edge.site.WritingApplication.PASSWORD;
import static io.clusterjar.edge.site.WritingApplication.PORT;
import static io.clusterjar.testing.OptionalProgram.IP;
import static io.clusterjar.testing.OptionalProgram.NFT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.TlsDirectory;
import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.RedisCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Three {@link ReportingMachine}s and {@code redis-cli}, each in a network namespace. A machine has an address on the
 * shared network, a name such as {@code m1} for it, and an address on a second network that no other host reaches.
 */
final class NetworkedSite implements AutoCloseable {
    /** The shared network. */
    enum Network {
        IPV4,
        IPV6,
        /** The addresses belong to a router, which forwards them to private ones and hides the source. */
        NAT
    }

    final List<Machine> machines = new ArrayList<>();
    final Queue<String> log = new ConcurrentLinkedQueue<>();

    private final Path scratch;
    private final Namespace client;
    private final String redisCli = RedisCli.binary();
    private Network network = Network.IPV4;
    private @Nullable TlsDirectory tls;

    NetworkedSite(Path scratch) throws IOException {
        this.scratch = scratch;
        client = new Namespace(scratch);
    }

    /** Creates the network and the machines, without starting them. */
    void build(Network kind, boolean usesTls) throws Exception {
        network = kind;
        tls = usesTls ? TlsDirectory.create(scratch.resolve("tls")) : null;
        client.run(IP, "link", "add", "site", "address", "02:00:00:00:00:01", "type", "bridge");
        client.run(IP, "link", "set", "site", "up");
        client.run(IP, "link", "set", "lo", "up");
        assign(client, "site", 100);
        for (int number = 1; number <= 3; number++) {
            Machine machine = new Machine(number);
            machines.add(machine);
            machine.connect();
        }
        if (network == Network.NAT) {
            installRouter();
        }
    }

    private void assign(Namespace host, String device, int number) throws Exception {
        switch (network) {
            case IPV4 -> host.run(IP, "address", "add", "10.77.0." + number + "/24", "dev", device);
            case IPV6 -> host.run(IP, "address", "add", "fd77::" + number + "/64", "dev", device, "nodad");
            case NAT -> host.run(IP, "address", "add", "172.17.0." + number + "/24", "dev", device);
        }
    }

    private void installRouter() throws Exception {
        StringBuilder forwards = new StringBuilder();
        for (Machine machine : machines) {
            client.run(IP, "address", "add", machine.address() + "/32", "dev", "lo");
            machine.namespace.run(IP, "route", "add", "default", "via", "172.17.0.100");
            forwards.append("ip daddr " + machine.address() + " dnat to 172.17.0." + machine.number + "; ");
        }
        client.run(
                NFT,
                "table ip router { chain in { type nat hook prerouting priority -100; " + forwards + "};"
                        + " chain out { type nat hook output priority -100; " + forwards + "};"
                        + " chain source { type nat hook postrouting priority 100; masquerade; }; }");
        Namespace.Result forwarding = client.tryRun(
                List.of(
                        "/bin/sh",
                        "-c",
                        "cd /proc/sys/net && echo 1 > ipv4/ip_forward"
                                + " && { [ ! -d bridge ] || echo 0 > bridge/bridge-nf-call-iptables; }"),
                "");
        assertThat(forwarding.exitCode()).as(forwarding.output()).isZero();
    }

    String peersByAddress() {
        return machines.stream()
                .map(machine -> (network == Network.IPV6 ? "[" + machine.address() + "]" : machine.address()))
                .map(host -> host + ":" + PORT)
                .collect(Collectors.joining(","));
    }

    /** Rewrites the hosts files, which running machines read again. */
    void publishNames() throws IOException {
        for (Machine reader : machines) {
            StringBuilder lines = new StringBuilder("127.0.0.1 localhost\n");
            for (Machine named : machines) {
                lines.append((named == reader ? reader.expand(reader.ownName) : named.address()) + " m" + named.number)
                        .append('\n');
            }
            Path written = Files.writeString(scratch.resolve("hosts"), lines);
            Files.move(written, reader.hostsFile(), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Sends one command per line from the client's host, and follows redirects. */
    String send(Machine machine, int port, String commands) throws Exception {
        List<String> line = new ArrayList<>(
                List.of(redisCli, "-c", "--no-auth-warning", "-a", PASSWORD, "-h", machine.address(), "-p", "" + port));
        if (tls != null) {
            line.addAll(List.of("--tls", "--cacert", "" + tls.ca()));
            line.addAll(List.of("--cert", "" + tls.certificate(), "--key", "" + tls.key()));
        }
        return client.tryRun(line, commands + "\n").output();
    }

    @Override
    public void close() {
        for (Machine machine : machines) {
            if (machine.jvm != null) {
                machine.jvm.toHandle().destroyForcibly();
                machine.jvm.onExit().join();
            }
            machine.namespace.close();
        }
        client.close();
    }

    /** One machine. Its settings can contain {@code H} (its shared address), {@code SECOND} and {@code NAME}. */
    final class Machine {
        final Path directory;
        final Namespace namespace;
        String bind = "0.0.0.0";
        String peers = "m1:6379,m2:6379,m3:6379";
        String announced = "";
        /** The address to which its own hosts file maps its name. */
        String ownName = "H";

        volatile String health = "";

        private final int number;
        private int host;
        private @Nullable Process jvm;
        private @Nullable Thread reader;

        private Machine(int number) throws IOException {
            this.number = number;
            host = number;
            directory = scratch.resolve("m" + number);
            namespace = new Namespace(scratch);
        }

        private void connect() throws Exception {
            String link = "host" + number;
            client.run(IP, "link", "add", link, "type", "veth", "peer", "name", "eth0", "netns", "" + namespace.pid());
            client.run(IP, "link", "set", link, "master", "site", "up");
            namespace.run(IP, "link", "set", "eth0", "up");
            namespace.run(IP, "link", "set", "lo", "up");
            namespace.run(IP, "address", "add", expand("SECOND/32"), "dev", "lo");
            assign(namespace, "eth0", host);
        }

        String address() {
            return (network == Network.IPV6 ? "fd77::" : "10.77.0.") + host;
        }

        /** Takes another address, as from a DHCP server. */
        void moveTo(int newHost) throws Exception {
            host = newHost;
            namespace.run(IP, "address", "flush", "dev", "eth0");
            assign(namespace, "eth0", host);
            publishNames();
        }

        String expand(String setting) {
            return setting.replace("SECOND", "192.168.50." + number)
                    .replace("NAME", "m" + number)
                    .replaceAll("\\bH\\b", address());
        }

        Path hostsFile() {
            return scratch.resolve("hosts-" + number);
        }

        void start() throws IOException {
            List<String> options = new ArrayList<>(Host.JVM_OPTIONS);
            options.addAll(List.of("-Djdk.net.hosts.file=" + hostsFile(), "-Dsun.net.inetaddr.ttl=1"));
            List<String> command = OtherJvm.command(
                    System.getProperty("java.home"),
                    options,
                    ReportingMachine.class,
                    directory.toString(),
                    expand(bind),
                    peers,
                    expand(announced),
                    tls == null ? "" : tls.path().toString());
            log.add("--- start of m" + number);
            Process started = namespace.command(command).start();
            jvm = started;
            reader = new Thread(() -> started.inputReader(UTF_8).lines().forEach(this::onOutput));
            reader.start();
        }

        private void onOutput(String line) {
            log.add("m" + number + ": " + line);
            if (line.startsWith(ReportingMachine.HEALTH)) {
                health = line.substring(ReportingMachine.HEALTH.length());
            }
        }

        /** Removes this machine's log lines that contain the text. */
        void removeFromLog(String text) {
            log.removeIf(line -> line.startsWith("m" + number + ": ") && line.contains(text));
        }

        void terminate() throws InterruptedException {
            Objects.requireNonNull(jvm).toHandle().destroy();
            awaitExit();
        }

        void kill() throws InterruptedException {
            Objects.requireNonNull(jvm).toHandle().destroyForcibly();
            awaitExit();
        }

        private void awaitExit() throws InterruptedException {
            assertThat(Objects.requireNonNull(jvm).waitFor(60, TimeUnit.SECONDS))
                    .as("m%s has exited", number)
                    .isTrue();
            Objects.requireNonNull(reader).join();
            log.add("--- exit of m" + number);
            health = "";
        }
    }
}
