package io.clusterjar.launch.process;

import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import io.clusterjar.client.LocalStream;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.Transport;
import io.clusterjar.node.NodeLife;
import io.clusterjar.node.NodePorts;
import io.clusterjar.protocol.Args;
import io.clusterjar.time.Timers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An external server that outlives the deployment. Clients connect to it directly, so faults do not apply. It is
 * modified only if that is permitted, and its parameters and users are restored at the end.
 */
final class ExternalNode extends AskedNode {
    /** Interval at which waits are re-evaluated and the server is checked. */
    private static final long LOOK_EVERY_MS = 20;

    private final RunningServers servers;
    private final NodePorts ports;
    private final NodeLife life;
    private final Address address;
    private final ServerTalk talk;

    /** The server's settings before the deployment started. */
    private ServerTalk.Settings found = ServerTalk.Settings.NONE;

    private boolean changed;
    private Timers.@Nullable Timer next;

    ExternalNode(RunningServers servers, NodePorts ports, Address address, NodeLife life) {
        this.servers = servers;
        this.ports = ports;
        this.address = address;
        this.life = life;
        talk = servers.talk(address, true);
    }

    // ---- lifecycle

    @Override
    public void beginAnew(ServerConfig first) {
        servers.checkData(talk, address);
    }

    /** Also called after each {@link #beginAnew}. */
    @Override
    public void start() {
        try {
            talk.open();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot connect to " + address + ": " + e.getMessage(), e);
        }
        if (servers.mayChange()) {
            if (changed) {
                talk.restoreParameters(found);
                talk.restoreUsers(found);
            } else {
                found = talk.settings();
                changed = true;
            }
            talk.flush();
            servers.tellWanted(talk, address);
        }
        if (next == null) {
            next = ports.timers().after(LOOK_EVERY_MS, this::watch);
        }
    }

    private void watch() {
        next = null;
        talk.report();
        if (talk.isGone()) {
            life.crash();
            return;
        }
        next = ports.timers().after(LOOK_EVERY_MS, this::watch);
    }

    /** Called when the deployment closes or the server has become unreachable. */
    @Override
    public void died() {
        if (next != null) {
            next.cancel();
            next = null;
        }
        if (changed && !talk.isGone()) {
            giveBack();
        }
        talk.end();
    }

    private void giveBack() {
        try {
            talk.restoreParameters(found);
            talk.restoreUsers(found);
        } catch (UncheckedIOException e) {
            Warnings.log(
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
    public boolean listensAt(Address place) {
        return servers.isSame(address, place);
    }

    @Override
    public LocalStream connectLocally() {
        return new LocalStream(address, this::takeClient);
    }

    private StreamHandler takeClient(Stream guest) {
        Door door = new Door(address, StreamPlane.CLIENT, Transport.OWN_MACHINE);
        return Relay.open(guest, handler -> ports.net().connect(door, handler), () -> {});
    }

    // ---- queries

    /** Does nothing: the server's owner configures replication. */
    @Override
    public void replicateFrom(Address master) {}

    @Override
    Report report() {
        return talk.report();
    }

    @Override
    public byte[] execute(Args words) {
        return talk.execute(words);
    }

    @Override
    public Supplier<List<CommandSpec>> commands() {
        return servers::commands;
    }
}
