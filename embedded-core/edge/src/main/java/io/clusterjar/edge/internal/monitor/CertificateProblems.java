package io.clusterjar.edge.internal.monitor;

import io.clusterjar.runtime.tls.LoadedCertificates;
import java.time.Instant;
import java.util.List;

/** Derives health problems from certificates outside their validity period. */
public final class CertificateProblems {
    private CertificateProblems() {}

    /**
     * Returns the problems of a node's certificates.
     *
     * @param acceptsTls true if clients connect with TLS, so that an invalid server certificate locks them out
     */
    static List<Problem> ofNode(LoadedCertificates certificates, boolean acceptsTls, Instant now) {
        return certificates.invalidAt(now).stream()
                .map(invalid -> new Problem(
                        invalid.isServer() && acceptsTls ? Impact.NOT_READY : Impact.DEGRADED,
                        describe(invalid, "Renew it, and restart the machine")))
                .toList();
    }

    /** Describes a certificate, with {@code renewal} as the advice if it has expired. */
    public static String describe(LoadedCertificates.Invalid invalid, String renewal) {
        return invalid.expired()
                ? invalid.name() + " expired at " + invalid.limit() + ". " + renewal
                : invalid.name() + " is not valid before " + invalid.limit() + ". Check the system clock";
    }
}
