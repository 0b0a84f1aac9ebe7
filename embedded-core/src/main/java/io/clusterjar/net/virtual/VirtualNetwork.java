package io.clusterjar.net.virtual;

import io.clusterjar.net.LinkCut;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.time.RandomSource;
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
 * The network faults of one runtime, and the resulting conditions of each link. Any thread may change faults. A change
 * runs at a safepoint and applies to all links, including data in flight, when the call returns.
 */
public final class VirtualNetwork {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Consumer<Runnable> safepoint;
    private final LongSupplier nowNs;
    private final RandomSource random;
    private final List<LinkFault> faults = new ArrayList<>();
    private final List<MessageFilter> filters = new ArrayList<>();
    private final List<DelegatedFault> delegated = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private final Map<String, String> standsWith = new HashMap<>();
    /**
     * Guarded by itself. Each watcher stores its index for O(1) removal, because a large cluster has millions of
     * streams.
     */
    private final List<LinkWatcher> watchers = new ArrayList<>();

    private volatile boolean whole = true;
    private volatile boolean ended;
    private long faultCount;
    private int filterCount;
    private volatile @Nullable NetworkObserver observer;
    private volatile TcpTimes times = TcpTimes.LINUX;
    private volatile @Nullable KeepAlive lastKeepAlive;

    /**
     * Creates a network without faults.
     *
     * @param safepoint runs an action at a safepoint and waits for it
     * @param nowNs supplies the base time
     */
    public VirtualNetwork(RandomSource random, LongSupplier nowNs, Consumer<Runnable> safepoint) {
        this.random = random;
        this.nowNs = nowNs;
        this.safepoint = safepoint;
    }

    /** Sets the observer of faults and traffic. Must be called before the first stream opens. */
    public void observe(NetworkObserver newObserver) {
        observer = newObserver;
    }

    /** Sets the timeouts of new streams. The default is {@link TcpTimes#LINUX}. */
    public void times(TcpTimes newTimes) {
        times = newTimes;
    }

    public TcpTimes times() {
        return times;
    }

    /**
     * Returns keepalive settings, or null if {@code idleMs} is 0. Reuses the last instance, because most streams have
     * equal settings.
     */
    public @Nullable KeepAlive keepAlive(long idleMs, long intervalMs, int probes) {
        if (idleMs == 0) {
            return null;
        }
        KeepAlive wanted = new KeepAlive(idleMs * NANOS_PER_MILLI, intervalMs * NANOS_PER_MILLI, probes);
        KeepAlive last = lastKeepAlive;
        if (wanted.equals(last)) {
            return last;
        }
        lastKeepAlive = wanted;
        return wanted;
    }

    /** Creates a pipe with the link's current conditions. Called on {@code loop}. */
    public Pipe pipe(LinkId link, Lane lane, Pipe.Sink sink) {
        return new Pipe(link, lane, sink, times, conditions(link), observer);
    }

    /** Applies a rule to the links until the fault is closed. */
    public InjectedFault apply(Links links, Rule.Factory rule) {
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

    /** Applies several changes at one safepoint. */
    public void together(Runnable changes) {
        atSafepoint(changes);
    }

    public InjectedFault cut(Links links, LinkCut mode) {
        return apply(links, Rules.cut(mode), mode + " of " + links);
    }

    /** Resets the open streams on these links. New connections are not affected. */
    public void reset(Links links) {
        atSafepoint(() -> {
            for (LinkWatcher watcher : watchers()) {
                if (watcher instanceof Pipe && matches(links, watcher.link())) {
                    ((Pipe) watcher).reset();
                }
            }
        });
    }

    /** Holds, drops or duplicates matching bus packets on these links. */
    public MessageFilter messages(Links links, Predicate<BusMessage> predicate, MessageFilter.Action action) {
        return messages(links, predicate, action, action + " of bus messages on " + links);
    }

    /** Holds, drops or duplicates matching bus packets on these links. */
    public MessageFilter messages(
            Links links, Predicate<BusMessage> predicate, MessageFilter.Action action, String description) {
        MessageFilter filter = new MessageFilter(this, links.on(StreamPlane.BUS), predicate, action, description);
        atSafepoint(() -> {
            filter.begin(++filterCount);
            filters.add(filter);
            began(filter, filter.links());
            refresh();
        });
        return filter;
    }

    /**
     * Registers a fault that another component applies.
     *
     * @param links the affected links, for reporting only
     * @param end called at a safepoint when the fault is healed, but not when the network shuts down
     */
    public DelegatedFault delegate(Links links, Runnable end, String description) {
        DelegatedFault fault = new DelegatedFault(this, links, end, description);
        atSafepoint(() -> {
            delegated.add(fault);
            began(fault, links);
        });
        return fault;
    }

    /** Heals all faults except power outages. */
    public void heal() {
        atSafepoint(() -> {
            List.copyOf(delegated).forEach(this::remove);
            List<LinkFault> over = new ArrayList<>(faults);
            over.forEach(KeptFault::ended);
            faults.clear();
            List<MessageFilter> ended = new ArrayList<>(filters);
            filters.clear();
            refresh();
            ended.forEach(MessageFilter::ended);
            over.forEach(this::over);
            ended.forEach(this::over);
        });
    }

    /** Deactivates all faults when the runtime closes. Closing one afterwards has no effect. Called at a safepoint. */
    public void end() {
        faults.forEach(KeptFault::abandon);
        filters.forEach(MessageFilter::abandon);
        delegated.forEach(DelegatedFault::abandon);
        ended = true;
        faults.clear();
        filters.clear();
        delegated.clear();
        outages.clear();
    }

    /**
     * Black-holes all traffic to an endpoint until {@link #powerOn}. Healing has no effect on it. Called at a
     * safepoint.
     */
    public void powerOff(String endpoint) {
        Outage outage = new Outage(endpoint);
        outages.add(outage);
        began(outage, outage.links());
        refresh();
    }

    /** Ends the endpoint's power outage, if any. Called at a safepoint. */
    public void powerOn(String endpoint) {
        for (Outage outage : List.copyOf(outages)) {
            if (outage.endpoint.equals(endpoint)) {
                outages.remove(outage);
                outage.close();
                refresh();
                over(outage);
            }
        }
    }

    /** Returns the active link faults, filters and delegated faults, each oldest first. */
    public List<InjectedFault> faults() {
        List<InjectedFault> all = new ArrayList<>();
        atSafepoint(() -> {
            all.addAll(faults);
            all.addAll(filters);
            all.addAll(delegated);
        });
        return all;
    }

    /** Colocates an endpoint with another, so that the other's faults also apply to it. Null removes the colocation. */
    public void place(String endpoint, @Nullable String with) {
        atSafepoint(() -> {
            if (with == null) {
                standsWith.remove(endpoint);
            } else {
                standsWith.put(endpoint, with);
            }
            refresh();
        });
    }

    /** Returns the link's current conditions, or null if it is healthy. Called on a loop. */
    public @Nullable Conditions conditions(LinkId link) {
        if (whole || link.from().equals(link.to())) {
            return null; // faults never apply between a node and its own machine
        }
        // Faults change only at safepoints, but rules are created lazily and two loops may get here at once.
        synchronized (faults) {
            return compute(link);
        }
    }

    /** Returns true if the link is cut until a fault is healed. Any thread. */
    public boolean isCutForGood(LinkId link) {
        Conditions[] found = new Conditions[1];
        if (!whole) {
            atSafepoint(() -> found[0] = conditions(link));
        }
        return found[0] != null && found[0].isCutForGood(nowNs.getAsLong());
    }

    public void watch(LinkWatcher watcher) {
        synchronized (watchers) {
            watcher.place = watchers.size();
            watchers.add(watcher);
        }
    }

    public void forget(LinkWatcher watcher) {
        synchronized (watchers) {
            if (watcher.place != LinkWatcher.NOWHERE) {
                LinkWatcher last = watchers.remove(watchers.size() - 1);
                if (last != watcher) {
                    last.place = watcher.place;
                    watchers.set(last.place, last);
                }
                watcher.place = LinkWatcher.NOWHERE;
            }
        }
    }

    private List<LinkWatcher> watchers() {
        synchronized (watchers) {
            return List.copyOf(watchers);
        }
    }

    void atSafepoint(Runnable action) {
        safepoint.accept(action);
    }

    void remove(MessageFilter filter) {
        if (ended) {
            return;
        }
        atSafepoint(() -> {
            if (filters.remove(filter)) {
                refresh();
                filter.ended();
                over(filter);
            }
        });
    }

    void remove(DelegatedFault fault) {
        if (ended) {
            return;
        }
        atSafepoint(() -> {
            if (delegated.remove(fault)) {
                fault.ended();
                over(fault);
            }
        });
    }

    void met(DelegatedFault fault, LinkId link, String what) {
        NetworkObserver hears = observer;
        if (hears != null) {
            hears.onMet(fault, link, what);
        }
    }

    /** Applies a rule to the links until the fault is closed. */
    public InjectedFault apply(Links links, Rule.Factory rule, String description) {
        LinkFault[] made = new LinkFault[1];
        atSafepoint(() -> {
            made[0] = new LinkFault(links, rule, description, random.fork("fault " + ++faultCount));
            faults.add(made[0]);
            began(made[0], links);
            refresh();
        });
        return made[0];
    }

    private void began(InjectedFault fault, Links links) {
        NetworkObserver hears = observer;
        if (hears != null) {
            hears.onFault(fault, links);
        }
    }

    private void over(InjectedFault fault) {
        NetworkObserver hears = observer;
        if (hears != null) {
            hears.onFaultEnded(fault);
        }
    }

    private void refresh() {
        whole = faults.isEmpty() && filters.isEmpty() && outages.isEmpty();
        Map<LinkId, @Nullable Conditions> known = new HashMap<>();
        for (LinkWatcher watcher : watchers()) {
            LinkId link = watcher.link();
            if (!known.containsKey(link)) {
                known.put(link, compute(link));
            }
            watcher.refresh(known.get(link));
        }
    }

    private @Nullable Conditions compute(LinkId link) {
        List<Rule> rules = new ArrayList<>();
        List<InjectedFault> makers = new ArrayList<>();
        for (LinkFault fault : faults) {
            if (matches(fault.links(), link)) {
                rules.add(fault.ruleOf(link));
                makers.add(fault);
            }
        }
        for (Outage outage : outages) {
            if (outage.concerns(link)) {
                rules.add(outage.rule);
                makers.add(outage);
            }
        }
        List<MessageFilter> packets = new ArrayList<>();
        for (MessageFilter filter : filters) {
            if (matches(filter.links(), link)) {
                packets.add(filter);
            }
        }
        return rules.isEmpty() && packets.isEmpty() ? null : new Conditions(rules, makers, packets);
    }

    private boolean matches(Links links, LinkId link) {
        return links.planes().contains(link.plane())
                && (matches(links.from(), links.to(), link)
                        || links.bothWays() && matches(links.to(), links.from(), link));
    }

    private boolean matches(Endpoints from, Endpoints to, LinkId link) {
        String fromSide = standsWith.get(link.from());
        String toSide = standsWith.get(link.to());
        if (link.to().equals(fromSide) && !from.names(link.from())
                || link.from().equals(toSide) && !to.names(link.to())) {
            return false;
        }
        return from.contains(link.from(), fromSide) && to.contains(link.to(), toSide);
    }

    private final class LinkFault extends KeptFault {
        private final Rule.Factory factory;
        private final RandomSource chance;
        private final long startNs = nowNs.getAsLong();
        private final Map<LinkId, Rule> rules = new HashMap<>();

        LinkFault(Links links, Rule.Factory factory, String description, RandomSource chance) {
            super(links, description);
            this.factory = factory;
            this.chance = chance;
        }

        Rule ruleOf(LinkId link) {
            Rule rule = rules.get(link);
            if (rule == null) {
                rule = factory.forLink(link, chance.fork(link.toString()), startNs);
                rules.put(link, rule);
            }
            return rule;
        }

        @Override
        public void close() {
            if (ended) {
                return;
            }
            atSafepoint(() -> {
                ended();
                if (faults.remove(this)) {
                    refresh();
                    over(this);
                }
            });
        }
    }
}
