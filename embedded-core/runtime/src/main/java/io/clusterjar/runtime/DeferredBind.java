package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.runtime.os.Closeables;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.runtime.tcp.TcpListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Binds a listener once the machine has its address, which DHCP may assign after the start. Confined to the node's
 * loop, except for {@link #problem}.
 */
final class DeferredBind implements Runnable {
    private static final long RETRY_MS = 1000;

    private static final Logger LOG = LazyLogger.of(DeferredBind.class);

    private final NodeHost host;
    private final Address address;
    private final Consumer<Address> binder;
    private Timers.@Nullable Timer retry;
    private volatile String problem = "";

    /** Starts retrying. {@code binder} receives the IP address and the port, and throws if it cannot bind them. */
    DeferredBind(NodeHost host, Address address, Consumer<Address> binder) {
        this.host = host;
        this.address = address;
        this.binder = binder;
        retry = host.timers().heartbeat().after(RETRY_MS, this);
        report(notAssigned());
        host.runtime().deferredBinds.add(this);
    }

    /**
     * Replaces a host name with its last known address, without waiting for a look-up.
     *
     * @throws UncheckedIOException if none is known
     */
    static Address withIp(NameResolver names, Address address) {
        List<String> known = names.resolve(address.host()).addresses();
        if (known.isEmpty()) {
            throw new UncheckedIOException(
                    "cannot listen on " + address + ": the name does not resolve",
                    new UnknownHostException(address.host()));
        }
        return address.host().indexOf(':') >= 0 ? address : new Address(known.get(0), address.port());
    }

    /** Returns true if no port can be bound at the host. It probes, because the text of a failure is localised. */
    static boolean isUnassigned(NameResolver names, Address address) {
        try {
            Closeables.close(TcpListener.bind(withIp(names, address).host(), 0));
            return false;
        } catch (UncheckedIOException e) {
            IOException cause = e.getCause();
            return cause instanceof BindException || cause instanceof UnknownHostException;
        }
    }

    @Override
    public void run() {
        retry = host.timers().heartbeat().after(RETRY_MS, this);
        NameResolver names = host.runtime().names();
        try {
            binder.accept(withIp(names, address));
        } catch (UncheckedIOException e) {
            report(isUnassigned(names, address) ? notAssigned() : e.getMessage() + "; retrying every second");
            return;
        }
        cancel();
        LOG.log(Level.INFO, host.runtime().name() + " " + host.endpoint() + ": now listens on " + address);
    }

    private String notAssigned() {
        return "the bind address " + address.host() + " is not assigned to this machine; retrying every second";
    }

    private void report(String text) {
        if (!text.equals(problem)) {
            problem = text;
            LOG.log(
                    Level.WARNING,
                    host.runtime().name() + " " + host.endpoint() + ", port " + address.port() + ": " + text);
        }
    }

    /** Returns the reason why the last attempt failed. */
    String problem() {
        return problem;
    }

    void cancel() {
        Timers.cancel(retry);
        host.runtime().deferredBinds.remove(this);
    }
}
