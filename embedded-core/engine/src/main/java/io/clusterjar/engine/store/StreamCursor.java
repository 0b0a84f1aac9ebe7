package io.clusterjar.engine.store;

import org.jspecify.annotations.Nullable;

/**
 * Iterates over a range of stream entries in either direction, skipping deleted ones. Call {@link #next()} for each
 * entry, then {@link #nextField()} for each of its fields. Valid until the stream changes.
 */
public final class StreamCursor {
    private final StreamNodes nodes;
    private final StreamId start;
    private final StreamId end;
    private final boolean reverse;
    private int nodeIndex;
    private @Nullable StreamNode node;
    /** The next entry: its flags going forwards, its last element going backwards, or NONE at the end of the node. */
    private int at = Listpack.NONE;

    private StreamId id = StreamId.MIN;
    private int fields;
    private boolean sameFields;
    private int fieldsLeft;
    private int field = Listpack.NONE;
    private int value = Listpack.NONE;
    /** The next field name, for an entry that shares the master entry's fields. */
    private int masterField = Listpack.NONE;
    /** The next field or value of the current entry. */
    private int part = Listpack.NONE;

    StreamCursor(StreamNodes nodes, StreamId start, StreamId end, boolean reverse) {
        this.nodes = nodes;
        this.start = start;
        this.end = end;
        this.reverse = reverse;
        nodeIndex = reverse ? nodes.floor(end) : Math.max(0, nodes.floor(start));
    }

    /** Advances to the next live entry. Returns false at the end of the range. */
    public boolean next() {
        skipFields();
        while (true) {
            StreamNode in = current();
            if (in == null) {
                return false;
            }
            boolean deleted = readHeader(in);
            int fromStart = id.compareTo(start);
            int fromEnd = id.compareTo(end);
            if (reverse ? fromStart < 0 : fromEnd > 0) {
                nodeIndex = -1;
                node = null;
                at = Listpack.NONE;
                fieldsLeft = 0;
                return false;
            }
            if (!deleted && fromStart >= 0 && fromEnd <= 0) {
                return true;
            }
            skipFields();
        }
    }

    /** Returns the node that contains the next entry, or null at the end. */
    private @Nullable StreamNode current() {
        while (at == Listpack.NONE) {
            if (node != null) {
                nodeIndex += reverse ? -1 : 1;
            }
            if (nodeIndex < 0 || nodeIndex >= nodes.count()) {
                node = null;
                return null;
            }
            StreamNode entered = nodes.get(nodeIndex);
            node = entered;
            at = reverse ? lastPart(entered) : entered.firstEntry();
        }
        return node;
    }

    /** Returns the last element of the last entry, or NONE if there is only the master entry, which ends with 0. */
    private static int lastPart(StreamNode node) {
        int last = node.pack().last();
        return node.pack().integer(last) == 0 ? Listpack.NONE : last;
    }

    /** Reads the header of the entry at {@link #at}. Returns true if the entry is deleted. */
    private boolean readHeader(StreamNode in) {
        Listpack pack = in.pack();
        int flagsAt = at;
        if (reverse) {
            for (long parts = pack.integer(at); parts > 0; parts--) {
                flagsAt = pack.previous(flagsAt);
            }
            int before = pack.previous(flagsAt);
            at = pack.integer(before) == 0 ? Listpack.NONE : before;
        }
        long flags = pack.integer(flagsAt);
        int msAt = pack.next(flagsAt);
        int seqAt = pack.next(msAt);
        id = new StreamId(in.id().ms() + pack.integer(msAt), in.id().seq() + pack.integer(seqAt));
        part = pack.next(seqAt);
        sameFields = (flags & StreamNode.SAME_FIELDS) != 0;
        if (sameFields) {
            fields = in.fieldCount();
            masterField = in.firstField();
        } else {
            fields = (int) pack.integer(part);
            part = pack.next(part);
        }
        fieldsLeft = fields;
        if (!reverse && fieldsLeft == 0) {
            at = pack.next(part);
        }
        return (flags & StreamNode.DELETED) != 0;
    }

    public StreamId id() {
        return id;
    }

    public int fieldCount() {
        return fields;
    }

    /** Advances to the next field. Returns false if there is none. */
    public boolean nextField() {
        if (fieldsLeft == 0) {
            return false;
        }
        Listpack pack = pack();
        if (sameFields) {
            field = masterField;
            masterField = pack.next(masterField);
        } else {
            field = part;
            part = pack.next(part);
        }
        value = part;
        part = pack.next(part);
        if (--fieldsLeft == 0 && !reverse) {
            at = pack.next(part);
        }
        return true;
    }

    private void skipFields() {
        if (reverse || node == null) {
            fieldsLeft = 0;
            return;
        }
        while (nextField()) {
            continue;
        }
    }

    /** Returns the listpack that {@link #field()} and {@link #value()} refer to. */
    public Listpack pack() {
        StreamNode in = node;
        if (in == null) {
            throw new IllegalStateException("no entry");
        }
        return in.pack();
    }

    /** Returns the position of the field name. */
    public int field() {
        return field;
    }

    /** Returns the position of the field value. */
    public int value() {
        return value;
    }
}
