package io.clusterjar.engine.store;

/** Validates the structure of a stream node from an untrusted source. */
final class StreamNodeValidator {
    private final Listpack pack;
    private int at;

    private StreamNodeValidator(Listpack pack) {
        this.pack = pack;
        at = pack.first();
    }

    /** Validates a node whose listpack is already known to be well-formed. */
    static void validate(Listpack pack) {
        new StreamNodeValidator(pack).node();
    }

    private void node() {
        long live = number();
        long deleted = number();
        long fields = count();
        skip(fields);
        if (number() != 0) {
            throw corrupt("stream node's master entry has no terminator");
        }
        long liveFound = 0;
        long found = 0;
        while (at != Listpack.NONE) {
            liveFound += entry(fields) ? 1 : 0;
            found++;
        }
        if (liveFound != live || found - liveFound != deleted) {
            throw corrupt("stream node counts do not match its entries");
        }
    }

    /** Validates and skips one entry. Returns true if it is live. */
    private boolean entry(long masterFields) {
        long flags = number();
        number();
        number();
        boolean sameFields = (flags & StreamNode.SAME_FIELDS) != 0;
        long fields = sameFields ? masterFields : count();
        skip(sameFields ? fields : 2 * fields);
        if (number() != StreamNode.FIXED_PARTS + (sameFields ? fields : 2 * fields + 1)) {
            throw corrupt("stream entry length does not match its elements");
        }
        return (flags & StreamNode.DELETED) == 0;
    }

    private long count() {
        long count = number();
        if (count < 0 || count > pack.count()) {
            throw corrupt("stream entry has an invalid field count");
        }
        return count;
    }

    private long number() {
        if (at == Listpack.NONE || !pack.isInteger(at)) {
            throw corrupt("expected an integer in stream node");
        }
        long value = pack.integer(at);
        at = pack.next(at);
        return value;
    }

    private void skip(long parts) {
        for (long i = 0; i < parts; i++) {
            if (at == Listpack.NONE) {
                throw corrupt("truncated stream node");
            }
            at = pack.next(at);
        }
    }

    private CorruptEncodingException corrupt(String reason) {
        return new CorruptEncodingException(reason, Math.max(at, 0));
    }
}
