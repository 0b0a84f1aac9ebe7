package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSessionContext;

/**
 * The SSL contexts loaded from a node's TLS settings. Immutable, so nodes with equal settings can share an instance.
 */
public final class TlsContexts {
    private static final String PROTOCOLS = "TLSv1.2 TLSv1.3";
    private static final List<String> KNOWN_PROTOCOLS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");

    private final TlsSettings settings;
    private final SSLContext serverContext;
    private final SSLContext clientContext;
    private final SSLParameters parameters;
    private final LoadedCertificates certificates = new LoadedCertificates();

    /**
     * Reads the files.
     *
     * @throws IllegalArgumentException if the settings or files are invalid, with Redis' message where there is one
     */
    public TlsContexts(TlsSettings settings) {
        this.settings = settings;
        TlsSettings.Outgoing separate = settings.separateOutgoing();
        try {
            if (separate != null && settings.server().certificate().isEmpty()) {
                clientContext = forClient(separate, certificates);
                serverContext = Credentials.anonymousContext(List.of(), false); // fails every handshake
            } else {
                check(settings);
                List<X509Certificate> trusted = trusted(settings.caFile(), settings.caDirectory());
                certificates.addTrusted(trusted);
                serverContext = load(settings.server(), true, trusted, certificates, settings.verifiesHost());
                KeyFiles client = settings.client();
                if (separate != null) {
                    clientContext = forClient(separate, certificates);
                } else if (client.certificate().isEmpty() || client.key().isEmpty()) {
                    clientContext = serverContext;
                } else {
                    clientContext = load(client, false, trusted, certificates, settings.verifiesHost());
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        SSLSessionContext sessions = serverContext.getServerSessionContext();
        sessions.setSessionCacheSize(settings.sessions().size());
        sessions.setSessionTimeout(settings.sessions().timeoutS());
        parameters = parameters(
                settings, serverContext.getSupportedSSLParameters(), serverContext.getDefaultSSLParameters());
    }

    /**
     * Returns a context for outgoing connections. It presents a certificate if it has one.
     *
     * @throws IllegalArgumentException if a file is missing or invalid
     */
    public static SSLContext forClient(TlsSettings.Outgoing files) {
        return forClient(files, new LoadedCertificates());
    }

    private static SSLContext forClient(TlsSettings.Outgoing files, LoadedCertificates loaded) {
        try {
            List<X509Certificate> trusted = trusted(files.caFile(), files.caDirectory());
            loaded.addTrusted(trusted);
            return files.client().certificate().isEmpty()
                    ? Credentials.anonymousContext(trusted, files.verifiesHost())
                    : load(files.client(), false, trusted, loaded, files.verifiesHost());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static SSLContext load(
            KeyFiles files,
            boolean isServer,
            List<X509Certificate> trusted,
            LoadedCertificates loaded,
            boolean verifiesHost)
            throws IOException, GeneralSecurityException {
        Credentials credentials = Credentials.read(files).withIssuers(trusted);
        loaded.addOwn(files.certificate(), isServer, credentials, trusted);
        return credentials.context(trusted, verifiesHost);
    }

    LoadedCertificates certificates() {
        return certificates;
    }

    SSLContext clientContext() {
        return clientContext;
    }

    private static void check(TlsSettings settings) {
        if (settings.server().certificate().isEmpty()) {
            throw new IllegalArgumentException("No tls-cert-file configured!");
        }
        if (settings.server().key().isEmpty()) {
            throw new IllegalArgumentException("No tls-key-file configured!");
        }
        boolean verifiesPeers = settings.clientAuth() != TlsSettings.ClientAuth.NONE || settings.outgoing();
        if (verifiesPeers
                && settings.caFile().isEmpty()
                && settings.caDirectory().isEmpty()) {
            throw new IllegalArgumentException("Either tls-ca-cert-file or tls-ca-cert-dir must be specified when "
                    + "tls-cluster, tls-replication or tls-auth-clients are enabled!");
        }
    }

    /** Reads the CA certificates of a file and a directory; an empty name is skipped. */
    static List<X509Certificate> trusted(String caFile, String caDirectory)
            throws IOException, GeneralSecurityException {
        List<X509Certificate> all = new ArrayList<>();
        if (!caFile.isEmpty()) {
            all.addAll(Credentials.load(caFile, () -> Pem.certificates(Path.of(caFile))));
        }
        if (!caDirectory.isEmpty()) {
            all.addAll(Credentials.load(caDirectory, () -> inDirectory(caDirectory)));
        }
        return all;
    }

    /** Reads a CA directory. A missing one counts as empty, as in OpenSSL, which reads it lazily. */
    private static List<X509Certificate> inDirectory(String directory) throws IOException, GeneralSecurityException {
        List<X509Certificate> all = new ArrayList<>();
        if (!Files.isDirectory(Path.of(directory))) {
            return all;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(directory), Files::isRegularFile)) {
            for (Path file : files) {
                if (Pem.hasCertificate(file)) {
                    all.addAll(Pem.certificates(file));
                }
            }
        }
        return all;
    }

    private static SSLParameters parameters(TlsSettings settings, SSLParameters supported, SSLParameters defaults) {
        defaults.setProtocols(protocols(settings.protocols().isEmpty() ? PROTOCOLS : settings.protocols()));
        if (!settings.ciphers().isEmpty() || !settings.cipherSuites().isEmpty()) {
            CipherSelector choice = new CipherSelector(supported.getCipherSuites());
            CipherSelector byDefault = new CipherSelector(defaults.getCipherSuites());
            List<String> suites = new ArrayList<>(
                    settings.cipherSuites().isEmpty()
                            ? byDefault.all(true)
                            : choice.selectTls13(settings.cipherSuites()));
            suites.addAll(settings.ciphers().isEmpty() ? byDefault.all(false) : choice.selectTls12(settings.ciphers()));
            defaults.setCipherSuites(suites.toArray(new String[0]));
        }
        defaults.setUseCipherSuitesOrder(settings.preferServerCiphers());
        return defaults;
    }

    private static String[] protocols(String requested) {
        List<String> chosen = new ArrayList<>();
        for (String token : requested.split(" ", -1)) {
            KNOWN_PROTOCOLS.stream()
                    .filter(known -> known.toLowerCase(Locale.ROOT).equals(token.toLowerCase(Locale.ROOT)))
                    .findFirst()
                    .ifPresentOrElse(chosen::add, () -> {
                        throw new IllegalArgumentException("Invalid tls-protocols specified. Use a combination of "
                                + "'TLSv1', 'TLSv1.1', 'TLSv1.2' and 'TLSv1.3'.");
                    });
        }
        return chosen.toArray(new String[0]);
    }

    /**
     * Returns an engine for an accepted connection.
     *
     * @param isBus true for the cluster bus. It has no password, so an optional certificate is required there.
     */
    SSLEngine newServerEngine(boolean isBus) {
        SSLEngine engine = serverContext.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setSSLParameters(parameters);
        if (settings.clientAuth() == TlsSettings.ClientAuth.OPTIONAL && !isBus) {
            engine.setWantClientAuth(true);
        } else if (settings.clientAuth() != TlsSettings.ClientAuth.NONE) {
            engine.setNeedClientAuth(true);
        }
        return engine;
    }

    SSLEngine newClientEngine(String host, int port) {
        SSLEngine engine = clientContext.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(parameters);
        if (settings.verifiesHost()) {
            SSLParameters verifying = engine.getSSLParameters();
            verifying.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(verifying);
        }
        return engine;
    }
}
