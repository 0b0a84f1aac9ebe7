package io.clusterjar.api.files;

import io.clusterjar.runtime.tls.CertificateAuthority;
import io.clusterjar.runtime.tls.Credentials;
import io.clusterjar.runtime.tls.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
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
                        "server.crt",
                        Pem.text(server.chain().get(0)),
                        "server.key",
                        Pem.text(server.key()),
                        "client.crt",
                        Pem.text(client.chain().get(0)),
                        "client.key",
                        Pem.text(client.key()),
                        "stranger.crt",
                        Pem.text(stranger.chain().get(0)),
                        "stranger.key",
                        Pem.text(stranger.key()),
                        "ca.crt",
                        Pem.text(authority.certificate()),
                        "ca.key",
                        Pem.text(authority.key()),
                        "other-ca.crt",
                        Pem.text(other.certificate())),
                server.context(List.of(authority.certificate())));
    }

    /** Returns these files with the certificates that a row describes, which OpenSSL writes into {@code directory}. */
    Certificates with(FileSet row, Path directory) throws IOException {
        Map<String, String> all = new HashMap<>(files);
        for (Map.Entry<String, List<String>> file : row.files().entrySet()) {
            if (file.getKey().endsWith(".crt")) {
                all.putAll(new CertificateRecipe(file.getKey(), file.getValue()).issue(all, directory));
            }
        }
        return new Certificates(all, client);
    }
}
