package io.clusterjar.search.index;

import static io.clusterjar.search.index.PostingFormat.readVarint;
import static io.clusterjar.search.index.PostingFormat.varintBytes;
import static io.clusterjar.search.index.PostingFormat.writeVarint;

import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The postings of one term, packed into one array in the order of document IDs. A typical entry has four bytes.
 *
 * <pre>
 *   | distance to the previous ID * 2 + R | length of the posting | posting ({@link PostingFormat}) |
 * </pre>
 *
 * IDs only grow, so entries are appended. A removal sets {@code R}, and the array is rewritten when most of its bytes
 * are removed.
 */
public final class TermPostings implements Iterable<Posting> {
    /** A lookup reads about this many bytes after the nearest skip point. */
    private static final int BYTES_PER_SKIP = 96;

    private static final int MAX_BYTES = Integer.MAX_VALUE - 16;
    private static final int ARRAY_ALIGNMENT_BYTES = 8;
    private static final int REMOVED = 1;
    private static final long[] NO_SKIPS = {};

    private final String term;
    private byte[] bytes = Bytes.EMPTY;
    private int lengthBytes;
    private int removedBytes;
    private int lastId;
    private int size;

    /** Each has the offset of an entry in its low half, and the ID of the preceding entry in its high half. */
    private long[] skips = NO_SKIPS;

    private int skipCount;

    TermPostings(String term) {
        this.term = term;
    }

    String term() {
        return term;
    }

    /** Returns the number of documents. */
    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Returns a view that is fastest if the IDs of successive calls grow. It is valid until the index changes. */
    public PostingList<Posting> reader() {
        return new Reader();
    }

    /** Appends the posting of a document with a higher ID than all others. Changes nothing if memory runs out. */
    void add(Posting posting) {
        int start = append(posting.documentId(), PostingFormat.sizeBytes(posting));
        PostingFormat.write(posting, bytes, start);
    }

    /** Appends an entry, and returns the offset at which the caller must write its posting. */
    private int append(int id, int postingBytes) {
        long head = (long) (id - lastId) << 1;
        makeRoom((long) lengthBytes + varintBytes(head) + varintBytes(postingBytes) + postingBytes);
        if (lengthBytes - (skipCount == 0 ? 0 : (int) skips[skipCount - 1]) >= BYTES_PER_SKIP) {
            if (skipCount == skips.length) {
                skips = Arrays.copyOf(skips, skipCount + skipCount / 4 + 1);
            }
            skips[skipCount++] = (long) lastId << Integer.SIZE | lengthBytes;
        }
        int start = writeVarint(postingBytes, bytes, writeVarint(head, bytes, lengthBytes));
        lengthBytes = start + postingBytes;
        lastId = id;
        size++;
        return start;
    }

    private void makeRoom(long neededBytes) {
        if (neededBytes > MAX_BYTES) {
            throw new OutOfMemoryError("The postings of one term exceed " + MAX_BYTES + " bytes");
        }
        if (neededBytes > bytes.length) {
            long capacity = Math.max(neededBytes, bytes.length + bytes.length / 4L);
            capacity = (capacity + ARRAY_ALIGNMENT_BYTES - 1) & -ARRAY_ALIGNMENT_BYTES;
            bytes = Arrays.copyOf(bytes, (int) Math.min(MAX_BYTES, capacity));
        }
    }

    /** Removes the posting of a document, which must have one. */
    void remove(int id) {
        Reader reader = new Reader();
        if (reader.nextId(id) != id) {
            throw new IllegalStateException("id=" + id + " has no posting");
        }
        bytes[reader.entryAt] |= REMOVED;
        removedBytes += reader.endAt - reader.entryAt;
        size--;
        if (size > 0 && removedBytes > lengthBytes / 2) {
            compact();
        }
    }

    private void compact() {
        TermPostings kept = new TermPostings(term);
        try {
            kept.makeRoom(lengthBytes - removedBytes);
            Reader reader = new Reader();
            for (int id = reader.nextId(0); id != Integer.MAX_VALUE; id = reader.nextId(id + 1)) {
                int postingBytes = reader.endAt - reader.postingAt;
                int start = kept.append(id, postingBytes);
                System.arraycopy(bytes, reader.postingAt, kept.bytes, start, postingBytes);
            }
        } catch (OutOfMemoryError _) {
            return; // The list is still correct, and the next removal tries again.
        }
        bytes = kept.bytes;
        lengthBytes = kept.lengthBytes;
        removedBytes = 0;
        lastId = kept.lastId;
        skips = kept.skips;
        skipCount = kept.skipCount;
    }

    /** Returns the postings in ID order. The index must not change during the iteration. */
    @Override
    public Iterator<Posting> iterator() {
        Reader reader = new Reader();
        return new Iterator<>() {
            private int id = reader.nextId(0);

            @Override
            public boolean hasNext() {
                return id != Integer.MAX_VALUE;
            }

            @Override
            public Posting next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                Posting posting = reader.posting();
                id = reader.nextId(id + 1);
                return posting;
            }
        };
    }

    private final class Reader implements PostingList<Posting> {
        /** The ID of the current entry: 0 before the first, and the largest integer after the last. */
        private int current;

        /** The argument of the last lookup. No entry lies between it and the current entry. */
        private int requested;

        private int entryAt;
        private int postingAt;
        private int endAt;

        /** The first skip point that may lie after the current entry. */
        private int nextSkip;

        @Override
        public int size() {
            return size;
        }

        @Override
        public int nextId(int id) {
            if (id < requested) {
                current = 0;
                endAt = 0;
                nextSkip = 0;
            }
            requested = id;
            if (current < id || current == 0) {
                skipBefore(id);
                advanceTo(id);
            }
            return current;
        }

        private void skipBefore(int id) {
            long limit = (long) id << Integer.SIZE;
            if (nextSkip == skipCount || skips[nextSkip] >= limit) {
                return;
            }
            nextSkip++;
            if (nextSkip < skipCount && skips[nextSkip] < limit) {
                nextSkip = -Arrays.binarySearch(skips, nextSkip, skipCount, limit) - 1; // No offset is 0.
            }
            long skip = skips[nextSkip - 1];
            if ((int) skip > endAt) {
                endAt = (int) skip;
                current = (int) (skip >>> Integer.SIZE);
            }
        }

        private void advanceTo(int id) {
            while (endAt < lengthBytes) {
                entryAt = endAt;
                long head = readVarint(bytes, entryAt);
                int lengthAt = entryAt + varintBytes(head);
                int postingBytes = (int) readVarint(bytes, lengthAt);
                postingAt = lengthAt + varintBytes(postingBytes);
                endAt = postingAt + postingBytes;
                current += (int) (head >>> 1);
                if (current >= id && (head & REMOVED) == 0) {
                    return;
                }
            }
            current = Integer.MAX_VALUE;
        }

        @Override
        public @Nullable Posting find(int id) {
            return nextId(id) == id ? posting() : null;
        }

        Posting posting() {
            return PostingFormat.read(current, bytes, postingAt, endAt);
        }
    }
}
