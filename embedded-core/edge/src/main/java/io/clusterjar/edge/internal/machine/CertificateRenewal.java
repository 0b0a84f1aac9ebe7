package io.clusterjar.edge.internal.machine;

import io.clusterjar.edge.internal.monitor.EdgeThread;
import io.clusterjar.engine.node.TlsConfigurer;
import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.runtime.tls.ContextCache;
import io.clusterjar.runtime.tls.RenewableContexts.Renewal;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * Loads the renewed certificates of a machine's nodes, on a thread of its own. It polls, because a watch service misses
 * changes behind symbolic links and on network file systems. The samples of the nodes report unusable files.
 */
public final class CertificateRenewal implements AutoCloseable {
    private static final Duration CHECK_PERIOD = Duration.ofSeconds(5);
    /** The time for which changed files must stay the same before they are loaded. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(1);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final Logger log = LazyLogger.of("io.clusterjar.edge");
    private final String name;
    private final ContextCache contexts;
    private final EdgeThread thread;
    private volatile boolean closed;

    private CertificateRenewal(Machine machine) {
        name = machine.name();
        contexts = contextsOf(machine);
        thread = machine.monitor().newThread("clusterjar-" + name + "-certificates", this::run);
    }

    /** Starts the thread if the nodes use TLS, and returns the machine. If that fails, it closes the machine. */
    public static Machine addTo(Machine machine) {
        try {
            if (contextsOf(machine).startRenewing()) {
                machine.closeLater(new CertificateRenewal(machine)).thread.start();
            }
            return machine;
        } catch (RuntimeException | Error e) {
            machine.closeAfter(e);
            throw e;
        }
    }

    /** Returns the options of a connection to another machine, with the certificates that the nodes use now. */
    public static SocketConnection.Tls forPeers(Machine machine) {
        TlsSettings settings = TlsConfigurer.settings(
                machine.nodes().getFirst().managedNode().definition().config());
        return new SocketConnection.Tls(contextsOf(machine).get(settings).clientContext(), false);
    }

    private static ContextCache contextsOf(Machine machine) {
        return machine.deployment().launcher().runtime().tlsContexts();
    }

    private void run() throws InterruptedException {
        while (!closed) {
            Renewal renewal = contexts.renew();
            if (renewal == Renewal.LOADED) {
                log.log(Level.INFO, name + ": loaded the changed certificate files");
            }
            EdgeThread.park((renewal == Renewal.CHANGING ? SETTLE_TIME : CHECK_PERIOD).toNanos());
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.unpark();
        if (!thread.join(CLOSE_TIMEOUT)) {
            log.log(
                    Level.WARNING,
                    name + ": timed out after " + CLOSE_TIMEOUT.toSeconds() + "s reading the certificate files");
        }
    }
}
