package io.clusterjar.agent.internal.net;

import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.simulation.Run;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The hosts and services of one run, by name and by address. All addresses are in 127.0.0.0/8, so that none of them
 * names a real machine. Used only by the thread that has control.
 */
public final class Hosts {
    private static final String HOST_NETWORK = "127.101.";
    private static final String PRIVATE_NETWORK = "127.102.";
    private static final String SERVICE_NETWORK = "127.103.";
    private static final int ADDRESSES_PER_OCTET = 250;

    private final Run run;
    private final Map<String, String> ipsByName = new HashMap<>();
    private final Map<String, Host> hostsByIp = new HashMap<>();
    private final Map<String, Balancer> servicesByIp = new HashMap<>();

    private Hosts(Run run) {
        this.run = run;
    }

    public static Hosts of(Run run) {
        return run.shared(Hosts.class, () -> new Hosts(run));
    }

    static Hosts of(SimProcess process) {
        return process.attachment(Hosts.class, _ -> of(process.scheduler().run()));
    }

    /** Adds the host of an instance or of the test. */
    public Host add(String name, Host.Kind kind, BooleanSupplier isRunning) {
        int index = hostsByIp.size();
        Host host = new Host(name, kind, isRunning, ip(HOST_NETWORK, index), ip(PRIVATE_NETWORK, index));
        ipsByName.put(name, host.ip());
        hostsByIp.put(host.ip(), host);
        return host;
    }

    /** Adds a name whose connections go to the running members in turn. The seed chooses the first. */
    public void addService(String name, List<Host> members) {
        String ip = ip(SERVICE_NETWORK, servicesByIp.size());
        ipsByName.put(name, ip);
        servicesByIp.put(ip, new Balancer(members, run.random("service " + name).nextInt(members.size())));
    }

    private static String ip(String network, int index) {
        return network + index / ADDRESSES_PER_OCTET + "." + (index % ADDRESSES_PER_OCTET + 1);
    }

    /** Returns the host of a process. A process that was started without one gets it on first use. */
    Host hostOf(SimProcess process) {
        Host known = hostsByIp.get(ipsByName.get(process.name()));
        return known != null ? known : add(process.name(), Host.Kind.PLAIN, () -> true);
    }

    /** Returns the address of a host or service, or null. */
    @Nullable
    String lookUp(String name) {
        return ipsByName.get(name.toLowerCase(Locale.ROOT));
    }

    /** Returns true if a host or service has this address. */
    boolean has(String ip) {
        return hostsByIp.containsKey(ip) || servicesByIp.containsKey(ip);
    }

    /** Returns the listener that a process reaches at an address that no node has. Fails the run if there is none. */
    Address route(Task task, SimProcess from, InetSocketAddress target) {
        String ip = target.getAddress().getHostAddress();
        Balancer service = servicesByIp.get(ip);
        Host host = service == null ? hostsByIp.get(ip) : service.next();
        if (host != null) {
            String problem = host.problemWith(target.getPort());
            if (problem != null) {
                throw NetworkGuards.closedPort(task, target, problem);
            }
            return new Address(host.ip(), target.getPort());
        }
        if (service != null) {
            return new Address(ip, target.getPort()); // nothing listens here, so the connection is refused
        }
        Address own = isLocal(target) ? hostOf(from).local(target.getPort()) : null;
        if (own == null) {
            throw NetworkGuards.outsideConnection(task, target);
        }
        return own;
    }

    private static boolean isLocal(InetSocketAddress target) {
        return target.getAddress().isLoopbackAddress() || target.getAddress().isAnyLocalAddress();
    }

    private static final class Balancer {
        private final List<Host> members;
        private int position;

        Balancer(List<Host> members, int first) {
            this.members = members;
            this.position = first;
        }

        /** Returns the next running member, or null if none is running. */
        @Nullable
        Host next() {
            for (int tried = 0; tried < members.size(); tried++) {
                Host candidate = members.get(position);
                position = (position + 1) % members.size();
                if (candidate.isRunning()) {
                    return candidate;
                }
            }
            return null;
        }
    }
}
