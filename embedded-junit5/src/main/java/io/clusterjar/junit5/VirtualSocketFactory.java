package io.clusterjar.junit5;

import io.clusterjar.ClientView;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Opens virtual sockets to one address. Extends the default factory, because Jedis reads the address only from that
 * type.
 */
final class VirtualSocketFactory extends DefaultJedisSocketFactory {
    private final ClientView view;
    private final JedisClientConfig config;

    VirtualSocketFactory(ClientView view, HostAndPort address, JedisClientConfig config) {
        super(address, config);
        this.view = view;
        this.config = config;
    }

    @Override
    public Socket createSocket() {
        HostAndPort address = getSocketHostAndPort();
        Socket socket = view.socket();
        try {
            // Same options as Jedis. Zero linger discards unsent data on close.
            socket.setKeepAlive(true);
            socket.setTcpNoDelay(true);
            socket.setSoLinger(true, 0);
            socket.connect(
                    new InetSocketAddress(address.getHost(), address.getPort()), config.getConnectionTimeoutMillis());
            socket.setSoTimeout(config.getSocketTimeoutMillis());
            return socket;
        } catch (IOException e) {
            try {
                socket.close();
            } catch (IOException closeFailure) {
                e.addSuppressed(closeFailure);
            }
            throw new JedisConnectionException("Failed to create socket to " + address + ".", e);
        }
    }

    @Override
    public String toString() {
        return "VirtualSocketFactory{" + getHostAndPort() + "}";
    }
}
