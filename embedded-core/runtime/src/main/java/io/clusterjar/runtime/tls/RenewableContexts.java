package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * The {@link TlsContexts} of the latest usable version of some files. New connections use the current contexts, and open
 * ones keep theirs. Thread-safe. Only the constructor and the methods that compare or renew do I/O.
 */
public final class RenewableContexts {
    private final TlsSettings settings;
    private final FileVersions files;

    private volatile TlsContexts current;
    private volatile LoadedCertificates certificates;

    // Guarded by this.
    private List<Long> loadedVersions;
    private List<Long> seenVersions;

    /**
     * Reads the files.
     *
     * @throws IllegalArgumentException if the settings or files are invalid
     */
    public RenewableContexts(TlsSettings settings) {
        this.settings = settings;
        files = new FileVersions(settings);
        loadedVersions = files.read(); // first, so that a change during the load is noticed
        seenVersions = loadedVersions;
        current = new TlsContexts(settings);
        certificates = current.certificates();
    }

    TlsSettings settings() {
        return settings;
    }

    TlsContexts current() {
        return current;
    }

    /** Returns the context for outgoing connections. */
    public SSLContext clientContext() {
        return current.clientContext();
    }

    /** Returns the certificates in use, with the reason why the files on disk are not. */
    public LoadedCertificates certificates() {
        return certificates;
    }

    /** Returns true if the files still have the loaded content. */
    synchronized boolean isCurrent() {
        return files.read().equals(loadedVersions);
    }

    /** The outcome of a renewal. */
    public enum Renewal {
        /** The files are unchanged, or unusable. */
        NONE,
        /** The files have changed since the previous call, and may still be written. */
        CHANGING,
        /** New connections use the new files. */
        LOADED
    }

    /** Loads the files if they have changed. If they are unusable, it keeps the contexts and records the reason. */
    public synchronized void renew() {
        seenVersions = files.read();
        loadSeenVersions();
    }

    /** Like {@link #renew()}, but only once two calls have seen the same files. They are replaced one at a time. */
    synchronized Renewal renewIfSettled() {
        List<Long> previous = seenVersions;
        seenVersions = files.read();
        return seenVersions.equals(previous) ? loadSeenVersions() : Renewal.CHANGING;
    }

    /** Retries refused files at each call, because a certificate that is not valid yet becomes valid. */
    private Renewal loadSeenVersions() {
        if (seenVersions.equals(loadedVersions)) {
            certificates = current.certificates();
            return Renewal.NONE;
        }
        try {
            TlsContexts renewed = new TlsContexts(settings);
            for (Path file : files.paths()) {
                if (Files.isRegularFile(file) && Pem.isTruncated(file)) {
                    throw new IOException(file + " ends within a PEM block");
                }
            }
            renewed.certificates().checkAsSuccessorOf(current.certificates(), Instant.now());
            current = renewed;
            certificates = renewed.certificates();
            loadedVersions = seenVersions;
            return Renewal.LOADED;
        } catch (IOException | IllegalArgumentException e) {
            certificates = current.certificates().withRenewalFailure(String.valueOf(e.getMessage()));
            return Renewal.NONE;
        }
    }
}
