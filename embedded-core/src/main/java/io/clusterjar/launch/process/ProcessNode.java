package io.clusterjar.launch.process;

import io.clusterjar.client.LocalStream;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.Transport;
import io.clusterjar.node.NodeLife;
import io.clusterjar.node.NodePorts;
import io.clusterjar.protocol.Args;
import io.clusterjar.time.Timers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node backed by a {@code redis-server} process. The process listens on private ports; clients and other nodes
 * connect to this node's listeners, which relay the traffic. Network faults therefore apply, and the address survives
 * restarts. The process connects from its own loopback address, by which other listeners identify it.
 *
 * <p>State queries bypass all faults.
 */
final class ProcessNode extends AskedNode {
    /** Interval at which waits are re-evaluated, because the server's own timers produce no events. */
    private static final long LOOK_EVERY_MS = 20;

    private final Processes processes;
    private final NodePorts ports;
    private final NodeLife life;
    private final HiddenServer server;
    private final String source;
    private final String nodesFileName;
    private final String aclFileName;
    private final Address address;
    private final @Nullable Address bus;

    /** The initial state in a new cluster; null for a standalone node or one that keeps its files. */
    private @Nullable Plan plan;

    private @Nullable Address followed;
    /** True if the next start must discard all state. */
    private boolean anew;
    /** True if that reset needs no restart. */
    private boolean keepsGoing;
    /** True until the replication stream to the replicas has started. */
    private boolean nudges;

    private Timers.@Nullable Timer next;

    /**
     * The initial state of a node in a new cluster.
     *
     * @param nodesFile the content of nodes.conf
     */
    record Plan(byte[] nodesFile, boolean master, boolean hasReplicas) {}

    ProcessNode(Processes processes, int number, NodePorts ports, ServerConfig config, Address address, NodeLife life) {
        this.processes = processes;
        this.ports = ports;
        this.life = life;
        server = new HiddenServer(processes, config, ports.disk());
        source = SourceAddresses.of(number);
        nodesFileName = config.text(ConfigKey.CLUSTER_CONFIG_FILE);
        aclFileName = config.text(ConfigKey.ACLFILE);
        Net net = ports.net();
        this.address = net.listen(Door.ofClients(address), this::takeClient).address();
        bus = config.flag(ConfigKey.CLUSTER_ENABLED)
                ? net.listen(
                                Door.ofBus(this.address.withPort(this.address.port() + Address.BUS_PORT_OFFSET), false),
                                this::takePeer)
                        .address()
                : null;
        net.speakFrom(source);
    }

    // ---- connections

    private StreamHandler takeClient(Stream guest) {
        return pass(guest, server.clientPort());
    }

    private StreamHandler takePeer(Stream guest) {
        return pass(guest, server.busPort());
    }

    private StreamHandler pass(Stream guest, int port) {
        Door door = new Door(address.withPort(port), StreamPlane.CLIENT, Transport.OWN_MACHINE);
        return Relay.open(guest, handler -> ports.net().connect(door, handler), processes::passed);
    }

    @Override
    public Address address() {
        return address;
    }

    Address bus() {
        if (bus == null) {
            throw new IllegalStateException("Cluster mode is disabled");
        }
        return bus;
    }

    @Override
    public LocalStream connectLocally() {
        return new LocalStream(address, this::takeClient);
    }

    // ---- lifecycle

    /** Makes the node a member of a new cluster at the next {@link #start()}. */
    void adopt(Plan newPlan, boolean asItIs) {
        anew = true;
        keepsGoing = asItIs;
        if (!asItIs) {
            plan = newPlan;
        }
    }

    /** Returns true if the server is running and matches its plan, so that a reset only has to delete its data. */
    boolean isAsPlanned() {
        Plan wanted = plan;
        if (wanted == null || !server.isRunning()) {
            return false;
        }
        Report now = server.report();
        return now.facts().master() == wanted.master
                && !now.openSlots()
                && now.facts().clusterOk()
                && (wanted.master || now.facts().linkUp())
                && now.facts().suspected().isEmpty()
                && now.facts().failed().isEmpty()
                && ownSlots(wanted).equals(String.join(" ", now.facts().slots()))
                && server.hasFirstUsers();
    }

    private static String ownSlots(Plan wanted) {
        String line = new String(wanted.nodesFile, StandardCharsets.ISO_8859_1)
                .lines()
                .findFirst()
                .orElse("");
        int end = line.indexOf(" connected");
        return line.substring(Math.min(line.length(), end + " connected".length()))
                .strip();
    }

    @Override
    public void beginAnew(ServerConfig first) {
        followed = null;
        anew = true;
        keepsGoing = server.isRunning() && server.hasFirstUsers();
        if (keepsGoing && bus == null) {
            server.ask("REPLICAOF", "NO", "ONE");
        }
    }

    @Override
    public void start() {
        boolean begins = anew;
        anew = false;
        if (begins && keepsGoing && server.isRunning()) {
            server.clean();
            return;
        }
        server.kill();
        Plan first = begins ? plan : null;
        if (begins) {
            server.wipe();
        }
        if (first != null && first.nodesFile.length > 0) {
            ports.disk().replace(nodesFileName, first.nodesFile);
        }
        copySharedAclFile();
        server.start(this::parameters);
        nudges = first != null && first.hasReplicas;
        if (next == null) {
            next = ports.timers().after(LOOK_EVERY_MS, this::watch);
        }
    }

    /** The server runs in its own directory, and ACL SAVE must not overwrite the user's file. */
    private void copySharedAclFile() {
        if (!aclFileName.isEmpty() && ports.disk().read(aclFileName) == null) {
            byte[] shared = life.readFile(aclFileName);
            if (shared != null) {
                ports.disk().replace(aclFileName, processes.controlUser().addTo(shared));
            }
        }
    }

    private List<String> parameters(int clientPort, int busPort) {
        List<String> lines = new ArrayList<>(List.of(
                "bind-source-addr " + source,
                "replica-announce-ip " + address.host(),
                "replica-announce-port " + address.port()));
        Address announced = bus;
        if (announced != null) {
            lines.addAll(List.of(
                    "cluster-port " + busPort,
                    "cluster-announce-ip " + address.host(),
                    "cluster-announce-port " + address.port(),
                    "cluster-announce-bus-port " + announced.port()));
        } else if (followed != null) {
            lines.add("replicaof " + followed.host() + " " + followed.port());
        }
        return lines;
    }

    /** Checks that the process is alive and triggers the re-evaluation of waits. */
    private void watch() {
        next = null;
        if (!server.isRunning()) {
            if (server.exitCode() == 0) {
                life.exit();
            } else {
                life.crash();
            }
            return;
        }
        processes.passed();
        if (nudges) {
            nudge();
        }
        next = ports.timers().after(LOOK_EVERY_MS, this::watch);
    }

    /**
     * Starts the replication stream. Redis hides a replica from clients while its offset is 0, which lasts until the
     * first PING after ten seconds. FLUSHALL on an empty master advances the offset and changes nothing else.
     */
    private void nudge() {
        Report now = server.report();
        if (now.facts().offset() > 0) {
            nudges = false;
        } else if (now.replicasOnline() && now.facts().keys() == 0) {
            server.ask("FLUSHALL");
        }
    }

    @Override
    public void close() {
        rest();
        server.stop();
    }

    @Override
    public void standsStill(boolean stops) {
        server.standsStill(stops);
    }

    @Override
    public void died() {
        rest();
        server.kill();
    }

    private void rest() {
        if (next != null) {
            next.cancel();
            next = null;
        }
    }

    // ---- queries

    @Override
    public boolean listensAt(Address place) {
        return place.equals(address);
    }

    @Override
    public void replicateFrom(Address master) {
        followed = master;
        if (server.isRunning()) {
            server.ask("REPLICAOF", master.host(), Integer.toString(master.port()));
        }
    }

    @Override
    public @Nullable String replicaRejection() {
        return server.replicaRejection();
    }

    @Override
    Report report() {
        return server.report();
    }

    @Override
    public byte[] execute(Args words) {
        byte[] reply = server.execute(words);
        processes.passed();
        return reply;
    }

    @Override
    public Supplier<List<CommandSpec>> commands() {
        return processes::commands;
    }
}
