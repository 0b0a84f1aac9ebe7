package io.clusterjar.lua.value;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A Lua table ({@code ltable.c}): an array part for the keys 1 to n, more than half of which are used, and a hash part
 * for the rest. Sizes, positions and rehash timing match Lua 5.1, because scripts observe them in the order of
 * {@code next} and in the result of {@code #} on a table with holes.
 *
 * <p>The hash part is a chained scatter table with Brent's variation: if a key is not in its main position, the
 * colliding key is in its own. A removed key keeps its node until a rehash, so that {@code next} can continue from it.
 * A <i>slot</i> is an index into the array part followed by the hash part.
 *
 * <p>All access is raw. Metatables are ignored, and callers must check {@link #isReadOnly()}.
 */
public final class LuaTable extends LuaObject {
    private static final int MAX_BITS = 26;
    private static final int MAX_ARRAY = 1 << MAX_BITS;
    private static final int GOLDEN = 0x9E3779B9;
    /** Estimated memory per slot, including a share of its content. */
    private static final long SLOT_BYTES = 16;

    private static final @Nullable Object[] NO_VALUES = {};
    /** The shared empty hash part. Never written. */
    private static final @Nullable Object[] NO_NODES = {null};

    private static final int[] NO_CHAIN = {-1};

    private @Nullable Object[] array = NO_VALUES;
    private @Nullable Object[] keys = NO_NODES;
    private @Nullable Object[] values = NO_NODES;
    /** The next node in each collision chain, or -1. */
    private int[] chain = NO_CHAIN;
    /** No node at or above this index is free. */
    private int lastFree;

    private @Nullable LuaTable metatable;
    private boolean readOnly;
    private int objectCount;

    public LuaTable() {}

    public LuaTable(int arraySize, int hashSize) {
        if (arraySize > 0) {
            array = new Object[arraySize];
        }
        makeNodes(hashSize);
    }

    int nextObjectHash() {
        return ++objectCount * GOLDEN | 1;
    }

    public @Nullable LuaTable metatable() {
        return metatable;
    }

    public void metatable(@Nullable LuaTable table) {
        metatable = table;
    }

    /** Returns true if scripts must not modify the table. */
    public boolean isReadOnly() {
        return readOnly;
    }

    public void readOnly(boolean on) {
        readOnly = on;
    }

    /** Returns the number of slots, for iterating with {@link #keyAt} and {@link #valueAt}. */
    public int slots() {
        return array.length + keys.length;
    }

    /**
     * Returns the memory to account for after an insertion, given the previous slot count. It is 0 if the size is
     * unchanged.
     */
    public long grownBytes(int slotsBefore) {
        return slots() == slotsBefore ? 0 : SLOT_BYTES * slots();
    }

    /** Returns the size of the array part, in which slot {@code i} has the key {@code i + 1}. */
    public int arraySlots() {
        return array.length;
    }

    /** Returns the key in a slot, or null if the slot is empty. */
    public @Nullable Object keyAt(int slot) {
        if (slot < array.length) {
            return array[slot] == null ? null : (Object) (slot + 1.0);
        }
        int node = slot - array.length;
        return values[node] == null ? null : keys[node];
    }

    /** Returns the value in a slot, or null if the slot is empty. */
    public @Nullable Object valueAt(int slot) {
        return slot < array.length ? array[slot] : values[slot - array.length];
    }

    // ---- lookup

    public @Nullable Object get(@Nullable Object key) {
        if (key instanceof LuaString string) {
            return get(string);
        } else if (key instanceof Double number) {
            return get(number.doubleValue());
        } else if (key == null) {
            return null;
        }
        int node = find(key);
        return node < 0 ? null : values[node];
    }

    public @Nullable Object get(LuaString key) {
        @Nullable Object[] in = keys;
        int node = key.hashCode() & in.length - 1;
        do {
            Object other = in[node];
            if (other == key || other instanceof LuaString string && string.equals(key)) {
                return values[node];
            }
            node = chain[node];
        } while (node >= 0);
        return null;
    }

    /**
     * Looks up a string constant of a script. Strings are not interned, so the table adopts the constant in place of an
     * equal key. The next lookup then compares only references.
     */
    public @Nullable Object getField(LuaString constant) {
        int node = constant.hashCode() & keys.length - 1;
        do {
            if (keys[node] == constant) {
                return values[node];
            }
            node = chain[node];
        } while (node >= 0);
        return adoptKey(constant);
    }

    private @Nullable Object adoptKey(LuaString constant) {
        int node = find(constant);
        if (node < 0) {
            return null;
        }
        keys[node] = constant;
        return values[node];
    }

    public @Nullable Object get(String key) {
        return get(LuaString.of(key));
    }

    public @Nullable Object get(double key) {
        int index = (int) key;
        if (index == key) {
            return get(index);
        }
        int node = find(key);
        return node < 0 ? null : values[node];
    }

    public @Nullable Object get(int key) {
        if (key - 1 >= 0 && key - 1 < array.length) {
            return array[key - 1];
        } else if (keys == NO_NODES) {
            return null;
        }
        int node = find((double) key);
        return node < 0 ? null : values[node];
    }

    private int find(double key) {
        int node = mainPosition(key);
        do {
            if (keys[node] instanceof Double other && other == key) {
                return node;
            }
            node = chain[node];
        } while (node >= 0);
        return -1;
    }

    private int find(Object key) {
        if (key instanceof Double number) {
            return find(number.doubleValue());
        }
        int node = mainPosition(key);
        do {
            Object other = keys[node];
            if (other == key || other != null && other.equals(key)) {
                return node;
            }
            node = chain[node];
        } while (node >= 0);
        return -1;
    }

    // ---- hashing

    private int mainPosition(double key) {
        if (key == 0) {
            return 0; // -0 equals 0
        }
        long bits = Double.doubleToRawLongBits(key);
        return modulo((int) bits + (int) (bits >>> 32));
    }

    private int modulo(int hash) {
        return Integer.remainderUnsigned(hash, keys.length - 1 | 1);
    }

    @SuppressWarnings("IfChainToSwitch") // A switch is slower, and this runs for each access.
    private int mainPosition(Object key) {
        if (key instanceof LuaString string) {
            return string.hashCode() & keys.length - 1;
        } else if (key instanceof Double number) {
            return mainPosition(number.doubleValue());
        } else if (key instanceof Boolean bool) {
            return (bool ? 1 : 0) & keys.length - 1;
        } else if (key instanceof LuaObject object) {
            return modulo(object.hash(this));
        } else if (key instanceof LuaPointer pointer) {
            return modulo((int) pointer.address());
        }
        return 0; // a Java function
    }

    private static int arrayIndex(@Nullable Object key) {
        if (key instanceof Double number) {
            int index = (int) number.doubleValue();
            if (index == number) {
                return index;
            }
        }
        return 0;
    }

    // ---- updates

    /**
     * Sets a value. Null removes the entry.
     *
     * @throws LuaError if the key is nil or NaN
     */
    public void set(@Nullable Object key, @Nullable Object value) {
        put(slot(key), value);
    }

    public void set(int key, @Nullable Object value) {
        if (key - 1 >= 0 && key - 1 < array.length) {
            array[key - 1] = value;
        } else {
            put(slot((Object) (double) key), value);
        }
    }

    public void set(String key, @Nullable Object value) {
        set(LuaString.of(key), value);
    }

    /**
     * Sets a value if the key is in the array part, the table is writable and no {@code __newindex} can apply.
     * Otherwise returns false.
     */
    public boolean replace(double key, @Nullable Object value) {
        int index = (int) key - 1;
        if (index + 1 != key
                || index < 0
                || index >= array.length
                || readOnly
                || metatable != null && array[index] == null) {
            return false;
        }
        array[index] = value;
        return true;
    }

    /** Sets the value in a slot that {@link #slot} returned. */
    public void put(int slot, @Nullable Object value) {
        if (slot < array.length) {
            array[slot] = value;
        } else {
            values[slot - array.length] = value;
        }
    }

    /**
     * Returns the slot of a key, inserting the key if it is absent. As in Lua 5.1, assigning nil also inserts. The slot
     * is valid until the next change.
     *
     * @throws LuaError if the key is nil or NaN
     */
    public int slot(@Nullable Object key) {
        int index = arrayIndex(key);
        if (index - 1 >= 0 && index - 1 < array.length) {
            return index - 1;
        } else if (key == null) {
            throw new LuaError("table index is nil");
        }
        int node = find(key);
        if (node < 0) {
            if (key instanceof Double number && number.isNaN()) {
                throw new LuaError("table index is NaN");
            }
            node = add(key);
            if (node < 0) {
                rehash(key);
                return slot(key);
            }
        }
        return array.length + node;
    }

    /** Inserts a new key and returns its node, or -1 if the hash part is full ({@code newkey}). */
    private int add(Object key) {
        int main = mainPosition(key);
        if (values[main] == null && keys != NO_NODES) {
            keys[main] = key;
            return main;
        }
        int free = freeNode();
        if (free < 0) {
            return -1;
        }
        int other = mainPosition(keyOf(main));
        if (other == main) { // the colliding key is in its main position: use the free node
            keys[free] = key;
            chain[free] = chain[main];
            chain[main] = free;
            return free;
        }
        while (chain[other] != main) { // otherwise move the colliding key to the free node
            other = chain[other];
        }
        chain[other] = free;
        keys[free] = keys[main];
        values[free] = values[main];
        chain[free] = chain[main];
        chain[main] = -1;
        values[main] = null;
        keys[main] = key;
        return main;
    }

    private Object keyOf(int node) {
        Object key = keys[node];
        assert key != null;
        return key;
    }

    private int freeNode() {
        while (lastFree > 0) {
            if (keys[--lastFree] == null) {
                return lastFree;
            }
        }
        return -1;
    }

    // ---- resizing

    private void makeNodes(int count) {
        if (count == 0) {
            keys = NO_NODES;
            values = NO_NODES;
            chain = NO_CHAIN;
            lastFree = 0;
            return;
        }
        int bits = ceilLog2(count);
        if (bits > MAX_BITS) {
            throw new LuaError("table overflow");
        }
        int size = 1 << bits;
        keys = new Object[size];
        values = new Object[size];
        chain = new int[size];
        Arrays.fill(chain, -1);
        lastFree = size;
    }

    private static int ceilLog2(int value) {
        return 32 - Integer.numberOfLeadingZeros(value - 1);
    }

    private static int count(@Nullable Object key, int[] slices) {
        int index = arrayIndex(key);
        if (index <= 0 || index > MAX_ARRAY) {
            return 0;
        }
        slices[ceilLog2(index)]++;
        return 1;
    }

    /** Resizes for one more key, choosing the largest array part that is more than half used. */
    private void rehash(Object newKey) {
        if (isAppendToFullArray(newKey)) { // the usual case, in which counting would choose the next power of two
            array = Arrays.copyOf(array, 1 << ceilLog2(array.length + 1));
            return;
        }
        int[] slices = new int[MAX_BITS + 1]; // counts of keys in (2^(i-1), 2^i]
        int candidates = 0;
        for (int i = 0; i < array.length; i++) {
            if (array[i] != null) {
                slices[ceilLog2(i + 1)]++;
                candidates++;
            }
        }
        int total = candidates;
        for (int node = 0; node < keys.length; node++) {
            if (values[node] != null) {
                candidates += count(keys[node], slices);
                total++;
            }
        }
        candidates += count(newKey, slices);
        total++;
        int arraySize = 0;
        int inArray = 0;
        int cumulative = 0;
        for (int i = 0, size = 1; size / 2 < candidates; i++, size *= 2) {
            if (slices[i] > 0) {
                cumulative += slices[i];
                if (cumulative > size / 2) {
                    arraySize = size;
                    inArray = cumulative;
                }
            }
            if (cumulative == candidates) {
                break;
            }
        }
        resize(arraySize, total - inArray);
    }

    private boolean isAppendToFullArray(Object key) {
        if (keys != NO_NODES || arrayIndex(key) != array.length + 1 || array.length >= MAX_ARRAY) {
            return false;
        }
        for (Object value : array) {
            if (value == null) {
                return false;
            }
        }
        return true;
    }

    /** Resizes both parts. The table is unchanged if an allocation fails. */
    private void resize(int arraySize, int hashSize) {
        @Nullable Object[] oldArray = array;
        @Nullable Object[] oldKeys = keys;
        @Nullable Object[] oldValues = values;
        int[] oldChain = chain;
        int oldLastFree = lastFree;
        boolean done = false;
        try {
            move(arraySize, hashSize);
            done = true;
        } finally {
            if (!done) {
                array = oldArray;
                keys = oldKeys;
                values = oldValues;
                chain = oldChain;
                lastFree = oldLastFree;
            }
        }
    }

    /** Moves all entries to new arrays, without modifying the old ones. */
    private void move(int arraySize, int hashSize) {
        @Nullable Object[] oldArray = array;
        @Nullable Object[] oldKeys = keys;
        @Nullable Object[] oldValues = values;
        makeNodes(hashSize);
        if (arraySize != oldArray.length) {
            array = arraySize == 0 ? NO_VALUES : Arrays.copyOf(oldArray, arraySize);
        }
        for (int i = arraySize; i < oldArray.length; i++) {
            if (oldArray[i] != null) {
                set(i + 1, oldArray[i]);
            }
        }
        for (int node = oldKeys.length - 1; node >= 0; node--) {
            if (oldValues[node] != null) {
                set(oldKeys[node], oldValues[node]);
            }
        }
    }

    /** Grows the array part to at least this size. */
    public void reserve(int arraySize) {
        if (arraySize > array.length) {
            resize(arraySize, keys == NO_NODES ? 0 : keys.length);
        }
    }

    // ---- length and iteration

    /** Returns a border, like {@code #}: an n such that key n is present or n is 0, and key n + 1 is absent. */
    public int length() {
        int above = array.length;
        if (above > 0 && array[above - 1] == null) {
            int below = 0;
            while (above - below > 1) {
                int middle = below + above >>> 1;
                if (array[middle - 1] == null) {
                    above = middle;
                } else {
                    below = middle;
                }
            }
            return below;
        }
        return keys == NO_NODES ? above : unboundBorder(above);
    }

    private int unboundBorder(int from) {
        int below = from;
        int above = from + 1;
        while (get(above) != null) {
            below = above;
            if (above > Integer.MAX_VALUE / 2) { // pathological table: use a linear search
                int border = 1;
                while (get(border) != null) {
                    border++;
                }
                return border - 1;
            }
            above *= 2;
        }
        while (above - below > 1) {
            int middle = below + above >>> 1;
            if (get(middle) == null) {
                above = middle;
            } else {
                below = middle;
            }
        }
        return below;
    }

    /**
     * Returns the first occupied slot after that of {@code key}, or -1. A null key starts the iteration.
     *
     * @throws LuaError {@code invalid key to 'next'}
     */
    public int nextSlot(@Nullable Object key) {
        int slot = 0;
        if (key != null) {
            int index = arrayIndex(key);
            if (index > 0 && index <= array.length) {
                slot = index;
            } else {
                int node = find(key);
                if (node < 0) {
                    throw new LuaError("invalid key to 'next'");
                }
                slot = array.length + node + 1;
            }
        }
        return slotFrom(slot);
    }

    /**
     * Like {@link #nextSlot(Object)}, but skips the lookup if the key is still in slot {@code last}, which is only a
     * hint. For a numeric key, pass null and {@code number}.
     */
    public int nextSlot(int last, @Nullable Object key, double number) {
        boolean hintValid;
        if (last < array.length) {
            hintValid = key == null && number == last + 1 && last >= 0;
        } else {
            Object found = last - array.length < keys.length ? keys[last - array.length] : null;
            hintValid = key == null ? found instanceof Double other && other == number : found == key;
        }
        return hintValid ? slotFrom(last + 1) : nextSlot(key == null ? (Object) number : key);
    }

    /** Returns true if the slot is in the array part. */
    public boolean isArraySlot(int slot) {
        return slot < array.length;
    }

    private int slotFrom(int from) {
        int slot = from;
        for (; slot < array.length; slot++) {
            if (array[slot] != null) {
                return slot;
            }
        }
        for (int node = slot - array.length; node < values.length; node++) {
            if (values[node] != null) {
                return array.length + node;
            }
        }
        return -1;
    }

    /**
     * Returns the key after {@code key} in the order of {@code next}, or null. A null key starts the iteration.
     *
     * @throws LuaError {@code invalid key to 'next'}
     */
    public @Nullable Object next(@Nullable Object key) {
        int slot = nextSlot(key);
        return slot < 0 ? null : keyAt(slot);
    }
}
