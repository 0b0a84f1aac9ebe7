package io.clusterjar.runtime.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A trust manager that decides like the JDK's, and explains why a server has failed the check of its host name. Like
 * OpenSSL, it also accepts a name with an underscore.
 */
final class HostNameErrors extends X509ExtendedTrustManager {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final int MAX_NAMES = 10;

    private final X509ExtendedTrustManager delegate;

    HostNameErrors(X509ExtendedTrustManager delegate) {
        this.delegate = delegate;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        try {
            delegate.checkServerTrusted(chain, type, socket);
        } catch (CertificateException e) {
            checkAgain(
                    e, chain, type, ((SSLSocket) socket).getHandshakeSession().getPeerHost());
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        try {
            delegate.checkServerTrusted(chain, type, engine);
        } catch (CertificateException e) {
            checkAgain(e, chain, type, engine.getPeerHost());
        }
    }

    /** Throws the failure unchanged unless the chain is valid by itself. */
    private void checkAgain(CertificateException failure, X509Certificate[] chain, String type, String host)
            throws CertificateException {
        try {
            delegate.checkServerTrusted(chain, type);
        } catch (CertificateException untrusted) {
            throw failure;
        }
        boolean isIllegalName = failure.getCause() instanceof IllegalArgumentException; // the JDK's last check
        if (isIllegalName && host.contains("_") && hasName(chain[0], host)) {
            return;
        }
        throw new CertificateException(
                "The server's certificate is for " + namesIn(chain[0]) + ", not for " + host + ". Connect to a name"
                        + " that it has, or issue one for " + host + ". To accept any certificate of the CA, use"
                        + " Upstream.checkingHostName(false), --replica-of-tls-check-host=false with --replica-of,"
                        + " --outbox-tls-check-host=false, or their clusterjar.edge properties",
                failure);
    }

    private static boolean hasName(X509Certificate certificate, String host) throws CertificateException {
        Collection<List<?>> entries = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        List<String> names = entries.stream()
                .filter(entry -> entry.get(0).equals(DNS_NAME))
                .map(entry -> String.valueOf(entry.get(1)))
                .toList();
        if (names.isEmpty()) {
            return Stream.of(certificate.getSubjectX500Principal().getName().split("(?<!\\\\),", -1))
                    .anyMatch(("CN=" + host)::equalsIgnoreCase);
        }
        String wildcard = host.replaceFirst("^[^.]+(?=\\.[^.]+\\.)", "*");
        return names.stream().anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
    }

    private static String namesIn(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> entries = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        List<String> names = entries.stream()
                .filter(entry -> entry.get(0).equals(DNS_NAME) || entry.get(0).equals(IP_ADDRESS))
                .map(entry -> String.valueOf(entry.get(1)))
                .toList();
        String shown = names.isEmpty()
                ? certificate.getSubjectX500Principal().getName()
                : String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)));
        return shown.replaceAll("[^ -~]", "?") + (names.size() > MAX_NAMES ? " and others" : "");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        delegate.checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        delegate.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        delegate.checkClientTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        delegate.checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}
