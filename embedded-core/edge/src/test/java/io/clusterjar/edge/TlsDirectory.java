package io.clusterjar.edge;

import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.runtime.tls.CertificateAuthority;
import io.clusterjar.runtime.tls.Credentials;
import io.clusterjar.runtime.tls.Pem;
import io.clusterjar.runtime.tls.TlsContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** The files that {@link EdgeRedisBuilder#tls(Path)} reads. */
public record TlsDirectory(Path path) {
    public Path certificate() {
        return path.resolve("machine.crt");
    }

    public Path key() {
        return path.resolve("machine.key");
    }

    public Path ca() {
        return path.resolve("ca.crt");
    }

    /** Writes a certificate for the loopback address, from a new authority. */
    public static TlsDirectory create(Path path) throws IOException, GeneralSecurityException {
        CertificateAuthority authority = new CertificateAuthority("test");
        return new TlsDirectory(path).write(authority.issue("machine", List.of("127.0.0.1")), authority);
    }

    /** Replaces the files, one after the other. */
    public TlsDirectory write(Credentials own, CertificateAuthority trusted)
            throws IOException, GeneralSecurityException {
        Files.createDirectories(path);
        Files.writeString(ca(), Pem.text(trusted.certificate()));
        Files.writeString(certificate(), Pem.text(own.chain().get(0)));
        Files.writeString(key(), Pem.text(own.key()));
        return this;
    }

    /** Returns the context of a client that trusts the CA, and has no certificate. */
    public SSLContext anonymousClient() {
        return TlsContexts.forClient(
                new TlsSettings.Outgoing(new TlsSettings.KeyFiles("", "", ""), ca().toString(), ""));
    }

    /**
     * Returns the certificate of a loopback port. In TLS 1.2, the handshake also includes the server's verdict.
     *
     * @throws IOException if either side rejects the other
     */
    public static Certificate handshake(SSLContext client, int port) throws IOException {
        try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.startHandshake();
            socket.getSession().invalidate();
            return socket.getSession().getPeerCertificates()[0];
        }
    }
}
