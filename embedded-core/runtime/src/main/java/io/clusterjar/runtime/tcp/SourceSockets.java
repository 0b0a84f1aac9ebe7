package io.clusterjar.runtime.tcp;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import org.jspecify.annotations.Nullable;

/** Opens the sockets of outgoing connections, with the best-effort binding of Redis' {@code bind-source-addr}. */
final class SourceSockets {
    private SourceSockets() {}

    /** Returns an unconnected socket. It is unbound if {@code from} is null, not local, or of another IP version. */
    static SocketChannel open(@Nullable InetAddress from, InetSocketAddress to) throws IOException {
        SocketChannel channel = SocketChannel.open();
        if (from == null || (from instanceof Inet4Address) != (to.getAddress() instanceof Inet4Address)) {
            return channel;
        }
        try {
            return channel.bind(new InetSocketAddress(from, 0));
        } catch (IOException | UnsupportedAddressTypeException notLocal) {
            channel.close();
            return SocketChannel.open();
        }
    }
}
