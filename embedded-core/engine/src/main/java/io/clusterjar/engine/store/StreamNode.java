package io.clusterjar.engine.store;

import io.clusterjar.engine.protocol.Args;

/**
 * Consecutive stream entries in one listpack, in Redis' layout. IDs are stored as deltas from the node's ID, which is
 * that of its first entry. Field names are omitted if they equal those of the master entry.
 *
 * <pre>
 *   master: live entries | deleted entries | number of fields | field ... | 0
 *   entry:  flags | ms delta | seq delta | [number of fields] | [field,] value ... | number of these elements
 * </pre>
 *
 * <p>A deleted entry is only flagged. The node is removed when it has no live entries.
 */
final class StreamNode {
    static final int DELETED = 1;
    static final int SAME_FIELDS = 2;
    /** The flags and the two ID deltas. */
    static final int FIXED_PARTS = 3;

    private final StreamId id;
    private final Listpack pack;
    /** The memory that Redis would use for the listpack, as last counted by {@link StreamNodes}. */
    long redisBytes;

    StreamNode(StreamId id, Listpack pack) {
        this.id = id;
        this.pack = pack;
    }

    /** Creates an empty node whose master fields are every second argument, starting at {@code from}. */
    static StreamNode create(StreamId id, Args args, int from) {
        Listpack pack = new Listpack();
        pack.append(0);
        pack.append(0);
        pack.append((args.count() - from) / 2);
        for (int arg = from; arg < args.count(); arg += 2) {
            pack.append(args.buffer(), args.offset(arg), args.length(arg));
        }
        pack.append(0);
        return new StreamNode(id, pack);
    }

    StreamId id() {
        return id;
    }

    Listpack pack() {
        return pack;
    }

    StreamNode copy() {
        return new StreamNode(id, pack.copy());
    }

    long liveCount() {
        return pack.integer(pack.first());
    }

    long deletedCount() {
        return pack.integer(pack.next(pack.first()));
    }

    /** Returns the number of master fields. */
    int fieldCount() {
        return (int) pack.integer(fieldCountAt());
    }

    /** Returns the position of the first master field, or of the terminator if there is none. */
    int firstField() {
        return pack.next(fieldCountAt());
    }

    private int fieldCountAt() {
        return pack.next(pack.next(pack.first()));
    }

    /** Returns the position of the first entry's flags, or {@link Listpack#NONE}. */
    int firstEntry() {
        int at = firstField();
        for (int i = fieldCount(); i > 0; i--) {
            at = pack.next(at);
        }
        return pack.next(at);
    }

    /** Returns the position of the entry after the one at {@code at}, or {@link Listpack#NONE}. */
    int nextEntry(int at) {
        boolean sameFields = (pack.integer(at) & SAME_FIELDS) != 0;
        int part = pack.next(pack.next(pack.next(at)));
        int parts;
        if (sameFields) {
            parts = fieldCount();
        } else {
            parts = 2 * (int) pack.integer(part);
            part = pack.next(part);
        }
        for (int i = 0; i < parts; i++) {
            part = pack.next(part);
        }
        return pack.next(part);
    }

    /** Returns the ID of the entry whose flags are at {@code at}. */
    StreamId idAt(int at) {
        int msAt = pack.next(at);
        return new StreamId(id.ms() + pack.integer(msAt), id.seq() + pack.integer(pack.next(msAt)));
    }

    boolean isDeleted(int at) {
        return (pack.integer(at) & DELETED) != 0;
    }

    /** Returns the ID of the last entry, even if it is deleted. */
    StreamId lastId() {
        int at = pack.last();
        for (long parts = pack.integer(at); parts > 0; parts--) {
            at = pack.previous(at);
        }
        return idAt(at);
    }

    /** Appends an entry with the field-value pairs of {@code args}, starting at {@code from}. */
    void append(StreamId entry, Args args, int from) {
        pack.replace(pack.first(), liveCount() + 1);
        int fields = (args.count() - from) / 2;
        boolean sameFields = hasFieldsOf(args, from);
        pack.append(sameFields ? SAME_FIELDS : 0);
        pack.append(entry.ms() - id.ms());
        pack.append(entry.seq() - id.seq());
        if (!sameFields) {
            pack.append(fields);
        }
        for (int arg = from; arg < args.count(); arg += 2) {
            if (!sameFields) {
                pack.append(args.buffer(), args.offset(arg), args.length(arg));
            }
            pack.append(args.buffer(), args.offset(arg + 1), args.length(arg + 1));
        }
        pack.append(FIXED_PARTS + (sameFields ? fields : 2L * fields + 1));
    }

    private boolean hasFieldsOf(Args args, int from) {
        if (fieldCount() != (args.count() - from) / 2) {
            return false;
        }
        int at = firstField();
        for (int arg = from; arg < args.count(); arg += 2) {
            if (!pack.matches(at, args.buffer(), args.offset(arg), args.length(arg))) {
                return false;
            }
            at = pack.next(at);
        }
        return true;
    }

    /** Flags a live entry as deleted. The caller must also call {@link #countDeleted}. */
    void markDeleted(int at) {
        pack.replace(at, pack.integer(at) | DELETED);
    }

    /** Updates the master entry's counts after entries were flagged. */
    void countDeleted(long deletions) {
        long liveBefore = liveCount();
        long deletedBefore = deletedCount();
        pack.replace(pack.first(), liveBefore - deletions);
        pack.replace(pack.next(pack.first()), deletedBefore + deletions);
    }
}
