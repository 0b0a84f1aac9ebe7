package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.AddressMapper;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import io.clusterjar.runtime.tcp.TcpListener;
import io.clusterjar.runtime.virtualnet.SkipPolicy;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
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
public final class UnixListener implements Net.Binding, TcpListener.AcceptHandler {
    private static final Logger LOG = LazyLogger.of(UnixListener.class);
    private static final long ACCEPT_RETRY_NS = 1_000_000_000;
    private static final int OWNER_READ_BIT = 0400;

    private final VirtualNetwork network;
    private final SocketOwner host;
    private final String clientEndpoint;
    private final Path file;
    private final Net.StreamAcceptor acceptor;
    private final TcpListener listener;
    private boolean closed;

    /**
     * Creates the socket file and accepts connections.
     *
     * @param clientEndpoint the endpoint of the connecting clients
     * @param permissions the mode bits of the file, or 0 to leave them to the umask
     * @throws UncheckedIOException if the socket cannot be opened; the message names the file and the reason
     */
    public UnixListener(
            VirtualNetwork network,
            SocketOwner host,
            String clientEndpoint,
            Path file,
            int permissions,
            Net.StreamAcceptor acceptor) {
        this.network = network;
        this.host = host;
        this.clientEndpoint = clientEndpoint;
        this.file = file;
        this.acceptor = acceptor;
        listener = TcpListener.open(host.poller(), bind(file, permissions), this);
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
            channel.bind(UnixDomainSocketAddress.of(file), TcpListener.BACKLOG);
            if (permissions != 0) {
                Files.setPosixFilePermissions(file, posixPermissions(permissions));
            }
            return channel;
        } catch (IOException | UnsupportedOperationException e) {
            if (channel != null) {
                Closeables.close(channel);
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
        SocketStream stream = SocketStream.accepted(
                host, network, clientEndpoint, StreamPlane.CLIENT, AddressMapper.IDENTITY, channel);
        host.deliver(() -> stream.accept(acceptor));
    }

    @Override
    public void onAcceptFailed(IOException cause) {
        SafeLog.log(LOG, Level.WARNING, host.endpoint() + ": cannot accept connections on " + file, cause);
        listener.setSuspended(true);
        host.eventLoop().schedule(host.eventLoop().nowNs() + ACCEPT_RETRY_NS, SkipPolicy.PREVENT, () -> {
            if (!closed) {
                listener.setSuspended(false);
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
        listener.close();
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            SafeLog.log(LOG, Level.WARNING, host.endpoint() + ": cannot delete the socket file " + file, e);
        }
    }

    @Override
    public String toString() {
        return host.endpoint();
    }
}
