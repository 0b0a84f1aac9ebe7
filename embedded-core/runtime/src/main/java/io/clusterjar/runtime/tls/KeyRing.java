package io.clusterjar.runtime.tls;

import io.clusterjar.runtime.os.FileUnlinker;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The CA, server and client certificates generated for one deployment. They are stored in a temporary directory that
 * only the current user can read, and deleted with the deployment. Thread-safe.
 *
 * <p>A key ring for {@link UserCertificates} refers to the user's files where clients can use them as they are, and
 * never deletes those.
 */
public final class KeyRing {
    /** The password of the key stores, because some readers require one. */
    public static final String STORE_PASSWORD = "clusterjar";

    private final Path directory;
    private final List<X509Certificate> trusted;
    private final @Nullable Credentials client;
    private final Path authorityFile;
    private final Path clientFile;
    private final Path clientKeyFile;

    /** Writes each of the three files that is null into a new temporary directory. */
    private KeyRing(
            List<X509Certificate> trusted,
            @Nullable Credentials client,
            @Nullable Path authorityFile,
            @Nullable Path clientFile,
            @Nullable Path clientKeyFile)
            throws IOException, GeneralSecurityException {
        this.directory = deletedAtExit(Files.createTempDirectory("clusterjar-tls-"));
        this.trusted = List.copyOf(trusted);
        this.client = client;
        this.authorityFile = authorityFile != null ? authorityFile : directory.resolve("ca.crt");
        this.clientFile = clientFile != null ? clientFile : directory.resolve("client.crt");
        this.clientKeyFile = clientKeyFile != null ? clientKeyFile : directory.resolve("client.key");
        if (authorityFile == null) {
            StringBuilder text = new StringBuilder();
            for (X509Certificate certificate : trusted) {
                text.append(Pem.text(certificate));
            }
            write(this.authorityFile, text.toString());
        }
        if (client != null && clientFile == null) {
            write(this.clientFile, Pem.text(client.chain().getFirst()));
        }
        if (client != null && clientKeyFile == null) {
            write(this.clientKeyFile, Pem.text(client.key()));
        }
    }

    /** Returns a key ring for existing certificates. It has no files for the nodes. */
    static KeyRing of(
            List<X509Certificate> trusted,
            @Nullable Credentials client,
            @Nullable Path authorityFile,
            Path clientFile,
            @Nullable Path clientKeyFile)
            throws IOException, GeneralSecurityException {
        return new KeyRing(trusted, client, authorityFile, clientFile, clientKeyFile);
    }

    /**
     * Generates new certificates and keys.
     *
     * @param hosts the names and addresses at which clients reach the nodes
     * @throws UncheckedIOException if the files cannot be written
     */
    public static KeyRing generate(Collection<String> hosts) {
        CertificateAuthority authority = new CertificateAuthority("clusterjar authority");
        Credentials server = authority.issue("clusterjar node", hosts);
        Credentials client = authority.issue("clusterjar client", List.of());
        try {
            List<X509Certificate> trusted = List.of(authority.certificate());
            KeyRing ring = new KeyRing(trusted, client, null, null, null);
            write(ring.serverFile(), Pem.text(server.chain().getFirst()));
            write(ring.serverKeyFile(), Pem.text(server.key()));
            return ring;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the certificates: " + e, e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot encode the certificates on this JVM: " + e, e);
        }
    }

    /** Covers termination by a signal. Deletion runs in reverse order, so the directory goes last. */
    private static Path deletedAtExit(Path file) {
        file.toFile().deleteOnExit();
        return file;
    }

    private static void write(Path file, String text) throws IOException {
        Files.write(deletedAtExit(file), text.getBytes(StandardCharsets.US_ASCII));
    }

    public Path authorityFile() {
        return authorityFile;
    }

    public Path serverFile() {
        return directory.resolve("node.crt");
    }

    public Path serverKeyFile() {
        return directory.resolve("node.key");
    }

    public Path clientFile() {
        return clientFile;
    }

    public Path clientKeyFile() {
        return clientKeyFile;
    }

    /** Returns false if there is no client certificate: the key store is then empty. */
    public boolean hasClient() {
        return client != null;
    }

    /** Returns a PKCS12 store with the CA certificates, written on first use. */
    public Path trustStore() {
        return store("truststore.p12", store -> {
            for (int i = 0; i < trusted.size(); i++) {
                store.setCertificateEntry(i == 0 ? "ca" : "ca" + i, trusted.get(i));
            }
        });
    }

    /** Returns a PKCS12 store with the client certificate and key, written on first use. */
    public Path keyStore() {
        return store("keystore.p12", store -> {
            if (client != null) {
                X509Certificate[] chain = client.withIssuers(trusted).chain().toArray(new X509Certificate[0]);
                TemporaryKeyStores.setKey(store, "client", client.key(), chain);
            }
        });
    }

    private interface StorePopulator {
        void populate(KeyStore store) throws GeneralSecurityException;
    }

    /** Writes a store atomically, unless it exists. */
    private synchronized Path store(String name, StorePopulator populator) {
        Path file = directory.resolve(name);
        if (Files.exists(file)) {
            return file;
        }
        try {
            KeyStore store = TemporaryKeyStores.empty();
            populator.populate(store);
            Path temporary = Files.createTempFile(directory, name, null);
            try (OutputStream out = Files.newOutputStream(temporary)) {
                store.store(out, STORE_PASSWORD.toCharArray());
            }
            FileUnlinker.SYSTEM.rename(temporary, deletedAtExit(file));
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the key store: " + e, e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot create a key store on this JVM: " + e, e);
        }
    }

    /** Returns a context that trusts the nodes and presents the client certificate. */
    public SSLContext clientContext() {
        return client == null ? Credentials.anonymousContext(trusted, false) : client.context(trusted);
    }

    /** Deletes the temporary files. Idempotent. */
    public synchronized void delete() {
        if (!Files.exists(directory)) {
            return;
        }
        try {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                for (Path file : files) {
                    FileUnlinker.SYSTEM.delete(file);
                }
            }
            FileUnlinker.SYSTEM.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete the certificates: " + e, e);
        }
    }
}
