package io.clusterjar.engine.site.events;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.config.QueueLimits;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.FollowUp;
import io.clusterjar.engine.persistence.aof.checked.AofQueueLength;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The events that an edge node queues together with writes. Each slot has one list, so an event is replicated and moved
 * with the keys of its write. A machine without peers has only the list of slot 0. Confined to the node's thread.
 *
 * <pre>
 * CLUSTERJAR.EVENT ENTRY COMMAND ARGUMENT...    runs the command, and appends the entry if that changes data
 * clusterjar:outbox:{TAG}                       the list; TAG is the lowest number that hashes to the slot
 * </pre>
 */
public final class EventKeys implements FollowUp.Source {
    public static final String COMMAND = "CLUSTERJAR.EVENT";
    public static final String PREFIX = "clusterjar:outbox:";
    /** The list of slot 0, which is the only one of a machine without peers. */
    static final String FIRST_KEY = PREFIX + "{3560}";
    /** The code of the error at a limit. */
    public static final String FULL = "OUTBOXFULL";

    /** The cause of that error if the disk has no room. */
    public static final String DISK_FULL =
            "The disk has no room for more events. Restore the link to the central server, or free space";

    static final int MAX_KEY_BYTES = 32;

    /** The most keys in one {@link EventBacklog}. */
    private static final int MAX_LISTED_KEYS = 500;
    /** Finds the lists that other tools have put on this node, as with {@code MIGRATE}. */
    private static final long SEARCH_PERIOD_MS = 60_000;
    /** The least time between the counts that a full outbox causes. */
    private static final long COUNT_PERIOD_MS = 100;

    private static final long STRANDED_PERIOD_MS = 10_000;
    private static final int EVENTS_PER_PUSH = 128;

    private final Engine engine;
    private final ServerConfig config;
    private final Supplier<Object> generation;
    private final LongPredicate fitsOnDisk;
    private final DeliveredCopies deliveredCopies;
    private final KeyFinder finder = new KeyFinder();
    /** The slots that may have a list. */
    private final SlotSet candidates = new SlotSet();

    /** The tag of each slot plus one, or 0 if it is not among the first {@link #hashedTags} numbers. */
    private int @Nullable [] tags;

    private int hashedTags;
    private @Nullable Object searchedGeneration;
    private long searchedAtMs;
    private long countedAtMs;
    private long events;
    private long bytes;
    /** The slot at which the next listing begins, so that busy slots cannot starve the others. */
    private int nextSlot;

    /** Installs itself. The result of {@code generation} changes whenever the node may have gained keys in bulk. */
    public EventKeys(Engine engine, Supplier<Object> generation, LongPredicate fitsOnDisk) {
        this.fitsOnDisk = fitsOnDisk;
        this.engine = engine;
        this.generation = generation;
        config = engine.env().config();
        deliveredCopies = new DeliveredCopies(engine);
        engine.dispatcher().setFollowUps(this);
        engine.dataset().attachGuard(new DeletionGuard(engine, this));
    }

    /** Counts the events in the AOF of a stopped machine without peers, or throws what a load would throw. */
    public static long countStored(Disk disk, ServerConfig config, Memory memory) {
        return countStored(FIRST_KEY, disk, config, memory);
    }

    /** Counts the events in one list or stream of a stopped node, or throws what a load would throw. */
    public static long countStored(String key, Disk disk, ServerConfig config, Memory memory) {
        return AofQueueLength.of(key, disk, config, memory);
    }

    @Override
    public @Nullable FollowUp unwrap(Connection client, Args args) {
        QueueLimits limits = config.edge().outboxLimits();
        if (limits == null || args.count() < 3 || !args.is(0, "clusterjar.event")) {
            return null;
        }
        Args request = Args.of(Arrays.copyOfRange(args.toArray(), 2, args.count()));
        int slot = slotOf(request);
        byte[] entry = args.copy(1);
        Args push = Args.of(Bytes.latin1("RPUSH"), keyOf(slot), entry);
        Command command = Objects.requireNonNull(engine.commands().findOriginal("rpush"));
        if (client.session().inTransaction() || client.session().database() != 0) {
            throw new CommandError("ERR An event needs database 0, and cannot be part of a transaction");
        } else if (!client.session().isAdministrative()
                && client.session().user().checkPermissions(command, push) != null) {
            throw new CommandError("NOPERM An event needs RPUSH on the keys " + PREFIX + "*");
        }
        if (!engine.role().isReplica()) {
            requireRoom(limits, slot, entry.length);
        }
        return new FollowUp(request, command, push, () -> {
            candidates.set(slot);
            events++;
            bytes += entry.length;
        });
    }

    private int slotOf(Args request) {
        Command command = engine.commands().find(request);
        int keys = command != null && command.hasKeys() && command.spec().acceptsArgCount(request.count())
                ? finder.findEffective(command.spec(), request)
                : 0;
        if (keys <= 0) {
            throw new CommandError("ERR An event needs a valid command with a key");
        }
        return config.edge().siteCopies() == 0 ? 0 : Slots.slotOf(request.copy(finder.argIndex(0)));
    }

    private void requireRoom(QueueLimits limits, int slot, int entryBytes) {
        KeyEntry existing = database().find(keyOf(slot));
        if (existing != null && !(existing.value() instanceof ListValue)) {
            throw new CommandError("ERR The key " + Bytes.text(keyOf(slot)) + " is reserved for events. Delete it");
        } else if (!engine.env().memory().canStore(4L * entryBytes)) {
            throw CommandError.outOfMemory();
        } else if (!fitsOnDisk.test(entryBytes)) {
            throw new CommandError(FULL + " " + DISK_FULL);
        }
        if (!generation.get().equals(searchedGeneration)
                || (isFull(limits, entryBytes) && engine.env().monotonicMs() - countedAtMs >= COUNT_PERIOD_MS)) {
            count();
        }
        if (isFull(limits, entryBytes)) {
            throw new CommandError(FULL + " The outbox is full with " + events + " events and " + bytes
                    + " bytes on one master. Its limit is " + limits.events() + " events and " + limits.bytes()
                    + " bytes. Restore the link to the central server, or raise outboxLimit(..)");
        }
    }

    private boolean isFull(QueueLimits limits, int entryBytes) {
        return events >= limits.events() || entryBytes > limits.bytes() - bytes;
    }

    /**
     * Keeps the events across {@code FLUSHALL} and {@code FLUSHDB}. Replicas and the AOF get the flush and the events
     * as one unit of ordinary commands, which every version applies alike.
     *
     * @throws CommandError if the heap has no room for a copy of the events
     */
    @Override
    public @Nullable Runnable retainKeys(EngineCall flush, List<Database> flushed) {
        if (flush.mustObey() || engine.role().isReplica() || !flushed.contains(database())) {
            return null;
        }
        searchedGeneration = null;
        count();
        if (events == 0) {
            return null;
        } else if (!engine.env().memory().canAllocate(bytes + bytes / 2)) {
            throw new CommandError("OOM The heap has no room to keep " + events + " undelivered events across a flush."
                    + " Wait for their delivery, or first delete other keys with UNLINK");
        }
        Map<Integer, ListValue> lists = new TreeMap<>();
        candidates.forEach(
                slot -> { // copies, because a running snapshot still reads the flushed values
                    KeyEntry entry = Objects.requireNonNull(database().find(keyOf(slot)));
                    lists.put(slot, ((ListValue) entry.value()).copy());
                });
        return () -> {
            lists.forEach((slot, list) -> {
                flush.put(database(), keyOf(slot), list, false);
                flush.signalModified(database(), keyOf(slot));
            });
            flush.propagateNothing();
            flush.propagateFirst(flush.args().toArray());
            lists.forEach(this::propagate);
        };
    }

    private void propagate(int slot, ListValue list) {
        for (long first = 0; first < list.size(); first += EVENTS_PER_PUSH) {
            List<byte[]> push = new ArrayList<>(List.of(Bytes.latin1("RPUSH"), keyOf(slot)));
            list.forRange(first, Math.min(EVENTS_PER_PUSH, list.size() - first), false, push::add);
            engine.dataset().propagation().add(0, Args.of(push.toArray(byte[][]::new)));
        }
    }

    /** Implements {@link SiteRequest#EVENTS}. A replica has no events to deliver. */
    public EventBacklog backlog() {
        if (engine.role().isReplica()) {
            return new EventBacklog(0, List.of());
        }
        count();
        String[] keys = new String[Math.min(MAX_LISTED_KEYS, candidates.count())];
        for (int i = 0; i < keys.length; i++) {
            int next = nextSlot < Slots.COUNT ? candidates.next(nextSlot) : -1;
            int slot = next >= 0 ? next : candidates.next(0);
            keys[i] = Bytes.text(keyOf(slot));
            nextSlot = slot + 1;
        }
        if (keys.length > 0 && keys.length == candidates.count()) {
            nextSlot = Slots.slotOf(Bytes.latin1(keys[0])) + 1;
        }
        return new EventBacklog(events, List.of(keys));
    }

    public DeliveredCopies deliveredCopies() {
        return deliveredCopies;
    }

    /** Returns the events of a master that has no outbox to deliver them. The result can be ten seconds old. */
    public long countStranded() {
        if (config.edge().outboxLimits() != null
                || engine.role().isReplica()
                || engine.role().isLoading()) {
            return 0;
        } else if (!generation.get().equals(searchedGeneration)
                || engine.env().monotonicMs() - countedAtMs >= STRANDED_PERIOD_MS) {
            count();
        }
        return events;
    }

    private void count() {
        Object current = generation.get();
        countedAtMs = engine.env().monotonicMs();
        if (config.edge().siteCopies() == 0) {
            candidates.set(0);
        } else if (!current.equals(searchedGeneration) || countedAtMs - searchedAtMs >= SEARCH_PERIOD_MS) {
            searchedAtMs = countedAtMs;
            for (int slot = 0; slot < Slots.COUNT; slot++) {
                if (database().countInSlot(slot) > 0) {
                    candidates.set(slot);
                }
            }
        }
        searchedGeneration = current;
        events = 0;
        bytes = 0;
        new SlotSet(candidates).forEach(slot -> {
            KeyEntry entry = database().find(keyOf(slot));
            if (entry != null && entry.value() instanceof ListValue list) {
                events += list.size();
                bytes += list.memoryBytes();
            } else {
                candidates.clear(slot);
            }
        });
    }

    private Database database() {
        return engine.dataset().database(0);
    }

    byte[] keyOf(int slot) {
        if (tags == null) {
            tags = new int[Slots.COUNT];
        }
        while (tags[slot] == 0) {
            int hashed = Slots.slotOf(Bytes.decimal(hashedTags++));
            tags[hashed] = tags[hashed] == 0 ? hashedTags : tags[hashed];
        }
        return Bytes.latin1(PREFIX + "{" + (tags[slot] - 1) + "}");
    }
}
