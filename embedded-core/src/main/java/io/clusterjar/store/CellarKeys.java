package io.clusterjar.store;

import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.collections.Long2LongHashMap;

/**
 * A key table that moves its least recently used values to a {@link Cellar} in {@link #stow}. Keys and TTLs stay on the
 * heap.
 *
 * <p>A short string is read from the off-heap store on each access. Any other value returns to the heap when it is
 * accessed, and stays an object until it is offloaded again. While it is unmodified, its off-heap copy remains valid
 * and is not rewritten.
 */
final class CellarKeys extends Keys {
    /** Offloading a shorter value would save too little, because of the handle. */
    private static final int LEAST_BYTES = 64;
    /** Sample size for the LRU approximation. The older half of a sample is offloaded. */
    private static final int CANDIDATES = 16;

    private static final long[] NONE_READ = {};

    private final Cellar cellar;
    /** Object ID to handle, for objects that have an identical off-heap copy. */
    private final Long2LongHashMap copies = new Long2LongHashMap(Cellar.NONE);

    /** Read from a checkpoint: position, type and handle of each value that was an object. */
    private long[] readObjects = NONE_READ;

    private final int[] candidates = new int[CANDIDATES];
    private long packedBytes;
    private int awayCount;
    private int hand;

    CellarKeys(long hashSeed, boolean bySlot, List<Keys> unsettled, Cellar cellar) {
        super(hashSeed, bySlot, unsettled);
        this.cellar = cellar;
    }

    @Override
    long stowableBytes() {
        return packedBytes + objects.memoryBytes();
    }

    @Override
    int awayCount() {
        return awayCount;
    }


    @Override
    Value bring(KeyEntry entry) {
        int position = entry.position;
        long ticket = ticket(position);
        Value value = cellar.get(ticket);
        if (value instanceof StringValue text) {
            if (text.lengthBytes() <= MAX_TEXT_BYTES) {
                return text.broughtFor(entry);
            }
            text.own();
        }
        if (!entry.isPassing()) {
            expose(position); // the caller may modify the value
            copies.put(comeBack(position, value), ticket);
            awayCount--;
        }
        return value;
    }

    @Override
    void changed(int number) {
        long ticket = copies.remove(number);
        if (ticket != Cellar.NONE) {
            cellar.remove(ticket);
            loosen(number);
        }
    }

    private void forget(long ticket) {
        if (ticket != Cellar.NONE) {
            cellar.remove(ticket);
            awayCount--;
        }
    }

    private long ticketIfAway(int position) {
        return isAway(position) ? ticket(position) : Cellar.NONE;
    }

    /** Returns the length of an inline value, or 0 if it is not worth offloading. */
    private int stowable(int position) {
        int bytes = packedBytes(position);
        return bytes < LEAST_BYTES ? 0 : bytes;
    }


    @Override
    int add(byte[] buffer, int offset, int length, Value given) {
        int position = super.add(buffer, offset, length, given);
        packedBytes += stowable(position);
        return position;
    }

    @Override
    void store(KeyEntry entry, Value value) {
        int before = stowable(entry.position);
        long ticket = ticketIfAway(entry.position);
        super.store(entry, value);
        packedBytes += stowable(entry.position) - before;
        forget(ticket);
    }

    @Override
    void store(KeyEntry entry, long integer) {
        int before = stowable(entry.position);
        long ticket = ticketIfAway(entry.position);
        super.store(entry, integer);
        packedBytes -= before;
        forget(ticket);
    }

    @Override
    void settled(int position) {
        packedBytes += stowable(position);
    }

    @Override
    void remove(KeyEntry entry) {
        int before = stowable(entry.position);
        long ticket = ticketIfAway(entry.position);
        super.remove(entry);
        packedBytes -= before;
        forget(ticket);
    }

    @Override
    void forgotten() {
        long mine = (long) awayCount + copies.size();
        if (mine > 0 && mine == cellar.size()) {
            cellar.clear();
        } else if (mine > 0) {
            copies.forEachLong((number, ticket) -> cellar.remove(ticket));
            forEachTicket(cellar::remove);
        }
        copies.clear();
    }


    /** Writes an off-heap copy of every object that has none. Returns false if the store is full. */
    @Override
    boolean copyObjects() {
        for (int number = 0; number < objects.count(); number++) {
            Value value = objects.find(number);
            if (value != null && copies.get(number) == Cellar.NONE) {
                long ticket = cellar.put(value);
                if (ticket == Cellar.NONE) {
                    return false;
                }
                copies.put(number, ticket);
            }
        }
        return true;
    }

    @Override
    void write(ImageOut out) {
        super.write(out);
        out.number(packedBytes);
        out.number(awayCount);
        out.block(
                copies.size() * 3,
                to -> copies.forEachLong((number, ticket) -> {
                    to.accept(objects.owner((int) number));
                    to.accept(objects.get((int) number).type().ordinal());
                    to.accept(ticket);
                }));
    }

    @Override
    void read(ImageIn in) {
        super.read(in);
        packedBytes = in.number();
        awayCount = in.count();
        in.longBlock(numbers -> readObjects = numbers);
    }

    @Override
    void isRead() {
        for (int i = 0; i < readObjects.length; i += 3) {
            replaceObject((int) readObjects[i], ValueType.values()[(int) readObjects[i + 1]], readObjects[i + 2]);
        }
        awayCount += readObjects.length / 3;
        readObjects = NONE_READ;
    }

    @Override
    void forEachTicket(LongConsumer visitor) {
        forEachWhile(position -> {
            if (isAway(position)) {
                visitor.accept(ticket(position));
            }
            return true;
        });
    }


    @Override
    boolean stow(long limitBytes) {
        int count = 0;
        for (int left = bucketCount(); left > 0 && stowableBytes() > limitBytes; left--) {
            if (hand >= bucketCount()) {
                hand = 0;
            }
            int entries = look(hand++);
            for (int i = 0; i < entries; i++) {
                int position = seen(i);
                if (isObject(position) || stowable(position) > 0) {
                    count = consider(count, position);
                }
            }
            if (count == CANDIDATES || left == 1) {
                int going = left == 1 ? count : count / 2;
                for (int i = 0; i < going && stowableBytes() > limitBytes; i++) {
                    if (!stowOne(candidates[i])) {
                        return false;
                    }
                }
                count = 0;
            }
        }
        return true;
    }

    /** Inserts a candidate in order of last access, oldest first, and returns the new count. */
    private int consider(int count, int position) {
        if (count == CANDIDATES) {
            return count;
        }
        int access = access(position);
        int place = count;
        while (place > 0 && Integer.compareUnsigned(access(candidates[place - 1]), access) > 0) {
            candidates[place] = candidates[place - 1];
            place--;
        }
        candidates[place] = position;
        return count + 1;
    }

    private boolean stowOne(int position) {
        int bytes = stowable(position);
        ValueType type = type(position);
        long ticket;
        if (isObject(position)) {
            int number = number(position);
            Value value = objects.get(number);
            ticket = copies.remove(number);
            assert ticket == Cellar.NONE || cellar.holds(ticket, value)
                    : "value was modified without invalidating its off-heap copy";
            if (ticket == Cellar.NONE) {
                ticket = cellar.put(value);
            }
        } else if (type == ValueType.STRING) {
            ticket = cellar.put(page(position), packedOffset(position), bytes);
        } else {
            ticket = cellar.put(packedValue(position));
        }
        if (ticket == Cellar.NONE) {
            return false;
        }
        sendAway(position, type, ticket);
        packedBytes -= bytes;
        awayCount++;
        return true;
    }
}
