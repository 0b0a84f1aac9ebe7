package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.store.ArrayOps;
import io.clusterjar.engine.store.RdbType;

/** Finds the end of a value and measures it, in constant memory. It checks the structure, but not the content. */
final class RdbValueScanner {
    /** A rough heap cost of an element, apart from its bytes. */
    private static final int ELEMENT_BYTES = 16;

    private static final int STREAM_ID_BYTES = 16;

    /**
     * The sizes of a value, without compression.
     *
     * @param sizeBytes includes {@link #ELEMENT_BYTES} per element
     * @param wholeBytes the largest part that cannot be divided
     * @param tailOffset the end of the elements, where a stream has its counters and groups
     */
    record Extent(long offset, long tailOffset, long endOffset, long sizeBytes, long wholeBytes) {}

    private final RdbInput in;
    private final int type;
    /** The bytes that compression has saved so far. */
    private long savedBytes;

    private long elements;
    private long wholeBytes;

    private RdbValueScanner(RdbInput in, int type) {
        this.in = in;
        this.type = type;
    }

    /** Consumes a value, or throws a {@link CorruptRdbException}. */
    static Extent scan(RdbInput in, int type) {
        RdbValueScanner scanner = new RdbValueScanner(in, type);
        long offset = in.offset();
        scanner.bodyReader().run();
        long tailOffset = in.offset();
        if (RdbLayout.of(in, type) == RdbLayout.STREAM) {
            scanner.element(scanner::streamTail);
        }
        long sizeBytes = in.offset() - offset + scanner.savedBytes + ELEMENT_BYTES * scanner.elements;
        return new Extent(offset, tailOffset, in.offset(), sizeBytes, scanner.wholeBytes);
    }

    /** Consumes a stream, and returns the number of its entries. */
    static long streamLength(RdbInput in, int type) {
        RdbValueScanner scanner = new RdbValueScanner(in, type);
        scanner.bodyReader().run();
        return scanner.streamTail();
    }

    private Runnable bodyReader() {
        return switch (RdbLayout.of(in, type)) {
            case STRING -> this::string;
            case PACKED_LIST, PACKED_SET, PACKED_SORTED_SET, PACKED_HASH, PACKED_HASH_WITH_TTLS -> this::packed;
            case LIST, SET -> () -> elements(in.count(), this::listElement);
            case SORTED_SET -> () -> elements(in.count(), this::scoredMember);
            case HASH, STREAM -> () -> elements(in.count(), this::pair);
            case HASH_WITH_TTLS -> this::hashWithTtls;
            case ARRAY -> this::array;
            case MODULE -> () -> element(this::moduleValue);
        };
    }

    private void packed() {
        in.skip(type == RdbType.HASH_LISTPACK_EX ? Long.BYTES : 0);
        element(this::string);
    }

    private void hashWithTtls() {
        in.skip(type == RdbType.HASH_METADATA ? Long.BYTES : 0);
        elements(in.count(), this::fieldWithTtl);
    }

    private void array() {
        int count = in.count();
        lengths(in.length() == 0 ? 0 : 1);
        elements(count, this::arrayElement);
    }

    private void moduleValue() {
        RdbModuleData.valueType(in, in.length());
        RdbModuleData.skipFields(in, this::string);
    }

    private void elements(int count, Runnable reader) {
        repeat(count, () -> element(reader));
    }

    private void element(Runnable reader) {
        long before = in.offset() + savedBytes;
        reader.run();
        elements++;
        wholeBytes = Math.max(wholeBytes, in.offset() + savedBytes - before);
    }

    private static void repeat(int count, Runnable reader) {
        for (int i = 0; i < count; i++) {
            reader.run();
        }
    }

    private void lengths(int count) {
        repeat(count, in::length);
    }

    private void string() {
        long before = in.offset();
        int plainBytes = in.skipString();
        savedBytes += Math.max(0, plainBytes - (in.offset() - before));
    }

    private void pair() {
        string();
        string();
    }

    private void listElement() {
        lengths(type == RdbType.LIST_QUICKLIST_2 ? 1 : 0);
        string();
    }

    private void scoredMember() {
        string();
        RdbValueReader.score(in, type);
    }

    private void fieldWithTtl() {
        boolean valkey = in.dialect().hasValkeyFieldExpiry();
        lengths(valkey ? 0 : 1);
        pair();
        in.skip(valkey ? Long.BYTES : 0);
    }

    private void arrayElement() {
        in.length();
        int tag = in.count();
        if (tag == ArrayOps.TAG_INTEGER || tag == ArrayOps.TAG_DOUBLE) {
            in.skip(Long.BYTES);
        } else {
            string();
        }
    }

    /** Follows {@link RdbStreamReader}, and returns the number of entries. */
    private long streamTail() {
        long entries = in.length();
        lengths(RdbStreamReader.counterCount(type) - 1);
        repeat(in.count(), this::group);
        if (type >= RdbType.STREAM_LISTPACKS_4) {
            lengths(2);
            repeat(in.count(), this::producer);
            lengths(2);
        }
        return entries;
    }

    private void group() {
        string();
        lengths(type == RdbType.STREAM_LISTPACKS ? 2 : 3);
        repeat(
                in.count(),
                () -> { // pending entries
                    in.skip(STREAM_ID_BYTES + Long.BYTES);
                    in.length();
                });
        repeat(
                in.count(),
                () -> { // consumers
                    string();
                    in.skip(type >= RdbType.STREAM_LISTPACKS_3 ? 2 * Long.BYTES : Long.BYTES);
                    ids();
                });
        if (type >= RdbType.STREAM_LISTPACKS_5) {
            ids();
        }
    }

    private void ids() {
        in.skip((long) STREAM_ID_BYTES * in.count());
    }

    private void producer() {
        string();
        repeat(in.count(), () -> {
            string();
            lengths(2);
        });
    }
}
