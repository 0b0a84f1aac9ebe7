package io.clusterjar.internal.timeline;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.virtualnet.InjectedFault;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.Links;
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
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the events of a deployment. Always enabled: an event costs a few dozen nanoseconds and 50 bytes, allocated on
 * demand. Three separate rings bound the memory, so that client operations and packets cannot evict the main events.
 * Thread-safe.
 */
public final class TimelineRecorder {
    /** Capacity for node, election and fault events. */
    public static final int MAX_EVENTS = 65_536;

    /** Replaces {@link #MAX_EVENTS} on an edge machine, which shows no timeline and may have a small heap. */
    public static final int MAX_EVENTS_IN_PRODUCTION = EventRing.CHUNK_SIZE;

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
    private final EventRing mainEvents;
    private final EventRing messages = new EventRing(MAX_MESSAGES);
    private final EventRing operations = new EventRing(MAX_OPERATIONS);
    private final ArrayDeque<RecordedEvent> lines = new ArrayDeque<>();
    private final Map<StateKey, RecordedEvent> retainedStates = new LinkedHashMap<>();
    private final Map<Long, FaultCounter> faults = new LinkedHashMap<>();
    private final IdentityHashMap<InjectedFault, FaultCounter> activeFaults = new IdentityHashMap<>();
    private final Map<TimelineLane, long[]> packets = new LinkedHashMap<>();
    private final ChangeSummary changes = new ChangeSummary();
    private final FaultHistory faultHistory = new FaultHistory();
    private long startNs;
    private long nextNumber;
    private long faultNumber;
    private long nextFaultId;
    /** The cursor at the last {@link #clear}, which takes one cursor value itself. */
    private long baseCursor;

    private long clearCount;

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
    public TimelineRecorder(String name, @Nullable Long seed, LongSupplier nowNs, LongSupplier epochNs) {
        this(name, seed, nowNs, epochNs, MAX_EVENTS);
    }

    /** Starts an empty recording with a capacity for node, election and fault events. */
    public TimelineRecorder(String name, @Nullable Long seed, LongSupplier nowNs, LongSupplier epochNs, int maxEvents) {
        this.mainEvents = new EventRing(maxEvents, new Consumer<>() {
            @Override
            public void accept(RecordedEvent event) {
                retainState(event);
            }
        });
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

    public synchronized void setAddress(TimelineLane lane, Address address) {
        lane.setAddress(address.toString());
        byAddress.put(address.toString(), lane);
    }

    public synchronized void setId(TimelineLane lane, String id) {
        byId.remove(lane.id(), lane);
        lane.setId(id);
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
        String laneName = JsonNames.ofEndpoint(endpoint);
        return lane(laneName, laneName.equals(endpoint) ? TimelineLane.Type.OUTSIDE : TimelineLane.Type.CLIENT);
    }

    // ---- events

    public synchronized long sinceStartNs() {
        return nowNs.getAsLong() - startNs;
    }

    /** Converts a reading of {@link #nowNs} to the time since the start. Earlier readings yield zero. */
    public synchronized long sinceStartNs(long atNs) {
        return Math.max(0, atNs - startNs);
    }

    /** Returns a reading of the recorder's clock, which {@link #clear} does not affect. */
    public long nowNs() {
        return nowNs.getAsLong();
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
        long eventNumber = nextNumber++;
        ring(kind, lane).add(eventNumber, atNs, kind, lane, other, a, b, c, text);
        changes.onEvent(kind, lane, a);
        if (EventFormatter.isLogged(kind)) {
            if (lines.size() == MAX_LINES) {
                lines.remove();
            }
            lines.add(new RecordedEvent(eventNumber, atNs, kind, lane, other, a, b, c, text));
        }
    }

    private EventRing ring(EventKind kind, @Nullable TimelineLane lane) {
        return switch (kind.group()) {
            case MESSAGE, DROP -> messages;
            case CLIENT -> lane != null && lane.type() == TimelineLane.Type.NODE ? mainEvents : operations;
            default -> mainEvents;
        };
    }

    private void retainState(RecordedEvent event) {
        if (!event.kind().isStateChange()) {
            return;
        }
        boolean isFault = event.kind().group() == EventKind.Group.FAULT;
        boolean isSuspicion = event.kind().group() == EventKind.Group.SUSPICION;
        StateKey key = new StateKey(
                event.kind().group(), event.lane(), isSuspicion ? event.other() : null, isFault ? event.a() : 0);
        retainedStates.remove(key);
        if (event.kind() != EventKind.FAULT_ENDED && event.kind() != EventKind.RECOVERED) {
            retainedStates.put(key, event);
        }
    }

    /** Discards all events and restarts the time at zero. Lanes and active faults are kept. */
    public synchronized void clear() {
        mainEvents.clear();
        messages.clear();
        operations.clear();
        lines.clear();
        retainedStates.clear();
        packets.clear();
        changes.clearRoles();
        faultHistory.clear();
        baseCursor += nextNumber + 1;
        clearCount++;
        nextNumber = 0;
        startNs = nowNs.getAsLong();
        List<FaultCounter> active = new ArrayList<>(faults.values());
        active.removeIf(fault -> fault.endNs >= 0);
        faults.clear();
        for (FaultCounter fault : active) {
            fault.startNs = 0;
            faults.put(fault.number, fault);
            record(EventKind.FAULT_BEGUN, null, null, fault.number, 0, 0, fault.description);
        }
    }

    /** Returns the names of the nodes that were promoted or demoted. */
    public synchronized Set<String> nodesWithChangedRole() {
        return changes.changedRoles();
    }

    public FaultHistory faultHistory() {
        return faultHistory;
    }

    // ---- network

    /** Sets the registry ID of the network fault that is about to start, or 0. Called at a safepoint. */
    public synchronized void setNextFaultId(long id) {
        nextFaultId = id;
    }

    public synchronized void onFaultStarted(InjectedFault fault, Links links) {
        FaultCounter info = new FaultCounter(++faultNumber, fault.description(), links, nowNs.getAsLong() - startNs);
        info.id = nextFaultId;
        evictFaults();
        faults.put(info.number, info);
        activeFaults.put(fault, info);
        record(EventKind.FAULT_BEGUN, null, null, info.number, 0, 0, info.description);
    }

    /** Evicts healed faults until there is space for another, if possible. */
    private void evictFaults() {
        for (Iterator<FaultCounter> all = faults.values().iterator(); faults.size() >= MAX_FAULTS && all.hasNext(); ) {
            if (all.next().endNs >= 0) {
                all.remove();
            }
        }
    }

    /** Returns the number of events ever recorded that can break a client's connections or outdate its topology. */
    public synchronized long changeCount() {
        return changes.count();
    }

    /** Returns the number of network faults ever injected, including evicted and cleared ones. */
    public synchronized long faultCount() {
        return faultNumber;
    }

    public synchronized void onFaultEnded(InjectedFault fault) {
        FaultCounter info = activeFaults.remove(fault);
        if (info != null) {
            info.endNs = nowNs.getAsLong() - startNs;
            record(EventKind.FAULT_ENDED, null, null, info.number, info.total(), 0, info.description);
        }
    }

    /** Counts stopped traffic. Records an event if it is significant or the link's count is a power of two. */
    public synchronized void onStopped(InjectedFault fault, LinkId link, String description, boolean significant) {
        FaultCounter info = activeFaults.get(fault);
        if (info == null) {
            return;
        }
        long nth = info.increment(link);
        if (significant || Long.bitCount(nth) == 1) {
            TimelineLane from = laneOfEndpoint(link.from());
            record(EventKind.DROP, from, laneOfEndpoint(link.to()), info.number, nth, 0, description);
        }
    }

    synchronized void countPacket(LinkId link, int type) {
        if (type >= 0 && type < MAX_PACKET_TYPES) {
            TimelineLane lane = laneOfEndpoint(link.from());
            long[] counts = packets.get(lane);
            if (counts == null) {
                counts = new long[MAX_PACKET_TYPES];
                packets.put(lane, counts);
            }
            counts[type]++;
        }
    }

    synchronized void recordMessage(LinkId link, String description, long enteredNs, long epoch) {
        record(
                EventKind.MESSAGE,
                laneOfEndpoint(link.from()),
                laneOfEndpoint(link.to()),
                Math.max(0, enteredNs - startNs),
                epoch,
                0,
                description);
    }

    // ---- reading

    /** Returns the cursor of the latest event. It never decreases. */
    public synchronized long cursor() {
        return baseCursor + nextNumber;
    }

    public synchronized long clearCount() {
        return clearCount;
    }

    /** Returns up to {@code limit} events after a cursor. */
    public synchronized EventBatch eventsAfter(long cursor, int limit) {
        return EventBatch.read(
                List.of(mainEvents, messages, operations), baseCursor, cursor(), cursor, limit, number -> {
                    FaultCounter fault = faults.get(number);
                    return fault == null ? 0 : fault.id;
                });
    }

    /** Returns the last {@value #MAX_LINES} node events as log lines with UTC times, oldest first. */
    public synchronized List<String> lines() {
        List<String> all = new ArrayList<>(lines.size());
        for (RecordedEvent event : lines) {
            all.add(EventFormatter.line(event, name, (epochNs.getAsLong() + startNs + event.atNs()) / 1_000_000));
        }
        return all;
    }

    /** Records a completed client request. */
    public synchronized void recordRequest(TimelineLane node, String endpoint, long tookNs, String text) {
        record(EventKind.REQUEST, laneOfEndpoint(endpoint), node, tookNs, 0, 0, text);
    }

    /** Returns an immutable snapshot. */
    public synchronized Recording recording() {
        List<RecordedEvent> events = new ArrayList<>();
        retainedStates.values().forEach(events::add);
        mainEvents.forEach(events::add);
        messages.forEach(events::add);
        operations.forEach(events::add);
        events.removeIf(this::isNoOp);
        events.sort(Comparator.comparingLong(RecordedEvent::number));
        Set<TimelineLane> includedLanes = new LinkedHashSet<>();
        lanes.values().stream()
                .filter(lane -> lane.type() == TimelineLane.Type.NODE)
                .forEach(includedLanes::add);
        Set<TimelineLane> seen = new LinkedHashSet<>();
        for (RecordedEvent event : events) {
            if (event.lane() != null) {
                seen.add(event.lane());
            }
            if (event.other() != null) {
                seen.add(event.other());
            }
        }
        seen.stream().filter(lane -> lane.type() == TimelineLane.Type.CLIENT).forEach(includedLanes::add);
        includedLanes.addAll(seen);
        return new Recording(
                name,
                seed,
                (epochNs.getAsLong() + startNs) / 1_000_000,
                nowNs.getAsLong() - startNs,
                mainEvents.evicted() + messages.evicted() + operations.evicted(),
                List.copyOf(includedLanes),
                List.copyOf(events),
                spans(),
                faultHistory.nodeFaults(faults.values()),
                packetsByType(),
                null);
    }

    /** Returns true for an event of another fault's side effect that ended immediately and stopped nothing. */
    private boolean isNoOp(RecordedEvent event) {
        if (event.kind().group() != EventKind.Group.FAULT) {
            return false;
        }
        FaultCounter fault = faults.get(event.a());
        return fault != null && isNoOp(fault);
    }

    private static boolean isNoOp(FaultCounter fault) {
        return fault.id == 0 && fault.endNs == fault.startNs && fault.total() == 0;
    }

    private List<FaultSpan> spans() {
        List<FaultSpan> all = new ArrayList<>();
        for (FaultCounter fault : faults.values()) {
            if (!isNoOp(fault)) {
                Map<LinkId, Long> links = new LinkedHashMap<>();
                fault.countsByLink().forEach((link, count) -> {
                    if (links.size() < FaultSpan.MAX_LINKS) {
                        links.put(link, count[0]);
                    }
                });
                all.add(new FaultSpan(
                        fault.number,
                        fault.id,
                        fault.description,
                        fault.links,
                        fault.startNs,
                        fault.endNs,
                        fault.total(),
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
                    named.put(NetworkRecorder.label(type), counts[type]);
                }
            }
            all.put(lane, named);
        });
        return all;
    }
}
