package io.clusterjar.store;

import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.collections.Long2LongHashMap;

/**
 * The keys of a database whose values need not all be on the heap: {@link #stow} takes those to a {@link Cellar} that
 * were not used for long. Keys, and when they expire, stay.
 *
 * <p>A short string is read where it is. Any other value comes back when somebody asks for it, and is an object until it
 * is stowed again; as long as it does not change, the copy in the cellar is good and need not be written again.
 */
final class CellarKeys extends Keys {
    /** A shorter value would take as much room for its ticket. */
    private static final int LEAST_BYTES = 64;
    /** Of so many values that are found together, the half that was not used for longest goes. */
    private static final int CANDIDATES = 16;

    private static final long[] NONE_READ = {};

    private final Cellar cellar;
    /** Tickets by the numbers of objects that are in the cellar just as they are here. */
    private final Long2LongHashMap copies = new Long2LongHashMap(Cellar.NONE);

    /** Of an image: where values were that were objects, of what type, and their tickets. */
    private long[] readObjects = NONE_READ;

    private final int[] candidates = new int[CANDIDATES];
    private long packedBytes;
    private int awayCount;
    private int hand;

    CellarKeys(long hashSeed, boolean bySlot, List<Keys> unsettled, Cellar cellar) {
        super(hashSeed, bySlot, unsettled);
        this.cellar = cellar;
    }

    /** What values take on the heap that could be in the cellar. */
    @Override
    long stowableBytes() {
        return packedBytes + objects.memoryBytes();
    }

    @Override
    int awayCount() {
        return awayCount;
    }

    // ---- values that are away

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
            expose(position); // whoever has it may change it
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

    /** The bytes in an entry that are worth while to be taken away. */
    private int stowable(int position) {
        int bytes = packedBytes(position);
        return bytes < LEAST_BYTES ? 0 : bytes;
    }

    // ---- what the others do, and what it means here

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

    // ---- as an image

    /** Has a copy of every value in the cellar that is an object; false when there is no room for them. */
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

    /** The tickets of all values that are in the cellar only. */
    @Override
    void forEachTicket(LongConsumer visitor) {
        forEachWhile(position -> {
            if (isAway(position)) {
                visitor.accept(ticket(position));
            }
            return true;
        });
    }

    // ---- to the cellar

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

    /** Keeps the candidates in the order of their use, what was used last at the end; how many there are. */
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
