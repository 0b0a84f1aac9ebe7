package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.time.RandomSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The link rules and message filters of one runtime, and the resulting conditions of each link. Any thread may change
 * them. A change runs at a safepoint and applies to all links, including data in flight, when the call returns.
 */
public final class VirtualNetwork {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Consumer<Runnable> safepoint;
    private final LongSupplier nowNs;
    private final RandomSource random;
    private final List<LinkFault> faults = new ArrayList<>();
    private final List<MessageFilter> filters = new ArrayList<>();
    private final List<PowerOutage> outages = new ArrayList<>();
    private final Map<String, String> colocations = new HashMap<>();
    final ReplicationTransit replicationTransit = new ReplicationTransit();

    /**
     * Guarded by itself. Each watcher stores its index for O(1) removal, because a large cluster has millions of
     * streams.
     */
    private final List<LinkWatcher> watchers = new ArrayList<>();

    /** The conditions of the links used since the last change. Guarded by {@link #faults} outside safepoints. */
    private final Map<LinkId, @Nullable LinkConditions> known = new HashMap<>();
    /** True if a fault distinguishes the connections of a link, so that they cannot share its conditions. */
    private boolean perConnection;

    private final TrafficCounts traffic = new TrafficCounts();
    private final NameFaults nameFaults = new NameFaults();
    private volatile boolean healthy = true;
    private volatile boolean closed;
    private long faultCount;
    private int filterCount;
    private long version;
    private volatile @Nullable NetworkObserver observer;
    private volatile TcpTimeouts timeouts = TcpTimeouts.LINUX;
    private volatile @Nullable KeepAlive lastKeepAlive;

    /**
     * Creates a network without faults.
     *
     * @param safepoint runs an action at a safepoint and waits for it
     * @param nowNs supplies the network's time; see {@link NetworkLoop#nowNs}
     */
    public VirtualNetwork(RandomSource random, LongSupplier nowNs, Consumer<Runnable> safepoint) {
        this.random = random;
        this.nowNs = nowNs;
        this.safepoint = safepoint;
    }

    /** Sets the observer of faults and traffic. Must be called before the first stream opens. */
    public void setObserver(NetworkObserver newObserver) {
        observer = newObserver;
    }

    /** Sets the timeouts of new streams. The default is {@link TcpTimeouts#LINUX}. */
    public void setTimeouts(TcpTimeouts newTimeouts) {
        timeouts = newTimeouts;
    }

    public NameFaults nameFaults() {
        return nameFaults;
    }

    public TcpTimeouts timeouts() {
        return timeouts;
    }

    /**
     * Returns keepalive settings, or null if {@code idleMs} is 0. Reuses the last instance, because most streams have
     * equal settings.
     */
    public @Nullable KeepAlive keepAlive(long idleMs, long intervalMs, int probes) {
        if (idleMs == 0) {
            return null;
        }
        KeepAlive settings = new KeepAlive(idleMs * NANOS_PER_MILLI, intervalMs * NANOS_PER_MILLI, probes);
        KeepAlive last = lastKeepAlive;
        if (settings.equals(last)) {
            return last;
        }
        lastKeepAlive = settings;
        return settings;
    }

    /**
     * Creates a pipe with the link's current conditions. Called on {@code loop}.
     *
     * @param connection identifies the connection; the same object for both directions
     */
    public Pipe pipe(LinkId link, Object connection, NetworkLoop loop, Pipe.Sink sink) {
        return new Pipe(link, connection, loop, sink, timeouts, conditions(link, connection), observer);
    }

    /** Applies a rule to the links until the fault is closed. */
    public InjectedFault apply(Links links, LinkRule.Factory rule) {
        return apply(links, rule, "rule on " + links);
    }

    /** Cuts the links between two groups of endpoints. */
    public InjectedFault partition(Collection<String> a, Collection<String> b, LinkCut mode) {
        return cut(Links.between(Endpoints.of(a), Endpoints.of(b)), mode);
    }

    /** Cuts an endpoint off from all others, except the client views colocated with it. */
    public InjectedFault isolate(String endpoint, LinkCut mode) {
        return cut(Links.between(Endpoints.of(endpoint), Endpoints.allBut(Set.of(endpoint))), mode);
    }

    public InjectedFault cut(Links links, LinkCut mode) {
        return apply(links, LinkRules.cut(mode), mode + " of " + links);
    }

    /** Resets the open streams on these links. New connections are not affected. */
    public void reset(Links links) {
        reset(links, 1);
    }

    /** Resets a share, from 0 to 1, of the open streams on these links. */
    public void reset(Links links, double share) {
        atSafepoint(() -> {
            ConnectionShare chosen =
                    share < 1 ? new ConnectionShare(share, random.fork("reset " + ++faultCount)) : null;
            for (LinkWatcher watcher : watchers()) {
                if (watcher instanceof Pipe pipe
                        && matches(links, pipe.link())
                        && (chosen == null || chosen.includes(pipe.link(), pipe.connection()))) {
                    pipe.reset();
                }
            }
        });
    }

    /** Holds, drops or duplicates matching bus packets on these links. */
    public MessageFilter filterMessages(Links links, Predicate<BusMessage> predicate, MessageFilter.Action action) {
        return filterMessages(links, predicate, action, action + " of bus messages on " + links);
    }

    /** Holds, drops or duplicates matching bus packets on these links. */
    public MessageFilter filterMessages(
            Links links, Predicate<BusMessage> predicate, MessageFilter.Action action, String description) {
        MessageFilter filter = new MessageFilter(this, links.on(StreamPlane.BUS), predicate, action, description);
        atSafepoint(() -> {
            filter.activate(++filterCount);
            filters.add(filter);
            notifyInjected(filter, filter.links());
            refresh();
        });
        return filter;
    }

    /** Heals all faults except power outages. */
    public void heal() {
        atSafepoint(() -> {
            List<LinkFault> healedFaults = new ArrayList<>(faults);
            healedFaults.forEach(RegisteredFault::onHealed);
            faults.clear();
            List<MessageFilter> healedFilters = new ArrayList<>(filters);
            filters.clear();
            refresh();
            healedFilters.forEach(MessageFilter::onHealed);
            healedFaults.forEach(this::notifyHealed);
            healedFilters.forEach(this::notifyHealed);
        });
    }

    /** Deactivates all faults when the runtime closes. Closing one afterwards has no effect. Called at a safepoint. */
    public void shutdown() {
        for (LinkFault fault : faults) {
            fault.abandon();
        }
        for (MessageFilter filter : filters) {
            filter.abandon();
        }
        closed = true;
        faults.clear();
        filters.clear();
        outages.clear();
        known.clear();
    }

    public boolean isShutDown() {
        return closed;
    }

    /**
     * Black-holes all traffic to an endpoint until {@link #powerOn}. Healing has no effect on it. Called at a
     * safepoint.
     */
    public void powerOff(String endpoint) {
        powerOff(endpoint, endpoint + " is without power");
    }

    /** Like {@link #powerOff(String)}, with another description for the timeline. */
    public void powerOff(String endpoint, String description) {
        PowerOutage outage = new PowerOutage(endpoint, description);
        outages.add(outage);
        notifyInjected(outage, outage.links());
        refresh();
    }

    /** Ends the endpoint's power outage, if any. Called at a safepoint. */
    public void powerOn(String endpoint) {
        for (PowerOutage outage : List.copyOf(outages)) {
            if (outage.endpoint.equals(endpoint)) {
                outages.remove(outage);
                outage.close();
                refresh();
                notifyHealed(outage);
            }
        }
    }

    /** Returns the active link rules, then the filters, each oldest first. */
    public List<InjectedFault> faults() {
        List<InjectedFault> all = new ArrayList<>();
        atSafepoint(() -> {
            all.addAll(faults);
            all.addAll(filters);
        });
        return all;
    }

    /** Colocates an endpoint with another, so that the other's faults also apply to it. Null removes the colocation. */
    public void colocate(String endpoint, @Nullable String with) {
        atSafepoint(() -> {
            if (with == null) {
                colocations.remove(endpoint);
            } else {
                colocations.put(endpoint, with);
            }
            refresh();
        });
    }

    /** Returns the link's current conditions, or null if it is healthy. Called on a loop. */
    public @Nullable LinkConditions conditions(LinkId link) {
        return conditions(link, null);
    }

    private @Nullable LinkConditions conditions(LinkId link, @Nullable Object connection) {
        if (healthy || link.from().equals(link.to())) {
            return null; // faults never apply between a node and its own machine
        }
        // Faults change only at safepoints, but rules are created lazily and two loops may get here at once.
        synchronized (faults) {
            return lookUp(link, connection);
        }
    }

    /** Returns true if the link is cut until a fault is healed. Any thread. */
    public boolean isCutUntilHealed(LinkId link) {
        LinkConditions[] found = new LinkConditions[1];
        if (!healthy) {
            atSafepoint(() -> found[0] = conditions(link));
        }
        return found[0] != null && found[0].isCutUntilHealed(nowNs.getAsLong());
    }

    public void watch(LinkWatcher watcher) {
        synchronized (watchers) {
            watcher.index = watchers.size();
            watchers.add(watcher);
        }
    }

    public void unwatch(LinkWatcher watcher) {
        synchronized (watchers) {
            if (watcher.index != LinkWatcher.NOT_REGISTERED) {
                LinkWatcher last = watchers.removeLast();
                if (last != watcher) {
                    last.index = watcher.index;
                    watchers.set(last.index, last);
                }
                watcher.index = LinkWatcher.NOT_REGISTERED;
                traffic.onClosed(watcher);
            }
        }
    }

    /** Returns the message counts of the links. Called at a safepoint. */
    public Map<LinkId, TrafficCounts.Count> traffic() {
        synchronized (watchers) {
            return traffic.read(watchers);
        }
    }

    /** Returns the endpoint with which another is colocated, or null. Called at a safepoint. */
    public @Nullable String colocationOf(String endpoint) {
        return colocations.get(endpoint);
    }

    /** Returns a counter of the changes to faults. Called at a safepoint. */
    public long version() {
        return version;
    }

    /** Returns the sum of {@link LinkRule.Factory#settlingNs} over all faults. Called at a safepoint. */
    public long settlingNs() {
        long sumNs = filters.isEmpty() ? 0 : LinkRule.NEVER; // a filter sees and counts every heartbeat
        for (LinkFault fault : faults) {
            sumNs += Math.min(fault.factory.settlingNs(), LinkRule.NEVER - sumNs);
        }
        return sumNs;
    }

    List<LinkWatcher> watchers() {
        synchronized (watchers) {
            return List.copyOf(watchers);
        }
    }

    void atSafepoint(Runnable action) {
        safepoint.accept(action);
    }

    void remove(LinkFault fault) {
        if (closed) {
            return;
        }
        atSafepoint(() -> {
            fault.onHealed();
            if (faults.remove(fault)) {
                refresh();
                notifyHealed(fault);
            }
        });
    }

    void remove(MessageFilter filter) {
        if (closed) {
            return;
        }
        atSafepoint(() -> {
            if (filters.remove(filter)) {
                refresh();
                filter.onHealed();
                notifyHealed(filter);
            }
        });
    }

    /** Applies a rule to the links until the fault is closed. */
    public InjectedFault apply(Links links, LinkRule.Factory rule, String description) {
        return apply(links, 1, rule, description);
    }

    /** Applies a rule to a share, from 0 to 1, of the connections on the links until the fault is closed. */
    public InjectedFault apply(Links links, double share, LinkRule.Factory rule, String description) {
        LinkFault[] created = new LinkFault[1];
        atSafepoint(() -> {
            created[0] = new LinkFault(
                    this, links, share, rule, description, random.fork("fault " + ++faultCount), nowNs.getAsLong());
            faults.add(created[0]);
            notifyInjected(created[0], links);
            refresh();
            rule.onApplied();
        });
        return created[0];
    }

    private void notifyInjected(InjectedFault fault, Links links) {
        NetworkObserver current = observer;
        if (current != null) {
            current.onFault(fault, links);
        }
    }

    private void notifyHealed(InjectedFault fault) {
        NetworkObserver current = observer;
        if (current != null) {
            current.onFaultEnded(fault);
        }
    }

    private void refresh() {
        version++;
        healthy = faults.isEmpty() && filters.isEmpty() && outages.isEmpty();
        perConnection = faults.stream().anyMatch(fault -> fault.share != null || fault.factory.isPerConnection());
        known.clear();
        for (LinkWatcher watcher : watchers()) {
            watcher.refresh(healthy ? null : lookUp(watcher.link(), watcher.connection()));
        }
    }

    private @Nullable LinkConditions lookUp(LinkId link, @Nullable Object connection) {
        if (perConnection || !known.containsKey(link)) {
            known.put(link, compute(link, connection));
        }
        return known.get(link);
    }

    private @Nullable LinkConditions compute(LinkId link, @Nullable Object connection) {
        List<LinkRule> rules = new ArrayList<>();
        List<InjectedFault> sources = new ArrayList<>();
        for (LinkFault fault : faults) {
            if (matches(fault.links(), link) && fault.affects(link, connection)) {
                LinkRule rule = fault.ruleOf(link);
                rules.add(connection == null ? rule : rule.forConnection(connection, nowNs.getAsLong()));
                sources.add(fault);
            }
        }
        for (PowerOutage outage : outages) {
            if (outage.affects(link)) {
                rules.add(outage.rule);
                sources.add(outage);
            }
        }
        List<MessageFilter> packets = new ArrayList<>();
        for (MessageFilter filter : filters) {
            if (matches(filter.links(), link)) {
                packets.add(filter);
            }
        }
        return rules.isEmpty() && packets.isEmpty() ? null : new LinkConditions(rules, sources, packets);
    }

    private boolean matches(Links links, LinkId link) {
        return links.planes().contains(link.plane())
                && (matches(links.from(), links.to(), link)
                        || links.bothWays() && matches(links.to(), links.from(), link));
    }

    private boolean matches(Endpoints from, Endpoints to, LinkId link) {
        String fromSide = colocations.get(link.from());
        String toSide = colocations.get(link.to());
        if (link.to().equals(fromSide) && !from.includesByName(link.from())
                || link.from().equals(toSide) && !to.includesByName(link.to())) {
            return false;
        }
        return from.contains(link.from(), fromSide) && to.contains(link.to(), toSide);
    }
}
