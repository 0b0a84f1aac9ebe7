package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.runtime.tcp.TcpListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a listener of an edge machine on an address that the machine has. It binds once DHCP has assigned the address,
 * follows a name to its new address, and notices a loss. Confined to the node's loop, except for the accessors that
 * {@link BindWatches} calls.
 */
final class BindWatch implements Runnable {
    private static final long PERIOD_MS = 1000;

    private static final Logger LOG = LazyLogger.of(BindWatch.class);

    private final NodeHost host;
    private final Address address;
    private final boolean isRequired;
    private final Consumer<Address> binder;
    private Timers.@Nullable Timer timer;
    private volatile @Nullable Address bound;
    private volatile String problem = "";

    /**
     * Starts watching.
     *
     * @param bound the IP address of the listener's socket, or null if it has none yet
     * @param isRequired true for a client listener whose address is not optional
     * @param binder moves the listener to an IP address and a port, or throws and leaves it unchanged
     */
    BindWatch(NodeHost host, Address address, @Nullable Address bound, boolean isRequired, Consumer<Address> binder) {
        this.host = host;
        this.address = address;
        this.bound = bound;
        this.isRequired = isRequired;
        this.binder = binder;
        if (bound == null) {
            report(notAssigned());
        }
        if (bound == null || !(address.isWildcard() || address.isLoopback())) {
            timer = host.timers().heartbeat().after(PERIOD_MS, this);
        }
        host.runtime().binds().add(this);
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
        return address.host().indexOf(':') >= 0 ? address : new Address(known.getFirst(), address.port());
    }

    /** Returns true if no port can be bound at the host. It probes, because the text of a failure is localised. */
    static boolean isUnassigned(NameResolver names, Address address) {
        try {
            InetAddress ip = InetAddress.getByName(withIp(names, address).host());
            try (SocketChannel probe = SocketChannel.open(TcpListener.familyOf(ip))) {
                probe.bind(new InetSocketAddress(ip, 0));
            }
            return false;
        } catch (BindException | UnknownHostException | UncheckedIOException unassigned) {
            return true;
        } catch (IOException | UnsupportedOperationException otherCause) {
            return false; // such as a lack of file descriptors, or of IPv6
        }
    }

    @Override
    public void run() {
        timer = host.timers().heartbeat().after(PERIOD_MS, this);
        NameResolver names = host.runtime().names();
        Address current = bound;
        try {
            Address target = current == null ? withIp(names, address) : choose(names, current);
            if (target == null) {
                report(lost(Objects.requireNonNull(current)));
                return;
            } else if (!target.equals(current)) {
                binder.accept(target);
                bound = target;
            } else if (problem.isEmpty()) {
                return;
            }
            problem = "";
            LOG.log(Level.INFO, host.runtime().name() + " " + host.endpoint() + ": now listens on " + target);
        } catch (UncheckedIOException e) {
            report(isUnassigned(names, address) ? notAssigned() : e.getMessage() + "; retrying every second");
        }
    }

    /**
     * Returns the address to listen on, or null if the machine has none of them. A name never moves a listener between
     * loopback and the network, because the start has checked the access rules for only one of them.
     */
    private @Nullable Address choose(NameResolver names, Address current) {
        Stream<Address> records = address.equals(current)
                ? Stream.empty()
                : names.resolve(address.host()).addresses().stream().map(ip -> new Address(ip, current.port()));
        return Stream.concat(records.sorted(Comparator.comparing(each -> !each.equals(current))), Stream.of(current))
                .filter(each -> each.equals(current) || isInScopeOf(current, each))
                .filter(each -> !isUnassigned(names, each))
                .findFirst()
                .orElse(null);
    }

    private static boolean isInScopeOf(Address current, Address other) {
        return IpLiterals.parse(other.host())
                        .filter(InetAddress::isAnyLocalAddress)
                        .isEmpty()
                && other.isLoopback() == current.isLoopback();
    }

    private String lost(Address current) {
        return "this machine has lost the bind address " + current.host() + ". "
                + (address.equals(current)
                        ? "Assign it again, or restart with the new address"
                        : "It listens again once " + address.host() + " resolves to one of its addresses");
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

    /** Returns why clients may not reach the listener, or an empty string. */
    String problem() {
        return problem;
    }

    boolean isBound() {
        return bound != null;
    }

    /** Returns true if this listener works, and makes up for the loss of {@code other}. */
    boolean replaces(BindWatch other) {
        Address current = bound;
        return current != null && problem.isEmpty() && !(other.isRequired && current.isLoopback());
    }

    void cancel() {
        Timers.cancel(timer);
        host.runtime().binds().remove(this);
    }
}
