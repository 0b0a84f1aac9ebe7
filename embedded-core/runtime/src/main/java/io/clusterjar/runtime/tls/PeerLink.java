package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A connection between two servers on which Redis would verify certificates.
 *
 * @param client the files of the server that connects
 * @param server the files of the server that accepts
 * @param verifiesClient whether the accepting server verifies the client certificate
 */
public record PeerLink(UserCertificates client, UserCertificates server, boolean verifiesClient) {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

    /** Returns the reasons why the handshake would fail at the real current date; empty if none is found. */
    public List<String> problems() {
        return problems(Instant.now());
    }

    List<String> problems(Instant now) {
        List<String> problems = new ArrayList<>();
        verify(server.server(), client, SERVER_AUTH, now).ifPresent(problems::add);
        if (verifiesClient) {
            verify(client.outgoing(), server, UserCertificates.CLIENT_AUTH, now).ifPresent(problems::add);
        }
        return problems.stream().distinct().toList();
    }

    private static Optional<String> verify(KeyFiles files, UserCertificates verifier, String usage, Instant now) {
        String subject = "certificate " + files.certificate();
        try {
            List<X509Certificate> trusted = TlsContexts.trusted(verifier.caFile(), verifier.caDirectory());
            List<X509Certificate> path = Credentials.read(files).certificationPath(trusted);
            X509Certificate root = path.getLast();
            if (!trusted.contains(root) || !root.getSubjectX500Principal().equals(root.getIssuerX500Principal())) {
                return Optional.of(subject + " does not chain to a root CA in "
                        + (verifier.caFile().isEmpty()
                                ? "tls-ca-cert-dir=" + verifier.caDirectory()
                                : "tls-ca-cert-file=" + verifier.caFile()));
            }
            for (X509Certificate each : path) {
                Instant from = each.getNotBefore().toInstant();
                Instant until = each.getNotAfter().toInstant();
                if (now.isBefore(from) || now.isAfter(until)) {
                    return Optional.of(subject + " is expired or not yet valid: " + each.getSubjectX500Principal()
                            + " is valid from " + from + " to " + until);
                }
            }
            List<String> usages = path.getFirst().getExtendedKeyUsage();
            return usages == null || usages.contains(usage)
                    ? Optional.empty()
                    : Optional.of(subject + " lacks the extended key usage "
                            + (usage.equals(SERVER_AUTH) ? "serverAuth" : "clientAuth"));
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of(subject + " cannot be verified: " + e.getMessage());
        }
    }
}
