package io.clusterjar;

import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.fault.Targets;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.TrafficCounts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The message counts of one direction of a link, on one plane. A message is the data of one read or write on a
 * connection, so pipelined commands count once. Immutable.
 *
 * @see RedisDeployment#traffic
 * @since 0.1.0
 */
public final class LinkTraffic {
    private final LinkId link;
    private final TrafficCounts.Count count;

    private LinkTraffic(LinkId link, TrafficCounts.Count count) {
        this.link = link;
        this.count = count;
    }

    static List<LinkTraffic> listOf(Deployment deployment) {
        Map<LinkId, TrafficCounts.Count> counts =
                deployment.query(deployment.launcher().runtime().network()::traffic);
        return counts.entrySet().stream()
                .map(entry -> new LinkTraffic(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparing((LinkTraffic traffic) -> traffic.link.from())
                        .thenComparing(traffic -> traffic.link.to())
                        .thenComparing(traffic -> traffic.link.plane()))
                .toList();
    }

    /** Returns the name of the sending server or client view, or {@code clients} for clients without a view. */
    public String from() {
        return Targets.publicName(link.from());
    }

    /** Returns the name of the receiver, like {@link #from}. */
    public String to() {
        return Targets.publicName(link.to());
    }

    /** Returns the traffic type. */
    public Plane plane() {
        return Plane.of(link.plane());
    }

    /** Returns the number of delivered messages, including those that were blocked at first. */
    public long delivered() {
        return count.delivered();
    }

    /**
     * Returns the number of messages and connection attempts that a fault has held or dropped. Data that a real socket
     * sends into a cut link stays in the operating system and is not counted.
     */
    public long blocked() {
        return count.blocked();
    }

    @Override
    public String toString() {
        return from() + " > " + to() + " on " + plane() + ": " + delivered() + " delivered, " + blocked() + " blocked";
    }
}
