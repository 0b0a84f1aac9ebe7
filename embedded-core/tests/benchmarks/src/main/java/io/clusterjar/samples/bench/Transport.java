package io.clusterjar.samples.bench;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import javax.net.SocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Plain TCP or mutual TLS, for all connections of a {@link ReplicatedStore}.
 *
 * @param tlsDirectory the certificate files that the members share, or null without TLS
 * @param sockets creates the sockets of clients
 */
record Transport(@Nullable Path tlsDirectory, SocketFactory sockets) {
    private static final String HOST = "127.0.0.1";

    static Transport plain() {
        return new Transport(null, SocketFactory.getDefault());
    }

    /** Creates the certificates with {@code clusterjar edge certificates}. */
    static Transport tls(ChildJvms jvms) throws IOException, InterruptedException {
        Path output = jvms.newDirectory();
        jvms.runWithAllLibraries(
                List.of(),
                io.clusterjar.cli.Main.class,
                "edge",
                "certificates",
                HOST,
                "--client=app",
                "--output=" + output);
        char[] password = "clusterjar".toCharArray();
        try {
            KeyStore store = KeyStore.getInstance(
                    output.resolve("clients/app/client.p12").toFile(), password);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, password);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return new Transport(output.resolve("machines").resolve(HOST), context.getSocketFactory());
        } catch (GeneralSecurityException e) {
            throw new IOException("Cannot load the client's certificate from " + output, e);
        }
    }

    /** Connects to a loopback port. The TLS handshake starts with the first write. */
    Socket connect(int port, int timeoutMs) throws IOException {
        Socket socket = sockets.createSocket(HOST, port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(timeoutMs);
        return socket;
    }
}
