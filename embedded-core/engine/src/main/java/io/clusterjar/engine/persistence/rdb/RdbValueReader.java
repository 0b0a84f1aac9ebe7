package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.CorruptEncodingException;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.Intset;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.store.Listpack;
import io.clusterjar.engine.store.ModuleType;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.SetValue;
import io.clusterjar.engine.store.SortedSetValue;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads values of every type and encoding. */
public final class RdbValueReader {
    /** Up to this many entries, pairwise comparison finds duplicates faster than a hash set. */
    private static final int LINEAR_SEARCH_MAX = 16;

    private final RdbInput in;
    private final EncodingLimits limits;

    RdbValueReader(RdbInput in, EncodingLimits limits) {
        this.in = in;
        this.limits = limits;
    }

    /** Reads a value, or returns null for an empty collection. */
    public static @Nullable Value read(RdbInput in, int type, EncodingLimits limits) {
        return new RdbValueReader(in, limits).read(type);
    }

    /** Returns true if the dialect defines this type byte. */
    static boolean hasType(RdbDialect dialect, int type) {
        return switch (type) {
            case RdbType.HASH_METADATA_PRE_GA -> dialect.hasRedisFieldExpiry() || dialect.hasValkeyFieldExpiry();
            case RdbType.HASH_LISTPACK_EX_PRE_GA, RdbType.HASH_METADATA, RdbType.HASH_LISTPACK_EX ->
                dialect.hasRedisFieldExpiry();
            case RdbType.STREAM_LISTPACKS_4, RdbType.STREAM_LISTPACKS_5 -> dialect.hasStreamProducers();
            case RdbType.ARRAY -> dialect.hasArrays();
            default -> type <= RdbType.STREAM_LISTPACKS_3;
        };
    }

    private @Nullable Value read(int type) {
        if (!hasType(in.dialect(), type)) {
            throw in.corrupt(unknown(type));
        }
        if (type == RdbType.MODULE_PRE_GA) {
            throw in.corrupt(
                    "modules are not supported: value of type " + type + " (" + ModuleType.nameOf(in.length()) + ")");
        }
        return switch (RdbLayout.of(in, type)) {
            case STRING -> string(in.string());
            case LIST -> type == RdbType.LIST ? list() : list(nodes(type));
            case PACKED_LIST -> list(List.of(pack(type)));
            case SET -> set();
            case PACKED_SET -> type == RdbType.SET_INTSET ? intset() : set(pack(type));
            case SORTED_SET -> sortedSet(type);
            case PACKED_SORTED_SET -> sortedSet(pack(type));
            case HASH -> hash();
            case PACKED_HASH -> hash(pack(type));
            case HASH_WITH_TTLS, PACKED_HASH_WITH_TTLS -> hashWithTtls(type);
            case STREAM -> RdbStreamReader.read(in, type);
            case ARRAY -> RdbArrayReader.read(in);
            case MODULE -> RdbModuleData.readValue(in);
        };
    }

    private static String unknown(int type) {
        boolean fieldsExpire = type >= RdbType.HASH_METADATA_PRE_GA && type <= RdbType.HASH_LISTPACK_EX;
        return (fieldsExpire ? "this format of hash field expiration is not supported: " : "")
                + "value of unknown type " + type;
    }

    private static Value string(byte[] bytes) {
        return Numbers.isLong(bytes, 0, bytes.length)
                ? StringValue.of(Numbers.parseLong(bytes, 0, bytes.length))
                : StringValue.text(bytes);
    }

    private @Nullable Value list() {
        int count = in.count();
        ListValue list = new ListValue(limits.listMaxListpackSize());
        for (int i = 0; i < count; i++) {
            byte[] element = in.string();
            list.beforeGrow(element.length, 1, limits.listMaxListpackSize());
            list.push(false, element, 0, element.length);
        }
        return count == 0 ? null : list;
    }

    private List<Listpack> nodes(int type) {
        int count = in.count();
        List<Listpack> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nodes.add(listNode(type));
        }
        return nodes;
    }

    long countElements(int type) {
        long elements = 0;
        switch (RdbLayout.of(in, type)) {
            case PACKED_LIST -> elements = pack(type).count();
            case LIST -> {
                for (int left = in.count(); left > 0; left--) {
                    if (type == RdbType.LIST) {
                        in.skipString();
                        elements++;
                    } else {
                        elements += listNode(type).count();
                    }
                }
            }
            case STREAM -> elements = RdbValueScanner.streamLength(in, type);
            default -> RdbValueScanner.scan(in, type);
        }
        return elements;
    }

    /** Reads one node of a quicklist. */
    Listpack listNode(int type) {
        int container = type == RdbType.LIST_QUICKLIST_2 ? in.count() : RdbType.CONTAINER_PACKED;
        if (container == RdbType.CONTAINER_PACKED) {
            return pack(type);
        } else if (container != RdbType.CONTAINER_PLAIN) {
            throw in.corrupt("list node of unknown container " + container);
        }
        Listpack plain = new Listpack();
        plain.append(in.string());
        return plain;
    }

    private @Nullable Value list(List<Listpack> packs) {
        List<Listpack> nodes = new ArrayList<>(packs);
        nodes.removeIf(Listpack::isEmpty);
        return nodes.isEmpty() ? null : ListValue.of(nodes, limits.listMaxListpackSize());
    }

    private @Nullable Value set() {
        int count = in.count();
        SetValue set = new SetValue();
        set.beforeGrow(count, limits);
        for (int i = 0; i < count; i++) {
            byte[] member = in.string();
            if (!set.add(member, 0, member.length, limits)) {
                throw in.corrupt("duplicate set member");
            }
        }
        return count == 0 ? null : set;
    }

    private @Nullable Value set(Listpack pack) {
        checkNoDuplicates(pack, 0);
        SetValue set = new SetValue(pack);
        set.beforeGrow(pack.count(), limits);
        return pack.isEmpty() ? null : set;
    }

    private @Nullable Value intset() {
        long before = in.offset();
        try {
            Intset integers = Intset.wrap(in.string());
            SetValue set = new SetValue(integers);
            set.beforeGrow(integers.size(), limits);
            return integers.size() == 0 ? null : set;
        } catch (CorruptEncodingException corrupt) {
            throw corruptValue(corrupt, before);
        }
    }

    private @Nullable Value sortedSet(int type) {
        int count = in.count();
        SortedSetValue sorted = new SortedSetValue();
        if (count > limits.zsetMaxListpackEntries()) {
            sorted.toTable();
        }
        for (int i = 0; i < count; i++) {
            byte[] member = in.string();
            if (!sorted.put(member, 0, member.length, score(in, type), limits)) {
                throw in.corrupt("duplicate sorted set member");
            }
        }
        return count == 0 ? null : sorted;
    }

    static double score(RdbInput in, int type) {
        double score = type == RdbType.ZSET_2 ? in.doubleLe() : in.doubleText();
        if (Double.isNaN(score)) {
            throw in.corrupt("sorted set score is not a number");
        }
        return score;
    }

    private @Nullable Value sortedSet(Listpack pack) {
        checkNoDuplicates(pack, 1);
        byte[] before = null;
        double lower = Double.NEGATIVE_INFINITY;
        for (int at = pack.first(); at != Listpack.NONE; ) {
            byte[] member = pack.get(at);
            int scoreAt = pack.next(at);
            byte[] text = pack.get(scoreAt);
            double score;
            try {
                score = Numbers.parseDouble(text, 0, text.length);
            } catch (InvalidNumberException none) {
                throw in.corrupt("sorted set score is not a number");
            }
            if (score < lower || score == lower && before != null && Bytes.compare(before, member) > 0) {
                throw in.corrupt("sorted set out of order");
            }
            before = member;
            lower = score;
            at = pack.next(scoreAt);
        }
        SortedSetValue sorted = new SortedSetValue(pack);
        if (sorted.size() > limits.zsetMaxListpackEntries()) {
            sorted.toTable();
        }
        return pack.isEmpty() ? null : sorted;
    }

    private @Nullable Value hash() {
        int count = in.count();
        HashValue hash = new HashValue();
        if (count > limits.hashMaxListpackEntries()) {
            hash.toTable();
        }
        for (int i = 0; i < count; i++) {
            RdbFieldTtlReader.readField(in, hash, limits);
        }
        return count == 0 ? null : hash;
    }

    private @Nullable Value hashWithTtls(int type) {
        if (in.dialect().hasValkeyFieldExpiry()) {
            return RdbFieldTtlReader.valkeyTable(in, limits);
        }
        if (type == RdbType.HASH_METADATA_PRE_GA) {
            return RdbFieldTtlReader.redisTable(in, 1, limits); // the times are absolute
        }
        if (type == RdbType.HASH_METADATA) {
            return RdbFieldTtlReader.redisTable(in, RdbFieldTtlReader.earliestMs(in), limits);
        }
        if (type == RdbType.HASH_LISTPACK_EX) {
            RdbFieldTtlReader.earliestMs(in); // only a hint: each field has its own time
        }
        return RdbFieldTtlReader.redisListpack(in, pack(type), limits);
    }

    private @Nullable Value hash(Listpack pack) {
        checkNoDuplicates(pack, 1);
        HashValue hash = new HashValue(pack);
        if (hash.size() > limits.hashMaxListpackEntries()) {
            hash.toTable();
        }
        return pack.isEmpty() ? null : hash;
    }

    /** Reads the next string as a listpack, converting legacy encodings. */
    private Listpack pack(int type) {
        long before = in.offset();
        byte[] blob = in.string();
        try {
            return switch (type) {
                case RdbType.HASH_ZIPMAP -> Zipmap.read(blob);
                case RdbType.HASH_ZIPLIST, RdbType.ZSET_ZIPLIST, RdbType.LIST_ZIPLIST, RdbType.LIST_QUICKLIST ->
                    Ziplist.read(blob);
                default -> Listpack.wrap(blob);
            };
        } catch (CorruptEncodingException corrupt) {
            throw corruptValue(corrupt, before);
        }
    }

    private static CorruptRdbException corruptValue(CorruptEncodingException corrupt, long offset) {
        return new CorruptRdbException("corrupt encoded value (" + corrupt.getMessage() + " of the value)", offset);
    }

    /**
     * Checks that there are no duplicates and no incomplete pair. With {@code skip} 1, only every second entry is
     * compared.
     */
    private void checkNoDuplicates(Listpack pack, int skip) {
        if (pack.count() % (skip + 1) != 0) {
            throw in.corrupt("listpack of pairs has an odd number of entries");
        }
        Set<ByteBuffer> seen = pack.count() > LINEAR_SEARCH_MAX ? new HashSet<>() : null;
        int at = pack.first();
        while (at != Listpack.NONE) {
            byte[] entry = pack.get(at);
            if (seen == null ? occursBefore(pack, at, skip, entry) : !seen.add(ByteBuffer.wrap(entry))) {
                throw in.corrupt("duplicate listpack entry");
            }
            at = after(pack, at, skip);
        }
    }

    private static boolean occursBefore(Listpack pack, int end, int skip, byte[] entry) {
        int at = pack.first();
        while (at != end && !pack.matches(at, entry, 0, entry.length)) {
            at = after(pack, at, skip);
        }
        return at != end;
    }

    private static int after(Listpack pack, int position, int skip) {
        int at = position;
        for (int i = 0; i <= skip; i++) {
            at = pack.next(at);
        }
        return at;
    }
}
