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
 * A real server in the place of a node. Its own ports are hidden: clients, replicas and the other nodes know the doors of
 * this place only, which pass everything on. So the faults of the network act on it as on any other node, and its address
 * outlives it. It connects from an address of its own on the loopback, by which the doors of others know it.
 *
 * <p>How it stands it is asked, past all faults, whenever somebody wants to know.
 */
final class ProcessNode extends AskedNode {
    /** How often others look again who wait for something: a server's own timers send nothing. */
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

    /** How it stands in a new cluster; null for one that goes on with what it finds, and without a cluster. */
    private @Nullable Plan plan;

    private @Nullable Address followed;
    /** Whether nothing of before may be left at the next start. */
    private boolean anew;
    /** Whether it need not be started for that. */
    private boolean keepsGoing;
    /** Whether its replicas wait for a first word of their master. */
    private boolean nudges;

    private Timers.@Nullable Timer next;

    /**
     * Where it begins in a new cluster.
     *
     * @param nodesFile its nodes.conf
     * @param master whether it is one
     * @param hasReplicas whether others follow it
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

    // ---- who comes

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

    // ---- life

    /** Lets it begin as a member of a new cluster, at the next {@link #start()}. */
    void adopt(Plan newPlan, boolean asItIs) {
        anew = true;
        keepsGoing = asItIs;
        if (!asItIs) {
            plan = newPlan;
        }
    }

    /** Whether it runs, and nothing is left to change but its data, to let it begin anew. */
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

    /** Looks whether it lives, and lets those look again who wait for something. */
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
     * Nodes do not name a replica to clients that has nothing of its master's stream, which begins with a PING after ten
     * seconds. The data of a new cluster are none, so to remove them begins it at once, and changes nothing.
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

    // ---- what it is asked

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
