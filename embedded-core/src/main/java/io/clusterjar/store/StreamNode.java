package io.clusterjar.store;

import io.clusterjar.protocol.Args;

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
    static StreamNode create(StreamId id, Args words, int from) {
        Listpack pack = new Listpack();
        pack.append(0);
        pack.append(0);
        pack.append((words.count() - from) / 2);
        for (int word = from; word < words.count(); word += 2) {
            pack.append(words.buffer(), words.offset(word), words.length(word));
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

    long live() {
        return pack.integer(pack.first());
    }

    long deleted() {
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
    int after(int at) {
        boolean same = (pack.integer(at) & SAME_FIELDS) != 0;
        int part = pack.next(pack.next(pack.next(at)));
        int parts;
        if (same) {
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
    void append(StreamId entry, Args words, int from) {
        pack.replace(pack.first(), live() + 1);
        int fields = (words.count() - from) / 2;
        boolean same = hasFieldsOf(words, from);
        pack.append(same ? SAME_FIELDS : 0);
        pack.append(entry.ms() - id.ms());
        pack.append(entry.seq() - id.seq());
        if (!same) {
            pack.append(fields);
        }
        for (int word = from; word < words.count(); word += 2) {
            if (!same) {
                pack.append(words.buffer(), words.offset(word), words.length(word));
            }
            pack.append(words.buffer(), words.offset(word + 1), words.length(word + 1));
        }
        pack.append(FIXED_PARTS + (same ? fields : 2L * fields + 1));
    }

    private boolean hasFieldsOf(Args words, int from) {
        if (fieldCount() != (words.count() - from) / 2) {
            return false;
        }
        int at = firstField();
        for (int word = from; word < words.count(); word += 2) {
            if (!pack.matches(at, words.buffer(), words.offset(word), words.length(word))) {
                return false;
            }
            at = pack.next(at);
        }
        return true;
    }

    /** Flags a live entry as deleted. The caller must also call {@link #countDeleted}. */
    void mark(int at) {
        pack.replace(at, pack.integer(at) | DELETED);
    }

    /** Updates the master entry's counts after entries were flagged. */
    void countDeleted(long deletions) {
        long liveBefore = live();
        long deletedBefore = deleted();
        pack.replace(pack.first(), liveBefore - deletions);
        pack.replace(pack.next(pack.first()), deletedBefore + deletions);
    }
}
