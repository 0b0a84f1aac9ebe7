package io.clusterjar.runtime.real;

import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import io.clusterjar.net.Address;
import io.clusterjar.net.Naming;
import io.clusterjar.net.Net;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.tcp.TcpDoor;
import io.clusterjar.net.virtual.VirtualNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Set;

/** A listening Unix domain socket of a node. Used on the node's event loop, or at a safepoint. */
public final class UnixListener implements Net.Listener, TcpDoor.Guest {
    private static final Logger LOG = LazyLogger.of(UnixListener.class);
    private static final long ACCEPT_RETRY_NS = 1_000_000_000;
    private static final int OWNER_READ_BIT = 0400;

    private final VirtualNetwork network;
    private final SocketOwner host;
    private final String clients;
    private final Path file;
    private final Net.StreamAcceptor acceptor;
    private final TcpDoor door;
    private boolean closed;

    /**
     * Creates the socket file and accepts connections.
     *
     * @param clients the endpoint of the connecting clients
     * @param permissions the mode bits of the file, or 0 to leave them to the umask
     * @throws UncheckedIOException if the socket cannot be opened; the message names the file and the reason
     */
    public UnixListener(
            VirtualNetwork network,
            SocketOwner host,
            String clients,
            Path file,
            int permissions,
            Net.StreamAcceptor acceptor) {
        this.network = network;
        this.host = host;
        this.clients = clients;
        this.file = file;
        this.acceptor = acceptor;
        door = TcpDoor.open(host.poller(), bind(file, permissions), this);
    }

    private static ServerSocketChannel bind(Path file, int permissions) {
        ServerSocketChannel channel = null;
        try {
            // A server that crashed leaves its socket behind. A file with content or a directory is not ours to delete.
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                    && !Files.isDirectory(file)
                    && !(Files.isRegularFile(file) && Files.size(file) > 0)) {
                Files.delete(file);
            }
            channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            channel.bind(UnixDomainSocketAddress.of(file), TcpDoor.BACKLOG);
            if (permissions != 0) {
                Files.setPosixFilePermissions(file, posixPermissions(permissions));
            }
            return channel;
        } catch (IOException | UnsupportedOperationException e) {
            if (channel != null) {
                Closing.close(channel);
            }
            IOException cause = e instanceof IOException failure
                    ? failure
                    : new IOException("this platform does not support Unix sockets or their permissions", e);
            throw FileDisk.failed("Failed opening Unix socket", file.toString(), cause);
        }
    }

    private static Set<PosixFilePermission> posixPermissions(int mode) {
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        int bit = OWNER_READ_BIT;
        for (PosixFilePermission permission : PosixFilePermission.values()) { // declared in the order of the bits
            if ((mode & bit) != 0) {
                permissions.add(permission);
            }
            bit >>= 1;
        }
        return permissions;
    }

    @Override
    public void onAccept(SocketChannel channel) throws IOException {
        SocketStream stream = SocketStream.accepted(host, network, clients, StreamPlane.CLIENT, Naming.PLAIN, channel);
        host.deliver(() -> stream.accept(acceptor));
    }

    @Override
    public void onTrouble(IOException cause) {
        Warnings.log(LOG, Level.WARNING, host.endpoint() + ": cannot accept connections on " + file, cause);
        door.bar(true);
        host.lane().schedule(host.lane().nowNs() + ACCEPT_RETRY_NS, () -> {
            if (!closed) {
                door.bar(false);
            }
        });
    }

    @Override
    public Address address() {
        return new Address(file.toString(), 0);
    }

    /** Stops accepting and removes the socket file. Closing twice has no effect. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        door.close();
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            Warnings.log(LOG, Level.WARNING, host.endpoint() + ": cannot delete the socket file " + file, e);
        }
    }

    @Override
    public String toString() {
        return host.endpoint();
    }
}
