package io.clusterjar.internal.process;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ProcessControl;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.Transport;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An external server that outlives the deployment. Clients connect to it directly, so faults do not apply. It is
 * modified only if that is permitted, and its parameters and users are restored at the end.
 */
final class ExternalNode extends RemoteNode {
    /** Interval at which waits are re-evaluated and the server is checked. */
    private static final long POLL_INTERVAL_MS = 20;

    private final ExternalServers servers;
    private final NodePorts ports;
    private final ProcessControl control;
    private final Address address;
    private final ServerController controller;

    /** The server's settings before the deployment started. */
    private ServerController.Settings originalSettings = ServerController.Settings.NONE;

    private boolean changed;
    private Timers.@Nullable Timer pollTimer;

    ExternalNode(ExternalServers servers, NodePorts ports, Address address, ProcessControl control) {
        this.servers = servers;
        this.ports = ports;
        this.address = address;
        this.control = control;
        controller = servers.newController(address, true);
    }

    // ---- lifecycle

    @Override
    public void reset(ServerConfig initialConfig) {
        servers.checkData(controller, address);
    }

    /** Also called after each {@link #reset}. */
    @Override
    public void start() {
        try {
            controller.open();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot connect to " + address + ": " + e.getMessage(), e);
        }
        if (servers.canModify()) {
            if (changed) {
                controller.restoreParameters(originalSettings);
                controller.restoreUsers(originalSettings);
            } else {
                originalSettings = controller.settings();
                changed = true;
            }
            controller.flush();
            servers.applySettings(controller, address);
        }
        if (pollTimer == null) {
            pollTimer = ports.timers().after(POLL_INTERVAL_MS, this::poll);
        }
    }

    private void poll() {
        pollTimer = null;
        controller.report();
        if (controller.isUnreachable()) {
            control.crash();
            return;
        }
        pollTimer = ports.timers().after(POLL_INTERVAL_MS, this::poll);
    }

    /** Called when the deployment closes or the server has become unreachable. */
    @Override
    public void onTerminated() {
        Timers.cancel(pollTimer);
        pollTimer = null;
        if (changed && !controller.isUnreachable()) {
            restoreSettings();
        }
        controller.close();
    }

    private void restoreSettings() {
        try {
            controller.restoreParameters(originalSettings);
            controller.restoreUsers(originalSettings);
        } catch (UncheckedIOException e) {
            SafeLog.log(
                    LazyLogger.of(ExternalNode.class),
                    Level.WARNING,
                    address + ": cannot restore the original parameters and users. Restore them manually",
                    e);
        }
    }

    @Override
    public void close() {}

    // ---- addresses

    @Override
    public Address address() {
        return address;
    }

    @Override
    public boolean listensAt(Address other) {
        return servers.isSameServer(address, other);
    }

    @Override
    public InProcessStream connectLocally() {
        return new InProcessStream(address, this::acceptClient);
    }

    private StreamHandler acceptClient(Stream inbound) {
        Listener listener = new Listener(address, StreamPlane.CLIENT, Transport.LOCAL_TCP);
        return Relay.open(inbound, handler -> ports.net().connect(listener, handler), () -> {});
    }

    // ---- queries

    /** Does nothing: the server's owner configures replication. */
    @Override
    public void replicateFrom(Address master) {}

    @Override
    ServerReport report() {
        return controller.report();
    }

    @Override
    public GoodReplicas goodReplicas() {
        return controller.goodReplicas();
    }

    @Override
    public byte[] execute(Args args) {
        return controller.execute(args);
    }

    @Override
    public List<CommandSpec> commands() {
        return CommandCatalogue.REDIS_7_2.dataNodeSpecs();
    }
}
