package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;

/**
 * The operations that every value type provides for persistence and introspection. There is one stateless
 * implementation per type, such as {@link HashOps} for {@link HashValue}.
 *
 * <p>To add a type:
 *
 * <ol>
 *   <li>Append a constant to {@link ValueType}.
 *   <li>Extend {@link Value}, which requires what depends on private state: {@link Value#copy()}, the encoding name and
 *       the constant-time sizes.
 *   <li>Implement this interface and add the implementation to {@link #of}.
 *   <li>Give the new {@link RdbType} an {@code RdbLayout}, and handle that in the three readers that then fail to
 *       compile. {@code TypeOpsTest} checks the round trip.
 * </ol>
 */
public interface TypeOps<V extends Value> {
    /** Returns the operations for a value's type. */
    @SuppressWarnings("unchecked") // each ValueType belongs to exactly one class
    static <V extends Value> TypeOps<V> of(V value) {
        return (TypeOps<V>)
                switch (value.type()) {
                    case STRING -> StringOps.INSTANCE;
                    case LIST -> ListOps.INSTANCE;
                    case SET -> SetOps.INSTANCE;
                    case ZSET -> SortedSetOps.INSTANCE;
                    case HASH -> HashOps.INSTANCE;
                    case STREAM -> StreamOps.INSTANCE;
                    case ARRAY -> ArrayOps.INSTANCE;
                    case MODULE -> ModuleOps.INSTANCE;
                };
    }

    /** Returns the {@link RdbType} of the bytes that {@link #writeRdb} writes. */
    int rdbType(V value, RdbDialect dialect);

    /** Writes the value for an RDB file, a {@code DUMP} payload or the off-heap store, without the type byte. */
    void writeRdb(V value, RdbDialect dialect, RdbEncoder out);

    /** Returns true if the dialect cannot store all of the value, so that {@code MIGRATE} must use a newer one. */
    default boolean losesData(V value, RdbDialect dialect) {
        return false;
    }

    /** Writes the commands that recreate the value, for an AOF rewrite. */
    void rewriteAof(V value, byte[] key, CommandSink out);

    /** Adds Redis' number for the type and then the content to a digest. The encoding must not affect the result. */
    void digest(V value, Digest digest);

    /** Estimates the bytes that Redis would use from up to {@code samples} elements, for {@code MEMORY USAGE}. */
    long memoryUsage(V value, long samples);

    /** Returns the number of allocations that Redis would free, which determines whether it frees the value lazily. */
    long freeEffort(V value);
}
