package io.clusterjar.internal.settings;

import static io.clusterjar.engine.config.ConfigKey.TLS_REPLICATION;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.node.TlsConfigurer;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Rejects files with which one real server would connect to a port of another with the wrong protocol or certificate.
 * Embedded servers have one client port each and do not encrypt their links, so they would not notice.
 *
 * @param nodes the files of the masters, followed by those of the replicas if they have their own
 * @param options the builder's parameters of the nodes, which count like a server's command line
 * @param isRequested true if the builder gives the servers a TLS port
 */
record TlsLinks(List<ServerFiles> nodes, ConfigDraft options, boolean isRequested) {
    /**
     * Checks the links between the nodes. The cluster bus has its own port, and works with either protocol.
     *
     * @param canBeMaster selects the files of the nodes that others can follow, by their index
     */
    void checkReplicas(IntPredicate canBeMaster) {
        for (int from = 0; from < nodes.size() && !options.sets(TLS_REPLICATION); from++) {
            for (int to = 0; to < nodes.size(); to++) {
                if (nodes.size() == 1 || (from != to && canBeMaster.test(to))) {
                    check(nodes.get(from), nodes.get(to), "config");
                    checkCertificates(nodes.get(from), nodes.get(to), options);
                }
            }
        }
    }

    /** Checks the links from the sentinels to the nodes and to each other. */
    void checkSentinels(ServerFiles sentinels, ConfigDraft own, boolean hasReplicas, boolean hasPeers) {
        if (own.sets(TLS_REPLICATION)) {
            return;
        }
        Directive usesTls = sentinels.withValue(TLS_REPLICATION, "yes");
        for (ServerFiles node : nodes) {
            check(sentinels, node, "sentinelConfig");
            checkCertificates(sentinels, node, own);
            // A replica announces the port whose protocol it uses itself.
            Directive announcesTls = node.withValue(TLS_REPLICATION, "yes");
            if (hasReplicas && node.hasTlsPort() && !options.sets(TLS_REPLICATION)) {
                if (usesTls == null && announcesTls != null) {
                    throw lacks(announcesTls, "replicas announce their TLS port", sentinels, "sentinelConfig");
                } else if (usesTls != null && announcesTls == null) {
                    throw lacks(usesTls, "replicas must announce their TLS port", node, "config");
                }
            }
        }
        if (hasPeers && usesTls != null && !sentinels.hasTlsPort()) {
            throw new IllegalArgumentException(usesTls.masked()
                    + ": the sentinels connect to each other with TLS, but have no tls-port. Add it to "
                    + sentinels.name());
        } else if (hasPeers) {
            check(sentinels, sentinels, "sentinelConfig");
            checkCertificates(sentinels, sentinels, own);
        }
        if (usesTls != null && sentinels.last(ConfigKey.TLS_CERT_FILE) == null && !own.sets(ConfigKey.TLS_CERT_FILE)) {
            throw new IllegalArgumentException(usesTls.masked() + ": a sentinel does not start without a certificate."
                    + " Add tls-cert-file to " + sentinels.name() + elsewhere("sentinelConfig(\"tls-cert-file\", ..)"));
        }
    }

    private void check(ServerFiles from, ServerFiles to, String method) {
        Directive usesTls = from.withValue(TLS_REPLICATION, "yes");
        Directive tlsOnly = to.tlsOnly();
        if (usesTls == null && tlsOnly != null) {
            throw lacks(tlsOnly, "this server accepts only TLS", from, method);
        } else if (usesTls != null && to.isLoaded() && !to.hasTlsPort() && !isRequested) {
            throw new IllegalArgumentException(usesTls.masked() + ": the link uses TLS, but " + to.name()
                    + " has no tls-port, so Redis cannot connect. Add it" + elsewhere("tls()"));
        }
    }

    /** @param own the builder's parameters of {@code from} */
    private void checkCertificates(ServerFiles from, ServerFiles to, ConfigDraft own) {
        boolean isBus = from.parameters().flag(ConfigKey.CLUSTER_ENABLED)
                && from.withValue(ConfigKey.TLS_CLUSTER, "yes") != null;
        if ((isBus || from.withValue(TLS_REPLICATION, "yes") != null)
                && !setsCertificates(options)
                && !setsCertificates(own)) {
            TlsHandshake.check(from, to, isBus);
        }
    }

    private static boolean setsCertificates(ConfigDraft draft) {
        return draft.sets(ConfigKey.TLS_AUTH_CLIENTS)
                || TlsConfigurer.CERTIFICATE_KEYS.stream().anyMatch(draft::sets);
    }

    private static IllegalArgumentException lacks(Directive cause, String effect, ServerFiles files, String method) {
        return new IllegalArgumentException(cause.masked() + ": " + effect + ", but " + files.name() + " lacks"
                + " tls-replication yes, so Redis cannot connect. Add it"
                + elsewhere(method + "(\"tls-replication\", \"yes\")" + (files.tlsOnly() == null ? " and tls()" : "")));
    }

    private static String elsewhere(String option) {
        return ". If production sets it elsewhere, use " + option;
    }
}
