package io.clusterjar.cli.edge;

import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.support.CommandException;
import io.clusterjar.edge.internal.machine.TlsFiles;
import io.clusterjar.runtime.os.FileUnlinker;
import io.clusterjar.runtime.os.OwnerOnly;
import io.clusterjar.runtime.tls.CertificateAuthority;
import io.clusterjar.runtime.tls.CertificateAuthority.Period;
import io.clusterjar.runtime.tls.Credentials;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.runtime.tls.Pem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The directory that {@code edge certificates} maintains. Only its owner can read the files. Not thread-safe.
 *
 * <pre>
 * ca/             ca.crt, ca.key
 * machines/NAME/  ca.crt, machine.crt, machine.key
 * clients/NAME/   the same, and client.p12
 * </pre>
 */
final class SiteCertificates {
    static final Duration CA_VALIDITY = Duration.ofDays(30 * 365);

    /** The start of every period, because a machine without a clock battery can boot at this time. */
    private static final Instant START = Instant.EPOCH;

    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1");
    /** The limit of a common name in RFC 5280. */
    private static final int MAX_SUBJECT_LENGTH = 64;

    private final Path caCertificate;
    private final Path caKey;
    private final Path machines;
    private final Path clients;

    SiteCertificates(Path directory) {
        caCertificate = directory.resolve("ca").resolve("ca.crt");
        caKey = caCertificate.resolveSibling("ca.key");
        machines = directory.resolve("machines");
        clients = directory.resolve("clients");
    }

    Path caKey() {
        return caKey;
    }

    Path machine(String name) {
        return machines.resolve(name);
    }

    Path client(String name) {
        return clients.resolve(name);
    }

    boolean isClient(Path holder) {
        return holder.startsWith(clients);
    }

    /** Returns true if the directory of a machine or a client has a certificate. */
    static boolean isIssued(Path holder) {
        return Files.exists(certificateIn(holder));
    }

    private static Path certificateIn(Path holder) {
        return requireNonNull(TlsFiles.in(holder).certificate());
    }

    /** Returns the directories of the machines and clients that have a certificate. */
    List<Path> holders() throws IOException {
        List<Path> holders = new ArrayList<>();
        for (Path parent : List.of(machines, clients)) {
            if (Files.isDirectory(parent)) {
                try (Stream<Path> children = Files.list(parent)) {
                    children.filter(SiteCertificates::isIssued).sorted().forEach(holders::add);
                }
            }
        }
        return holders;
    }

    /** Returns the hosts of a machine's present certificate and {@code added}, without the loopback ones. */
    static List<String> hostsOf(Path machine, List<String> added) throws IOException, GeneralSecurityException {
        Set<String> hosts = new LinkedHashSet<>();
        if (isIssued(machine)) {
            Collection<List<?>> names = read(certificateIn(machine)).getSubjectAlternativeNames();
            if (names != null) {
                names.forEach(name -> hosts.add(String.valueOf(name.get(1))));
            }
        }
        for (String host : added) {
            hosts.add(CertificateHosts.canonical(host));
        }
        LOOPBACK.forEach(hosts::remove);
        return List.copyOf(hosts);
    }

    private static X509Certificate read(Path file) {
        try {
            return Pem.certificates(file).getFirst();
        } catch (IOException | GeneralSecurityException e) {
            throw new CommandException(
                    "Cannot read " + file + ": " + e + ". Delete its directory, and issue it again", e);
        }
    }

    /** Returns true if there is any part of a CA, or a certificate that needs one. */
    boolean isStarted() throws IOException {
        return Files.exists(caKey) || Files.exists(caCertificate) || !holders().isEmpty();
    }

    CertificateAuthority createAuthority(Instant now) throws IOException, GeneralSecurityException {
        String name = "clusterjar site CA " + UUID.randomUUID().toString().substring(0, 8);
        CertificateAuthority authority = new CertificateAuthority(name, new Period(START, now.plus(CA_VALIDITY)));
        OwnerOnly.createDirectories(requireNonNull(caKey.getParent()));
        fill(OwnerOnly.createFile(caKey), ascii(Pem.text(authority.key()))); // fails if another run was faster
        fill(OwnerOnly.createFile(caCertificate), ascii(Pem.text(authority.certificate())));
        return authority;
    }

    CertificateAuthority readAuthority() throws IOException, GeneralSecurityException {
        for (Path file : List.of(caKey, caCertificate)) {
            if (!Files.exists(file)) {
                throw new CommandException(file + " is missing. Put it back, or use another --output for a new site");
            }
        }
        return CertificateAuthority.read(caCertificate, caKey);
    }

    /** Writes a new key and certificate. The certificate is last, so an interrupted first run can be repeated. */
    void issue(CertificateAuthority authority, Path holder, List<String> hosts, Instant end)
            throws IOException, GeneralSecurityException {
        String name = String.valueOf(holder.getFileName());
        String subject = name.substring(0, Math.min(name.length(), MAX_SUBJECT_LENGTH));
        Period period = new Period(START, end);
        Credentials own = isClient(holder)
                ? authority.issueToClient(subject, period)
                : authority.issue(
                        subject,
                        Stream.concat(hosts.stream(), LOOPBACK.stream()).toList(),
                        period);
        TlsFiles files = TlsFiles.in(holder);
        OwnerOnly.createDirectories(holder);
        replace(files.ca(), Files.readAllBytes(caCertificate));
        replace(requireNonNull(files.key()), ascii(Pem.text(own.key())));
        if (isClient(holder)) {
            replace(holder.resolve("client.p12"), store(own));
        }
        replace(certificateIn(holder), ascii(Pem.text(own.chain().getFirst())));
    }

    /** Returns a PKCS12 file that Java clients can use as both their key store and their trust store. */
    private byte[] store(Credentials own) throws IOException, GeneralSecurityException {
        char[] password = KeyRing.STORE_PASSWORD.toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("client", own.key(), password, own.chain().toArray(new X509Certificate[0]));
        for (X509Certificate trusted : Pem.certificates(caCertificate)) {
            store.setCertificateEntry("ca" + store.size(), trusted);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, password);
        return bytes.toByteArray();
    }

    /** Replaces a file atomically, because a machine may be reading it. */
    private static void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        Files.deleteIfExists(temporary);
        fill(OwnerOnly.createFile(temporary), content);
        FileUnlinker.SYSTEM.rename(temporary, file);
    }

    private static void fill(Path file, byte[] content) throws IOException {
        Files.write(file, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
