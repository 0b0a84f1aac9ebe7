package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyManagementException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A private key and its certificate chain.
 *
 * @param chain the leaf certificate, followed by any issuers
 */
public record Credentials(PrivateKey key, List<X509Certificate> chain) {
    static Credentials read(KeyFiles files) throws IOException, GeneralSecurityException {
        List<X509Certificate> chain = load(files.certificate(), () -> Pem.certificates(Path.of(files.certificate())));
        PrivateKey key = load(files.key(), () -> Pem.key(Path.of(files.key()), files.password()));
        if (!isKeyPair(chain.getFirst().getPublicKey(), key)) {
            throw new KeyManagementException(
                    "Private key " + files.key() + " does not match the certificate " + files.certificate());
        }
        return new Credentials(key, chain);
    }

    /**
     * Completes a lone leaf certificate with its issuers from {@code candidates}, as OpenSSL does from its trust store.
     */
    Credentials withIssuers(Collection<X509Certificate> candidates) {
        if (chain.size() > 1) {
            return this;
        }
        return new Credentials(key, List.copyOf(PeerVerification.path(chain, candidates, Instant.now())));
    }

    /** Checks the pair by signing an empty message. For uncommon algorithms, compares only the algorithm names. */
    private static boolean isKeyPair(PublicKey publicKey, PrivateKey key) throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(publicKey.getAlgorithm())) {
            return false;
        }
        String algorithm = switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            case "EdDSA" -> "EdDSA";
            default -> "";
        };
        if (algorithm.isEmpty()) {
            return true;
        }
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        try {
            return signature.verify(signed);
        } catch (SignatureException _) {
            return false; // the keys differ in size or curve
        }
    }

    interface Loader<T> {
        T read() throws IOException, GeneralSecurityException;
    }

    /** Runs {@code reader} and adds the file name to any failure. */
    static <T> T load(String file, Loader<T> reader) throws IOException, GeneralSecurityException {
        try {
            return reader.read();
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            // The name of a subclass is part of the cause: the message of NoSuchFileException is only the path.
            throw new IOException(file + ": " + (e.getClass() == IOException.class ? e.getMessage() : e), e);
        }
    }

    /** Returns a context that presents these credentials and trusts the given CAs. */
    public SSLContext context(Collection<X509Certificate> trusted) {
        return context(trusted, false);
    }

    /** With {@code verifiesHost}, a failed check of a central server's name has the remedy in its message. */
    SSLContext context(Collection<X509Certificate> trusted, boolean verifiesHost) {
        return context(new KeyManager[] {new SingleKeyManager(this)}, trusted, verifiesHost);
    }

    /** Returns a context for a client that presents no certificate. */
    static SSLContext anonymousContext(Collection<X509Certificate> trusted, boolean verifiesHost) {
        return context(new KeyManager[0], trusted, verifiesHost);
    }

    private static SSLContext context(KeyManager[] keys, Collection<X509Certificate> trusted, boolean verifiesHost) {
        try {
            TrustManager[] trust = trust(trusted);
            for (int i = 0; verifiesHost && i < trust.length; i++) {
                if (trust[i] instanceof X509ExtendedTrustManager checking) {
                    trust[i] = new HostNameErrors(checking);
                }
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trust, null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("TLS is unavailable on this JVM: " + e, e);
        }
    }

    private static TrustManager[] trust(Collection<X509Certificate> trusted)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        int index = 0;
        for (X509Certificate certificate : trusted) {
            store.setCertificateEntry("ca" + index++, certificate);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    @Override
    public String toString() {
        return chain.getFirst().getSubjectX500Principal().toString();
    }

    /** Presents the credentials to any peer that supports their key algorithm. */
    private static final class SingleKeyManager extends X509ExtendedKeyManager {
        private static final String ALIAS = "own";

        private final Credentials credentials;
        private final String algorithm;

        SingleKeyManager(Credentials credentials) {
            this.credentials = credentials;
            algorithm = credentials.key.getAlgorithm();
        }

        /** Matches a key type, which may have the signer's algorithm as a suffix, as in {@code EC_RSA}. */
        private @Nullable String choose(String... types) {
            for (String type : types) {
                if (type.equals(algorithm) || type.startsWith(algorithm + "_")) {
                    return ALIAS;
                }
            }
            return null;
        }

        @Override
        public @Nullable String chooseEngineClientAlias(
                String[] types, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
            return choose(types);
        }

        @Override
        public @Nullable String chooseEngineServerAlias(
                String type, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
            return choose(type);
        }

        @Override
        public @Nullable String chooseClientAlias(
                String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
            return choose(types);
        }

        @Override
        public @Nullable String chooseServerAlias(
                String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
            return choose(type);
        }

        @Override
        public String @Nullable [] getClientAliases(String type, Principal @Nullable [] issuers) {
            return choose(type) == null ? null : new String[] {ALIAS};
        }

        @Override
        public String @Nullable [] getServerAliases(String type, Principal @Nullable [] issuers) {
            return choose(type) == null ? null : new String[] {ALIAS};
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return credentials.chain.toArray(new X509Certificate[0]);
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return credentials.key;
        }
    }
}
