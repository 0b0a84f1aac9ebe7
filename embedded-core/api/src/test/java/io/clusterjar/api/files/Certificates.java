package io.clusterjar.api.files;

import io.clusterjar.runtime.tls.CertificateAuthority;
import io.clusterjar.runtime.tls.Credentials;
import io.clusterjar.runtime.tls.Pem;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;

/** The PEM files that a {@link FileSet} can name, and the context of a client that uses the same certificate. */
record Certificates(Map<String, String> files, SSLContext client) {
    static Certificates generate() throws GeneralSecurityException {
        CertificateAuthority authority = new CertificateAuthority("shop");
        Credentials server = authority.issue("server", List.of("127.0.0.1", "localhost"));
        CertificateAuthority other = new CertificateAuthority("other");
        Credentials client = authority.issueToClient(
                "client",
                new CertificateAuthority.Period(
                        authority.certificate().getNotBefore().toInstant(),
                        authority.certificate().getNotAfter().toInstant()));
        Credentials stranger = other.issue("stranger", List.of("127.0.0.1"));
        return new Certificates(
                Map.of(
                        "server.crt", Pem.text(server.chain().get(0)),
                        "server.key", Pem.text(server.key()),
                        "client.crt", Pem.text(client.chain().get(0)),
                        "client.key", Pem.text(client.key()),
                        "stranger.crt", Pem.text(stranger.chain().get(0)),
                        "stranger.key", Pem.text(stranger.key()),
                        "ca.crt", Pem.text(authority.certificate()),
                        "other-ca.crt", Pem.text(other.certificate())),
                server.context(List.of(authority.certificate())));
    }
}
