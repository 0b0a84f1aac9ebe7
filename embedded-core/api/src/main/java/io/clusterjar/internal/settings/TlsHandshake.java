package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import io.clusterjar.runtime.tls.UserCertificates;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects files with which one real server would refuse the certificate of another, because of its path, its
 * purpose or its dates. A certificate that the test cannot read is not checked.
 */
final class TlsHandshake {
    private TlsHandshake() {}

    /** @param isBus true for the cluster bus, which verifies clients despite {@code tls-auth-clients no} */
    static void check(ServerFiles from, ServerFiles to, boolean isBus) {
        verify(to.last(ConfigKey.TLS_CERT_FILE), to, from, true);
        if (isBus || to.withValue(ConfigKey.TLS_AUTH_CLIENTS, "no") == null) {
            Directive client = from.last(ConfigKey.TLS_CLIENT_CERT_FILE);
            verify(client != null ? client : from.last(ConfigKey.TLS_CERT_FILE), from, to, false);
        }
    }

    private static void verify(@Nullable Directive line, ServerFiles owner, ServerFiles peer, boolean isServer) {
        Directive caFile = peer.last(ConfigKey.TLS_CA_CERT_FILE);
        Directive caDirectory = peer.last(ConfigKey.TLS_CA_CERT_DIR);
        List<Directive> authorities =
                Stream.of(caFile, caDirectory).filter(Objects::nonNull).toList();
        if (line == null
                || path(owner, line).isEmpty()
                || authorities.isEmpty()
                || authorities.stream().anyMatch(each -> path(peer, each).isEmpty())) {
            return;
        }
        String reason;
        try {
            KeyFiles presented = new KeyFiles(path(owner, line), "", "");
            reason = withAuthorities(owner, presented).rejectionBy(withAuthorities(peer, presented), isServer);
        } catch (IOException | GeneralSecurityException unreadable) {
            return; // OpenSSL reads more formats. If the deployment needs the file, its start reports the error
        }
        if (reason != null) {
            throw refusal(
                    line.masked(),
                    authorities.stream().map(Directive::masked).collect(Collectors.joining(" and ")),
                    reason,
                    isServer);
        }
    }

    private static UserCertificates withAuthorities(ServerFiles files, KeyFiles presented) {
        return new UserCertificates(
                presented,
                presented,
                path(files, files.last(ConfigKey.TLS_CA_CERT_FILE)),
                path(files, files.last(ConfigKey.TLS_CA_CERT_DIR)));
    }

    /** Checks a link between two servers of a deployment, whose options may have replaced the lines of the files. */
    static void check(ServerConfig from, ServerConfig to, boolean isBus) {
        verify(Certificates.of(to), Certificates.of(from), true);
        if (isBus || !to.text(ConfigKey.TLS_AUTH_CLIENTS).equals("no")) {
            verify(Certificates.of(from), Certificates.of(to), false);
        }
    }

    private static void verify(UserCertificates owner, UserCertificates peer, boolean isServer) {
        String reason;
        try {
            reason = owner.rejectionBy(peer, isServer);
        } catch (IOException | GeneralSecurityException unreadable) {
            return; // the start of the node reports the error
        }
        if (reason != null) {
            String authorities = "the CAs in " + (peer.caFile() + " " + peer.caDirectory()).strip();
            throw refusal(owner.presented(isServer), authorities, reason, isServer);
        }
    }

    private static IllegalArgumentException refusal(
            String certificate, String authorities, String reason, boolean isServer) {
        return new IllegalArgumentException(
                certificate + ": a server with " + authorities
                        + " rejects this certificate, because " + reason + ", so Redis cannot connect. "
                        + (isServer
                                ? "Correct the certificate or the CAs"
                                : "Correct it or the CAs, or name another one with tls-client-cert-file and tls-client-key-file"));
    }

    /** Returns the file that a line names, or an empty string if it has no path on the default file system. */
    private static String path(ServerFiles files, @Nullable Directive line) {
        UserFile file = line == null ? null : files.find(line);
        Path path = file == null ? null : file.localPath();
        return path != null && path.getFileSystem().equals(FileSystems.getDefault()) ? path.toString() : "";
    }
}
