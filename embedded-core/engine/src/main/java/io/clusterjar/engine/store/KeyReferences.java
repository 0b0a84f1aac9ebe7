package io.clusterjar.engine.store;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Supports the module values that {@linkplain ModuleType#refersToKeys refer to other keys} of one database. */
public final class KeyReferences {
    private final Database db;
    /** The value that is between its old and its new key. */
    private @Nullable Value renamed;

    KeyReferences(Database db) {
        this.db = db;
    }

    /** Modifies the value of a key in place, unless the key is missing or has a value of another class. */
    public <V extends ModuleValue> void modify(byte[] key, Class<V> type, Consumer<V> change) {
        KeyEntry entry = db.find(key);
        if (entry != null && entry.type() == ValueType.MODULE && type.isInstance(entry.value())) {
            entry.beforeModify();
            change.accept(type.cast(entry.value()));
            db.updateSize(entry);
        }
    }

    /** Prevents the removal of a value's old key from counting as a deletion. */
    public void beforeRename(Value value) {
        renamed = value;
    }

    public void afterRename(Value value, byte[] from, byte[] to) {
        if (value instanceof ModuleValue module && module.moduleType().refersToKeys()) {
            modify(to, ModuleValue.class, moved -> moved.onRenamed(this, from, to));
        }
    }

    /** Passes its key to a value that is about to be stored. */
    static void beforeStore(Value value, byte[] buffer, int offset, int length) {
        if (value instanceof ModuleValue module && module.moduleType().refersToKeys()) {
            module.onAdded(Arrays.copyOfRange(buffer, offset, offset + length));
        }
    }

    static void beforeStore(Value value, KeyEntry entry) {
        if (value instanceof ModuleValue module && module.moduleType().refersToKeys()) {
            module.onAdded(entry.key().clone());
        }
    }

    /** Returns the callback to run after an entry has lost its value, or null if there is none. */
    @Nullable
    Runnable removalCallback(KeyEntry entry) {
        Value moving = renamed;
        renamed = null;
        if (entry.type() == ValueType.MODULE
                && entry.value() instanceof ModuleValue value
                && value != moving
                && value.moduleType().refersToKeys()) {
            byte[] key = entry.key();
            return () -> value.onRemoved(this, key);
        }
        return null;
    }
}
