package io.clusterjar.engine.store;

import java.util.List;

/**
 * A value of a {@link ModuleType}: the value of a key, or {@linkplain Keyspace#auxiliary auxiliary data}. The engine
 * derives persistence, replication, copies and digests from {@link #save} and {@link ModuleType#load}. Override the
 * other methods only where that is too slow or gives the wrong result.
 *
 * <p>Off-heap storage may replace the object with a loaded one between any two commands. A value must therefore refer
 * to other keys by name, and no reference to it may outlive a command.
 */
public abstract non-sealed class ModuleValue extends Value {
    protected ModuleValue() {}

    public abstract ModuleType moduleType();

    /** Returns the type that loads what {@link #save} writes now. It differs for state that Redis encodes otherwise. */
    public ModuleType savedType() {
        return moduleType();
    }

    /** Writes the fields of the value in the encoding version of its {@link #savedType}. */
    public abstract void save(ModuleOutput out);

    /** Writes the fields for {@code DEBUG DIGEST}. Equal values must write equal fields, whatever their history. */
    public void digest(ModuleOutput out) {
        save(out);
    }

    /**
     * Writes the commands that recreate the value in an AOF without an RDB preamble. Auxiliary data has an empty key,
     * and must override this method.
     */
    public void rewriteAof(byte[] key, CommandSink out) {
        out.restore(key, this);
    }

    /**
     * Returns the commands that create this auxiliary data on a real server that has loaded the keys. Auxiliary data
     * must override this method. The texts have one character per byte.
     */
    public List<List<String>> portableCommands() {
        throw new IllegalStateException("type=" + typeName() + " must override portableCommands");
    }

    /** Like {@link #portableCommands}, for the commands that delete this auxiliary data and no key. */
    public List<List<String>> removalCommands() {
        throw new IllegalStateException("type=" + typeName() + " must override removalCommands");
    }

    /** Returns the links that {@link #withoutReferences} drops from the value of a key. */
    public List<KeyLink> links(byte[] key) {
        return List.of();
    }

    /** Returns an independent copy. The engine also copies values that {@code COPY} refuses. */
    @Override
    public ModuleValue copy() {
        ModuleFields fields = new ModuleFields();
        save(fields);
        return savedType()
                .load(fields.input(), ModuleType.encodingVersionOf(savedType().id()));
    }

    /**
     * Combines auxiliary data with more of the same type, from another file or master, and returns the result. Neither
     * object is used afterwards. By default, the later data replaces this.
     */
    public ModuleValue merge(ModuleValue later) {
        return later;
    }

    /** Called before the value is stored under a key, if its type {@link ModuleType#refersToKeys}. */
    public void onAdded(byte[] key) {}

    /**
     * Called after {@code RENAME} has given this value another key, if its type {@link ModuleType#refersToKeys}. The
     * method may modify this value and, with {@link KeyReferences#modify}, those of other keys.
     */
    public void onRenamed(KeyReferences keys, byte[] from, byte[] to) {}

    /**
     * Called after the key of this value was deleted, overwritten, expired, evicted or moved elsewhere, if its type
     * {@link ModuleType#refersToKeys}. It is not called for a flush. The method may modify the values of other keys
     * with {@link KeyReferences#modify}. Replicas call it too, so the changes are not propagated.
     */
    public void onRemoved(KeyReferences keys, byte[] key) {}

    /** Returns the size for {@code MEMORY USAGE}, {@code used_memory} and eviction, in constant time. */
    public long memoryUsage() {
        return memoryBytes();
    }

    /** Returns the number of allocations that Redis would free, which determines whether it frees the value lazily. */
    public long freeEffort() {
        return 1;
    }

    @Override
    public final ValueType type() {
        return ValueType.MODULE;
    }

    @Override
    public final String typeName() {
        return moduleType().name();
    }

    @Override
    public final String encoding() {
        return "raw";
    }

    @Override
    final long redisBytes() {
        return memoryUsage();
    }

    /** Returns true if this auxiliary data has a definition, such as an index, with this name. */
    public boolean defines(String name) {
        return false;
    }
}
