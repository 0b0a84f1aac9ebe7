package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.Intset;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.store.Listpack;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.SetValue;
import io.clusterjar.engine.store.SortedSetValue;
import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;

/** Writes the type byte and the body of RDB values in a given dialect. */
public final class RdbValueWriter {
    private RdbValueWriter() {}

    public static int type(Value value, RdbDialect dialect) {
        if (value instanceof StringValue) {
            return RdbType.STRING;
        }
        if (value instanceof ListValue) {
            return RdbType.LIST_QUICKLIST_2;
        }
        if (value instanceof HashValue hash) {
            return hash.listpack() != null ? RdbType.HASH_LISTPACK : RdbType.HASH;
        }
        if (value instanceof SortedSetValue sorted) {
            return sorted.listpack() != null ? RdbType.ZSET_LISTPACK : RdbType.ZSET_2;
        }
        if (value instanceof StreamValue) {
            return dialect.hasConsumerActiveTimes() ? RdbType.STREAM_LISTPACKS_3 : RdbType.STREAM_LISTPACKS_2;
        }
        SetValue set = (SetValue) value;
        if (set.intset() != null) {
            return RdbType.SET_INTSET;
        }
        return set.listpack() != null && dialect.hasListpackSets() ? RdbType.SET_LISTPACK : RdbType.SET;
    }

    public static void write(RdbOutput out, Value value, RdbDialect dialect) {
        if (value instanceof StringValue text) {
            writeString(out, text);
        } else if (value instanceof ListValue list) {
            writeList(out, list);
        } else if (value instanceof HashValue hash) {
            writeHash(out, hash);
        } else if (value instanceof SortedSetValue sorted) {
            writeSortedSet(out, sorted);
        } else if (value instanceof StreamValue stream) {
            RdbStreamCodec.write(out, stream, dialect.hasConsumerActiveTimes());
        } else {
            writeSet(out, (SetValue) value, dialect);
        }
    }

    private static void writeString(RdbOutput out, StringValue text) {
        if (text.isInteger() || text.isChunked() && out.canAllocate(text.lengthBytes())) {
            out.string(text.toBytes());
        } else if (text.isChunked()) { // not enough memory to copy or compress it
            out.length(text.lengthBytes());
            text.forEachPart(0, text.lengthBytes(), (buffer, offset, length) -> {
                out.raw(buffer, offset, length);
                return true;
            });
        } else {
            out.string(text.buffer(), text.offset(), text.lengthBytes());
        }
    }

    private static void writeHash(RdbOutput out, HashValue hash) {
        Listpack pack = hash.listpack();
        if (pack != null) {
            writePack(out, pack);
            return;
        }
        out.length(hash.size());
        hash.forEachWhile((field, value) -> {
            out.string(field);
            out.string(value);
            return true;
        });
    }

    private static void writeList(RdbOutput out, ListValue list) {
        out.length(list.nodeCount());
        for (Listpack node : list.nodes()) {
            out.length(RdbType.CONTAINER_PACKED);
            writePack(out, node);
        }
    }

    private static void writeSet(RdbOutput out, SetValue set, RdbDialect dialect) {
        Intset integers = set.intset();
        Listpack pack = set.listpack();
        if (integers != null) {
            out.string(integers.bytes());
        } else if (pack != null && dialect.hasListpackSets()) {
            writePack(out, pack);
        } else {
            out.length(set.size());
            set.forEachWhile(member -> {
                out.string(member);
                return true;
            });
        }
    }

    /** Writes the highest score first, so that Redis inserts each member at the head of its skip list. */
    private static void writeSortedSet(RdbOutput out, SortedSetValue sorted) {
        Listpack pack = sorted.listpack();
        if (pack != null) {
            writePack(out, pack);
            return;
        }
        int size = sorted.size();
        out.length(size);
        sorted.forRange(size - 1, size, true, (member, score) -> {
            out.string(member);
            out.doubleLe(score);
            return true;
        });
    }

    private static void writePack(RdbOutput out, Listpack pack) {
        out.string(pack.array(), pack.offset(), pack.lengthBytes());
    }
}
