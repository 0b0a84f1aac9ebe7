package io.clusterjar.agent.internal.dns;

import io.clusterjar.access.Handles;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.internal.managed.ControlPlane;
import io.clusterjar.internal.managed.EndpointRecord;
import io.clusterjar.runtime.simthread.Signal;
import io.clusterjar.runtime.virtualnet.NameFaults;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the names of a deployment's stable endpoints, such as {@code primary-endpoint}. Each node has its own IP
 * address under a name, so the name moves in a failover, and a client that keeps the address stays with the node.
 */
public final class EndpointNames {
    private EndpointNames() {}

    /** Resolves a name through the address cache of the task's process. Returns null unless it names an endpoint. */
    public static InetAddress @Nullable [] lookUp(Task task, String host) throws UnknownHostException {
        EndpointRecord endpoint = find(task.process(), host);
        if (endpoint == null) {
            return null;
        }
        AddressCache cache = task.process().attachment(AddressCache.class, AddressCache::new);
        return addresses(host, cache.lookUp(endpoint.name(), () -> query(task, endpoint)));
    }

    /**
     * Resolves a name for one of Netty's resolvers.
     *
     * @param queriesServer true for its DNS resolver, which does not use the JVM's cache
     */
    public static InetAddress[] allAddressesByName(String host, boolean queriesServer) throws UnknownHostException {
        Task task = queriesServer ? Task.running() : null;
        EndpointRecord endpoint = task == null ? null : find(task.process(), host);
        return task == null || endpoint == null
                ? InetAddress.getAllByName(host)
                : addresses(host, query(task, endpoint));
    }

    /** Returns the first of {@link #allAddressesByName}. */
    public static InetAddress addressByName(String host, boolean queriesServer) throws UnknownHostException {
        return allAddressesByName(host, queriesServer)[0];
    }

    private static @Nullable EndpointRecord find(SimProcess process, String host) {
        ControlPlane control =
                Handles.deployment(process.scheduler().run().deployment()).controlPlane();
        if (control != null) {
            for (EndpointRecord endpoint : control.endpoints()) {
                if (endpoint.name().equalsIgnoreCase(host)) {
                    return endpoint;
                }
            }
        }
        return null;
    }

    /** Queries the name server, under the current {@code dns} faults. Returns no address if the query fails. */
    private static List<String> query(Task task, EndpointRecord endpoint) {
        SimProcess process = task.process();
        NameFaults faults = process.scheduler().runtime().network().nameFaults();
        NameFaults.Effect effect = faults.effectOn(process.client().endpoint(), endpoint.name());
        long answerNs = process.scheduler().nowNs() + effect.delayNs();
        while (process.scheduler().nowNs() < answerNs) {
            // Nothing raises the signal, and an interrupt does not end a look-up.
            Signal never = process.client().threads().signal();
            var _ = never.await(Duration.ofNanos(answerNs - process.scheduler().nowNs()));
        }
        return effect.fails() ? List.of() : endpoint.floating().lookUp();
    }

    private static InetAddress[] addresses(String host, List<String> literals) throws UnknownHostException {
        if (literals.isEmpty()) {
            throw new UnknownHostException(host + ": Name or service not known");
        }
        InetAddress[] addresses = new InetAddress[literals.size()];
        for (int i = 0; i < addresses.length; i++) {
            addresses[i] = InetAddress.getByAddress(
                    host, InetAddress.getByName(literals.get(i)).getAddress());
        }
        return addresses;
    }
}
