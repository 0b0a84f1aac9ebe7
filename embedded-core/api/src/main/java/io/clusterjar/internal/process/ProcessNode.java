package io.clusterjar.internal.process;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.engine.node.ProcessExit;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.Transport;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.internal.client.SocketConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node backed by a {@code redis-server} process. The process listens on private ports; clients and other nodes
 * connect to this node's listeners, which relay the traffic. Network faults therefore apply, and the address survives
 * restarts. The process connects from its own loopback address, by which other listeners identify it.
 *
 * <p>State queries bypass all faults.
 */
final class ProcessNode extends RemoteNode {
    /** Interval at which waits are re-evaluated, because the server's own timers produce no events. */
    private static final long POLL_INTERVAL_MS = 20;

    private final ProcessServers processes;
    private final NodePorts ports;
    private final ProcessControl control;
    private final ManagedProcess server;
    private final String source;
    private final ServerProfile profile;
    private final String nodesFileName;
    private final String aclFileName;
    private final Address address;
    private final @Nullable Address bus;

    /** The initial state in a new cluster; null for a standalone node or one that keeps its files. */
    private @Nullable Plan plan;

    private @Nullable Address masterAddress;
    /** True if the next start must discard all state. */
    private boolean resetPending;
    /** True if that reset needs no restart. */
    private boolean reuseProcess;
    /** True until the replication stream to the replicas has started. */
    private boolean awaitsReplicationStream;

    private Timers.@Nullable Timer pollTimer;

    /**
     * The initial state of a node in a new cluster.
     *
     * @param nodesFile the content of nodes.conf
     */
    record Plan(byte[] nodesFile, boolean master, boolean hasReplicas) {}

    ProcessNode(
            ProcessServers processes,
            int number,
            NodePorts ports,
            ServerConfig config,
            Address address,
            ProcessControl control) {
        this.processes = processes;
        this.ports = ports;
        this.control = control;
        server = new ManagedProcess(processes, config, ports.disk());
        source = SourceAddresses.of(number);
        profile = config.profile();
        nodesFileName = config.text(ConfigKey.CLUSTER_CONFIG_FILE);
        aclFileName = config.text(ConfigKey.ACLFILE);
        Net net = ports.net();
        this.address =
                net.listen(Listener.ofClients(address), this::acceptClient).address();
        bus = config.flag(ConfigKey.CLUSTER_ENABLED)
                ? net.listen(
                                Listener.ofBus(
                                        this.address.withPort(this.address.port() + Address.BUS_PORT_OFFSET), false),
                                this::acceptPeer)
                        .address()
                : null;
        net.registerSourceAddress(source);
    }

    // ---- connections

    private StreamHandler acceptClient(Stream inbound) {
        return relay(inbound, server.clientPort());
    }

    private StreamHandler acceptPeer(Stream inbound) {
        return relay(inbound, server.busPort());
    }

    private StreamHandler relay(Stream inbound, int port) {
        Listener listener = new Listener(address.withPort(port), StreamPlane.CLIENT, Transport.LOCAL_TCP);
        return Relay.open(inbound, handler -> ports.net().connect(listener, handler), processes::onTraffic);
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
    public InProcessStream connectLocally() {
        return new InProcessStream(address, this::acceptClient);
    }

    /** Opens a connection that bypasses all faults. The caller must close it. */
    SocketConnection connectDirectly() {
        invalidateReports();
        return server.connect();
    }

    void invalidateReports() {
        processes.onTraffic();
    }

    // ---- lifecycle

    /** Makes the node a member of a new cluster at the next {@link #start()}. */
    void assignPlan(Plan newPlan, boolean reuse) {
        resetPending = true;
        reuseProcess = reuse;
        if (!reuse) {
            plan = newPlan;
        }
    }

    /** Returns true if the server is running and matches its plan, so that a reset only has to delete its data. */
    boolean matchesPlan() {
        Plan expected = plan;
        if (expected == null || !server.isRunning()) {
            return false;
        }
        ServerReport now = server.report();
        return now.status().master() == expected.master
                && !now.openSlots()
                && now.status().clusterOk()
                && (expected.master || now.status().linkUp())
                && now.status().suspected().isEmpty()
                && now.status().failed().isEmpty()
                && plannedSlots(expected).equals(String.join(" ", now.status().slots()))
                && server.hasInitialUsers();
    }

    private static String plannedSlots(Plan expected) {
        String line = new String(expected.nodesFile, StandardCharsets.ISO_8859_1)
                .lines()
                .findFirst()
                .orElse("");
        int end = line.indexOf(" connected");
        return line.substring(Math.min(line.length(), end + " connected".length()))
                .strip();
    }

    @Override
    public void reset(ServerConfig initialConfig) {
        masterAddress = null;
        resetPending = true;
        reuseProcess = server.isRunning() && server.hasInitialUsers();
        if (reuseProcess && bus == null) {
            server.call("REPLICAOF", "NO", "ONE");
        }
    }

    @Override
    public void start() {
        boolean reset = resetPending;
        resetPending = false;
        if (reset && reuseProcess && server.isRunning()) {
            server.reset();
            return;
        }
        server.kill();
        Plan initialPlan = reset ? plan : null;
        if (reset) {
            server.wipe();
        }
        if (initialPlan != null && initialPlan.nodesFile.length > 0) {
            ports.disk().replace(nodesFileName, processes.adapt(initialPlan.nodesFile));
        }
        copySharedAclFile();
        server.start(this::parameters);
        awaitsReplicationStream = initialPlan != null && initialPlan.hasReplicas;
        if (pollTimer == null) {
            pollTimer = ports.timers().after(POLL_INTERVAL_MS, this::poll);
        }
    }

    /** The server runs in its own directory, and ACL SAVE must not overwrite the user's file. */
    private void copySharedAclFile() {
        if (!aclFileName.isEmpty() && ports.disk().read(aclFileName) == null) {
            byte[] shared = control.readFile(aclFileName);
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
            if (processes.protectsBus()) {
                lines.add("cluster-bus-port-protected-mode no");
            }
        } else if (masterAddress != null) {
            lines.add("replicaof " + masterAddress.host() + " " + masterAddress.port());
        }
        return lines;
    }

    /** Checks that the process is alive and triggers the re-evaluation of waits. */
    private void poll() {
        pollTimer = null;
        if (!server.isRunning()) {
            if (server.exitCode() == 0) {
                control.exit();
            } else {
                control.crash();
            }
            return;
        }
        processes.onTraffic();
        if (awaitsReplicationStream) {
            startReplicationStream();
        }
        pollTimer = ports.timers().after(POLL_INTERVAL_MS, this::poll);
    }

    /**
     * Starts the replication stream. Redis hides a replica from clients while its offset is 0, which lasts until the
     * first PING after ten seconds. FLUSHALL on an empty master advances the offset and changes nothing else.
     */
    private void startReplicationStream() {
        ServerReport now = server.report();
        if (now.status().offset() > 0) {
            awaitsReplicationStream = false;
        } else if (now.replicasOnline() && now.status().keys() == 0) {
            server.flushKeys();
        }
    }

    @Override
    public void close() {
        stopPolling();
        server.stop();
    }

    @Override
    public void setPaused(boolean suspend) {
        server.setSuspended(suspend);
    }

    @Override
    public void onTerminated() {
        stopPolling();
        server.kill();
    }

    private void stopPolling() {
        Timers.cancel(pollTimer);
        pollTimer = null;
    }

    // ---- queries

    @Override
    public boolean listensAt(Address other) {
        return other.equals(address);
    }

    @Override
    public void replicateFrom(Address master) {
        masterAddress = master;
        if (server.isRunning()) {
            server.call("REPLICAOF", master.host(), Integer.toString(master.port()));
        }
    }

    @Override
    public @Nullable String replicaRejection(ServerConfig replica) {
        return server.replicaRejection(replica);
    }

    @Override
    public @Nullable ProcessExit exit() {
        return server.exit();
    }

    @Override
    ServerReport report() {
        return server.report();
    }

    @Override
    public GoodReplicas goodReplicas() {
        return server.goodReplicas();
    }

    @Override
    public byte[] execute(Args args) {
        byte[] reply = server.execute(args);
        processes.onTraffic();
        return reply;
    }

    @Override
    public List<CommandSpec> commands() {
        return CommandCatalogue.of(profile).dataNodeSpecs();
    }
}
