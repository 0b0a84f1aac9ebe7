package io.clusterjar.timeline;

import io.clusterjar.net.Address;
import io.clusterjar.net.virtual.InjectedFault;
import io.clusterjar.net.virtual.LinkId;
import io.clusterjar.net.virtual.Links;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the events of a deployment. Always enabled: an event costs a few dozen nanoseconds and 50 bytes, allocated on
 * demand. Three separate rings bound the memory, so that client operations and packets cannot evict the main events.
 * Thread-safe.
 */
public final class Recorder {
    /** Capacity for node, election and fault events. */
    public static final int MAX_EVENTS = 65_536;

    /** Capacity for packets and drops. */
    public static final int MAX_MESSAGES = 16_384;

    public static final int MAX_OPERATIONS = 16_384;

    /** Capacity for faults. The oldest healed ones are evicted. */
    public static final int MAX_FAULTS = 4096;

    public static final int MAX_LINES = 64;

    private static final int MAX_PACKET_TYPES = 16;

    private final String name;
    private final @Nullable Long seed;
    private final LongSupplier nowNs;
    private final LongSupplier epochNs;
    private final Map<String, TimelineLane> lanes = new LinkedHashMap<>();
    private final Map<String, TimelineLane> byAddress = new HashMap<>();
    private final Map<String, TimelineLane> byId = new HashMap<>();
    private final EventRing story = new EventRing(MAX_EVENTS, this::keepState);
    private final EventRing messages = new EventRing(MAX_MESSAGES, event -> {});
    private final EventRing operations = new EventRing(MAX_OPERATIONS, event -> {});
    private final ArrayDeque<Event> lines = new ArrayDeque<>();
    private final Map<StateKey, Event> kept = new LinkedHashMap<>();
    private final Map<Long, FaultInfo> faults = new LinkedHashMap<>();
    private final IdentityHashMap<InjectedFault, FaultInfo> inForce = new IdentityHashMap<>();
    private final Map<TimelineLane, long[]> packets = new LinkedHashMap<>();
    private long startNs;
    private long number;
    private long faultNumber;

    /** Identifies a state for which only the latest evicted event is retained. */
    private record StateKey(
            EventKind.Group group,
            @Nullable TimelineLane lane,
            @Nullable TimelineLane other,
            long fault) {}

    /**
     * Starts an empty recording.
     *
     * @param nowNs the deployment's base time
     * @param epochNs the current estimate of the wall-clock time at base time 0, since the Unix epoch
     */
    public Recorder(String name, @Nullable Long seed, LongSupplier nowNs, LongSupplier epochNs) {
        this.name = name;
        this.seed = seed;
        this.nowNs = nowNs;
        this.epochNs = epochNs;
        this.startNs = nowNs.getAsLong();
    }

    // ---- lanes

    /** Returns the lane with this name, and creates it if necessary. */
    public synchronized TimelineLane lane(String laneName, TimelineLane.Type type) {
        TimelineLane lane = lanes.get(laneName);
        if (lane == null) {
            lane = new TimelineLane(laneName, type);
            lanes.put(laneName, lane);
        }
        return lane;
    }

    public synchronized void address(TimelineLane lane, Address address) {
        lane.address(address.toString());
        byAddress.put(address.toString(), lane);
    }

    public synchronized void identify(TimelineLane lane, String id) {
        byId.remove(lane.id(), lane);
        lane.id(id);
        byId.put(id, lane);
    }

    /** Returns the node at an address, or an external lane if it is not in the deployment. */
    public synchronized TimelineLane laneAt(String address) {
        TimelineLane lane = byAddress.get(address);
        return lane == null ? lane(address, TimelineLane.Type.OUTSIDE) : lane;
    }

    /** Returns the node with an ID, or an external lane named after the ID's first digits. */
    public synchronized TimelineLane laneOfId(String id) {
        TimelineLane lane = byId.get(id);
        return lane == null ? lane(id.substring(0, Math.min(8, id.length())), TimelineLane.Type.OUTSIDE) : lane;
    }

    synchronized TimelineLane laneOfEndpoint(String endpoint) {
        TimelineLane lane = lanes.get(endpoint);
        if (lane != null) {
            return lane;
        }
        String laneName = EventName.ofEndpoint(endpoint);
        return lane(laneName, laneName.equals(endpoint) ? TimelineLane.Type.OUTSIDE : TimelineLane.Type.CLIENT);
    }

    // ---- events

    public synchronized long sinceStartNs() {
        return nowNs.getAsLong() - startNs;
    }

    public void record(
            EventKind kind, @Nullable TimelineLane lane, @Nullable TimelineLane other, long a, long b, long c) {
        record(kind, lane, other, a, b, c, "");
    }

    public void record(EventKind kind, @Nullable TimelineLane lane, @Nullable TimelineLane other, String text) {
        record(kind, lane, other, 0, 0, 0, text);
    }

    public synchronized void record(
            EventKind kind,
            @Nullable TimelineLane lane,
            @Nullable TimelineLane other,
            long a,
            long b,
            long c,
            String text) {
        long atNs = nowNs.getAsLong() - startNs;
        long its = number++;
        ring(kind, lane).add(its, atNs, kind, lane, other, a, b, c, text);
        if (Sentence.isTold(kind)) {
            if (lines.size() == MAX_LINES) {
                lines.remove();
            }
            lines.add(new Event(its, atNs, kind, lane, other, a, b, c, text));
        }
    }

    private EventRing ring(EventKind kind, @Nullable TimelineLane lane) {
        return switch (kind.group()) {
            case MESSAGE, DROP -> messages;
            case CLIENT -> lane != null && lane.type() == TimelineLane.Type.NODE ? story : operations;
            default -> story;
        };
    }

    private void keepState(Event event) {
        if (!event.kind().isLasting()) {
            return;
        }
        boolean isFault = event.kind().group() == EventKind.Group.FAULT;
        boolean isSuspicion = event.kind().group() == EventKind.Group.SUSPICION;
        StateKey key = new StateKey(
                event.kind().group(), event.lane(), isSuspicion ? event.other() : null, isFault ? event.a() : 0);
        kept.remove(key);
        if (event.kind() != EventKind.FAULT_ENDED && event.kind() != EventKind.RECOVERED) {
            kept.put(key, event);
        }
    }

    /** Discards all events and restarts the time at zero. Lanes and active faults are kept. */
    public synchronized void clear() {
        story.clear();
        messages.clear();
        operations.clear();
        lines.clear();
        kept.clear();
        packets.clear();
        number = 0;
        startNs = nowNs.getAsLong();
        List<FaultInfo> lasting = new ArrayList<>(faults.values());
        lasting.removeIf(fault -> fault.endedNs >= 0);
        faults.clear();
        for (FaultInfo fault : lasting) {
            fault.begunNs = 0;
            faults.put(fault.number, fault);
            record(EventKind.FAULT_BEGUN, null, null, fault.number, 0, 0, fault.description);
        }
    }

    // ---- network

    synchronized void faultBegan(InjectedFault fault, Links links) {
        FaultInfo info = new FaultInfo(++faultNumber, fault.description(), links, nowNs.getAsLong() - startNs);
        forgetFaults();
        faults.put(info.number, info);
        inForce.put(fault, info);
        record(EventKind.FAULT_BEGUN, null, null, info.number, 0, 0, info.description);
    }

    /** Evicts healed faults until there is space for another, if possible. */
    private void forgetFaults() {
        for (Iterator<FaultInfo> all = faults.values().iterator(); faults.size() >= MAX_FAULTS && all.hasNext(); ) {
            if (all.next().endedNs >= 0) {
                all.remove();
            }
        }
    }

    /** Returns the number of network faults ever injected, including evicted and cleared ones. */
    public synchronized long faultsBegun() {
        return faultNumber;
    }

    synchronized void faultEnded(InjectedFault fault) {
        FaultInfo info = inForce.remove(fault);
        if (info != null) {
            info.endedNs = nowNs.getAsLong() - startNs;
            record(EventKind.FAULT_ENDED, null, null, info.number, info.sum(), 0, info.description);
        }
    }

    /** Counts stopped traffic. Records an event if it is significant or the link's count is a power of two. */
    synchronized void stopped(InjectedFault by, LinkId link, String what, boolean noted) {
        FaultInfo info = inForce.get(by);
        if (info == null) {
            return;
        }
        long nth = info.stopped(link);
        if (noted || Long.bitCount(nth) == 1) {
            TimelineLane from = laneOfEndpoint(link.from());
            record(EventKind.DROP, from, laneOfEndpoint(link.to()), info.number, nth, 0, what);
        }
    }

    synchronized void packet(LinkId link, int type) {
        if (type >= 0 && type < MAX_PACKET_TYPES) {
            packets.computeIfAbsent(laneOfEndpoint(link.from()), lane -> new long[MAX_PACKET_TYPES])[type]++;
        }
    }

    synchronized void message(LinkId link, String what, long enteredNs, long epoch) {
        record(
                EventKind.MESSAGE,
                laneOfEndpoint(link.from()),
                laneOfEndpoint(link.to()),
                Math.max(0, enteredNs - startNs),
                epoch,
                0,
                what);
    }

    // ---- reading

    /** Returns the last {@value #MAX_LINES} node events as log lines with UTC times, oldest first. */
    public synchronized List<String> lines() {
        List<String> all = new ArrayList<>(lines.size());
        for (Event event : lines) {
            all.add(Sentence.line(event, name, (epochNs.getAsLong() + startNs + event.atNs()) / 1_000_000));
        }
        return all;
    }

    /** Records a completed client request. */
    public synchronized void request(TimelineLane node, String endpoint, long tookNs, String text) {
        record(EventKind.REQUEST, laneOfEndpoint(endpoint), node, tookNs, 0, 0, text);
    }

    /** Returns an immutable snapshot. */
    public synchronized Recording recording() {
        List<Event> events = new ArrayList<>();
        kept.values().forEach(events::add);
        story.forEach(events::add);
        messages.forEach(events::add);
        operations.forEach(events::add);
        events.removeIf(this::isVoid);
        events.sort(Comparator.comparingLong(Event::number));
        Set<TimelineLane> concerned = new LinkedHashSet<>();
        lanes.values().stream()
                .filter(lane -> lane.type() == TimelineLane.Type.NODE)
                .forEach(concerned::add);
        Set<TimelineLane> seen = new LinkedHashSet<>();
        for (Event event : events) {
            if (event.lane() != null) {
                seen.add(event.lane());
            }
            if (event.other() != null) {
                seen.add(event.other());
            }
        }
        seen.stream().filter(lane -> lane.type() == TimelineLane.Type.CLIENT).forEach(concerned::add);
        concerned.addAll(seen);
        return new Recording(
                name,
                seed,
                (epochNs.getAsLong() + startNs) / 1_000_000,
                nowNs.getAsLong() - startNs,
                story.forgotten() + messages.forgotten() + operations.forgotten(),
                List.copyOf(concerned),
                List.copyOf(events),
                spans(),
                packetsByType());
    }

    /**
     * Returns true for an event of a fault that ended immediately without effect, as when a fault is modified during
     * its creation.
     */
    private boolean isVoid(Event event) {
        if (event.kind().group() != EventKind.Group.FAULT) {
            return false;
        }
        FaultInfo fault = faults.get(event.a());
        return fault != null && isVoid(fault);
    }

    private static boolean isVoid(FaultInfo fault) {
        return fault.endedNs == fault.begunNs && fault.sum() == 0;
    }

    private List<FaultSpan> spans() {
        List<FaultSpan> all = new ArrayList<>();
        for (FaultInfo fault : faults.values()) {
            if (!isVoid(fault)) {
                Map<LinkId, Long> links = new LinkedHashMap<>();
                fault.links().forEach((link, count) -> {
                    if (links.size() < FaultSpan.MAX_LINKS) {
                        links.put(link, count[0]);
                    }
                });
                all.add(new FaultSpan(
                        fault.number,
                        fault.description,
                        fault.links,
                        fault.begunNs,
                        fault.endedNs,
                        fault.sum(),
                        links));
            }
        }
        return all;
    }

    private Map<TimelineLane, Map<String, Long>> packetsByType() {
        Map<TimelineLane, Map<String, Long>> all = new LinkedHashMap<>();
        packets.forEach((lane, counts) -> {
            Map<String, Long> named = new LinkedHashMap<>();
            for (int type = 0; type < counts.length; type++) {
                if (counts[type] > 0) {
                    named.put(PacketWatch.label(type), counts[type]);
                }
            }
            all.put(lane, named);
        });
        return all;
    }
}
