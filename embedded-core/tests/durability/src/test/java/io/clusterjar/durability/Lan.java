package io.clusterjar.durability;

import static io.clusterjar.testing.OptionalProgram.IP;

import io.clusterjar.testing.Namespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Hosts on one switch. The switch and each host have their own namespace, so nothing reaches another network. */
final class Lan implements AutoCloseable {
    private static final String SWITCH = "switch";

    private final Path scratch;
    private final Path logs;
    private final Namespace hub;
    private final List<Host> hosts = new ArrayList<>();

    Lan(Path scratch, Path logs) throws IOException {
        this.scratch = scratch;
        this.logs = Files.createDirectories(logs);
        hub = new Namespace(scratch);
    }

    /** Connects a host with an empty disk. Its name also names its port of the switch. */
    Host add(String name, Class<? extends Example> example) throws IOException, InterruptedException {
        if (hosts.isEmpty()) {
            hub.run(IP, "link", "add", "name", SWITCH, "up", "type", "bridge");
        }
        Path own = Files.createDirectory(scratch.resolve(name));
        Host host = new Host(name, "10.77.0." + (hosts.size() + 1), example, own, logs.resolve(name + ".log"));
        hosts.add(host);
        hub.run(IP, "link", "add", "name", name, "type", "veth", "peer", "name", "eth0", "netns", "" + host.pid());
        reconnect(host);
        host.install();
        return host;
    }

    /** Drops every packet between a host and the others, without an error or a reset. */
    void isolate(Host host) throws IOException, InterruptedException {
        hub.run(IP, "link", "set", "dev", host.name(), "nomaster");
    }

    void reconnect(Host host) throws IOException, InterruptedException {
        hub.run(IP, "link", "set", "dev", host.name(), "master", SWITCH, "up");
    }

    @Override
    public void close() {
        hosts.forEach(Host::close);
        hub.close();
    }
}
