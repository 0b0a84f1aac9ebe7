package io.clusterjar.engine.store;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/**
 * An allocator for many small blocks in large byte arrays (pages). The garbage collector sees only a few arrays without
 * references.
 *
 * <p>A block is identified by its position: the page number and the offset in units of the page's alignment. The
 * allocator owns the length field at the start of each block:
 *
 * <pre>
 *   0            1            2          4      8          12
 *   | units, big-endian       | owner ...                         in use, KEYS
 *   | size class | owner ...                                      in use, ELEMENTS
 *   | 255        | length in bytes       | next | previous |      free; in the list of its size class
 * </pre>
 *
 * <p>The first page starts small and grows by half at a time. Each further page has a sixteenth of the total capacity,
 * between 128 KB and 2 MB (1 MB if narrow). G1 does not move arrays larger than half a region, which covers 2 MB pages
 * in heaps of up to 4 GB, but copies smaller ones once or twice. Larger pages would cause noticeable pauses when the
 * memory is new to the process: 4 MB took 2.6 ms on a small virtual machine.
 *
 * <p>A block longer than about a 128th of the total capacity, between 16 KB and 256 KB, gets a dedicated page and the
 * length field 0. Free blocks are reused or split. The owner can evacuate sparse pages; see {@link #beginEvacuation}.
 *
 * <p>Narrow pages waste less memory on alignment, but hold only 16 GB in total. When the page numbers run out, the
 * owner evacuates the last narrow page, and its number becomes that of a wide page; see {@link #beginWidening}. Wide
 * pages hold 32 GB. Not thread-safe.
 *
 * <pre>
 *   page number   0                               narrowPages                   maxPages
 *                 | narrow: units of 4 bytes ...  | wide: units of 8 bytes ...  |
 * </pre>
 */
final class PageAllocator {
    static final int NONE = 0;

    /** The bytes at the start of a block that {@link #free} overwrites. A shorter free block is in no list. */
    static final int FREE_HEADER_BYTES = 12;

    private static final int MIN_PAGE_BYTES = 128 * 1024;
    /** A page is this much smaller than a power of two, so that it fits whole heap regions with its array header. */
    private static final int ARRAY_HEADER_BYTES = 32;
    /** A new page has the total capacity divided by this. */
    private static final int GROWTH_DIVISOR = 16;

    private static final int NARROW_UNIT_BITS = 2;
    private static final int WIDE_UNIT_BITS = 3;
    /** Widening keeps this many page numbers unused, because an evacuation takes pages before it releases one. */
    private static final int SPARE_PAGES = 4;

    private static final int OFFSET_BITS = 18;
    private static final int OFFSET_MASK = (1 << OFFSET_BITS) - 1;
    static final int MAX_PAGES = 1 << Integer.SIZE - OFFSET_BITS;
    private static final int FIRST_PAGE_BYTES = 64;

    /** A block longer than the total capacity divided by this gets a dedicated page. */
    private static final int DEDICATED_PAGE_DIVISOR = 128;
    /** Blocks up to this length never get a dedicated page. */
    private static final int SHORT_BYTES = 16 * 1024;

    private static final int NEXT_AT = 4;
    private static final int PREVIOUS_AT = 8;
    private static final int FREE = 0xff;
    /** Evacuation starts when one byte in this many is free. */
    private static final int SPARSE_DIVISOR = 4;

    private static final int MIN_PAGES_TO_EVACUATE = 4;
    private static final byte[] RELEASED = Bytes.EMPTY;
    private static final int[] NO_INTS = {};

    private final EntryFormat format;
    private final int maxPages;
    private final ArrayPreallocator<byte[]> preallocator = ArrayPreallocator.ofBytes();
    private byte[][] pages = {};
    /** Bytes in use per page. */
    private int[] used = NO_INTS;

    private int count;
    /** Pages with a lower number are narrow. Always 0 for keys, so checkpoints do not contain it. */
    private int narrowPages;
    /** Numbers of released pages, for reuse. */
    private int[] releasedPages = NO_INTS;

    private int releasedCount;
    private int currentPage; // the page for new blocks
    private int top; // offset of the next block
    private int evacuatingPage = -1; // the page that is being evacuated
    private int withdrawn; // its blocks up to this offset are no longer reused
    /** The head of the free list of each size class. It ends at the largest class that was freed. */
    private int[] freeLists = NO_INTS;

    private long capacityBytes;
    private long usedBytes;

    /** Creates an allocator. {@value #MAX_PAGES} pages hold about 4 GB if all are dedicated pages of 256 KB. */
    PageAllocator(EntryFormat format, int maxPages) {
        this.format = format;
        this.maxPages = maxPages;
        this.narrowPages = format == EntryFormat.KEYS ? 0 : maxPages;
    }

    void preallocateIn(Memory memory) {
        preallocator.preallocateIn(memory);
    }

    /** Returns the page of a block, valid until the next {@link #allocate}. */
    byte[] page(int position) {
        return pages[position >>> OFFSET_BITS];
    }

    int offset(int position) {
        return (position & OFFSET_MASK) << unitBits(position >>> OFFSET_BITS);
    }

    private int unitBits(int number) {
        return number < narrowPages ? NARROW_UNIT_BITS : WIDE_UNIT_BITS;
    }

    private int position(int number, int offset) {
        return number << OFFSET_BITS | offset >>> unitBits(number);
    }

    /** Returns the length of a block in use, which may exceed the requested length. */
    int lengthBytes(int position) {
        byte[] page = page(position);
        int bytes = storedLength(page, offset(position));
        return bytes == 0 ? page.length : bytes;
    }

    private int storedLength(byte[] page, int at) {
        int first = page[at] & 0xff;
        return format == EntryFormat.KEYS
                ? (first << Byte.SIZE | page[at + 1] & 0xff) << WIDE_UNIT_BITS
                : SizeClasses.bytes(first);
    }

    private void storeLength(byte[] page, int at, int bytes) {
        if (format == EntryFormat.KEYS) {
            page[at] = (byte) (bytes >>> WIDE_UNIT_BITS + Byte.SIZE);
            page[at + 1] = (byte) (bytes >>> WIDE_UNIT_BITS);
        } else {
            page[at] = (byte) SizeClasses.floor(bytes);
        }
    }

    private int freeLength(int position) {
        return Bytes.intLe(page(position), offset(position)) >>> Byte.SIZE;
    }

    long capacityBytes() {
        return capacityBytes;
    }

    long usedBytes() {
        return usedBytes;
    }

    /** Allocates a block of at least {@code minBytes} and returns its position. Its content is undefined. */
    int allocate(int minBytes) {
        int unitMask = (1 << unitBits(maxPages - 1)) - 1; // the block must fit the alignment of any page
        int bytes = Math.addExact(Math.max(FREE_HEADER_BYTES, minBytes), unitMask) & ~unitMask;
        if (bytes > SHORT_BYTES && bytes > maxSharedBytes()) {
            return allocateDedicated(bytes);
        }
        int sizeClass = SizeClasses.ceiling(bytes);
        bytes = SizeClasses.bytes(sizeClass);
        if (sizeClass < freeLists.length && freeLists[sizeClass] != NONE) {
            return reuse(sizeClass, bytes);
        }
        return count > 0 && top + bytes <= pages[currentPage].length ? append(bytes) : allocateSlow(bytes);
    }

    private long maxSharedBytes() {
        return Math.min(SizeClasses.MAX_BYTES, Long.highestOneBit(capacityBytes / DEDICATED_PAGE_DIVISOR));
    }

    private int allocateSlow(int bytes) {
        for (int larger = SizeClasses.ceiling(bytes + FREE_HEADER_BYTES); larger < freeLists.length; larger++) {
            if (freeLists[larger] != NONE) {
                return reuse(larger, bytes);
            }
        }
        openPage(bytes);
        return append(bytes);
    }

    private int append(int bytes) {
        int position = position(currentPage, top);
        top += bytes;
        return markUsed(position, bytes);
    }

    /** Takes the first free block of a size class. What it has beyond {@code bytes} becomes a new free block. */
    private int reuse(int sizeClass, int bytes) {
        int position = freeLists[sizeClass];
        int rest = freeLength(position) - bytes;
        unlink(position, sizeClass);
        if (rest > 0) {
            addFree(position + (bytes >>> unitBits(position >>> OFFSET_BITS)), rest);
        }
        return markUsed(position, bytes);
    }

    private int markUsed(int position, int bytes) {
        storeLength(page(position), offset(position), bytes);
        used[position >>> OFFSET_BITS] += bytes;
        usedBytes += bytes;
        return position;
    }

    /** Frees a block. Its bytes from offset {@value #FREE_HEADER_BYTES} stay intact until it is reused. */
    void free(int position) {
        int number = position >>> OFFSET_BITS;
        int bytes = lengthBytes(position);
        used[number] -= bytes;
        usedBytes -= bytes;
        if (isDedicated(position)) {
            release(number);
        } else {
            addFree(position, bytes);
        }
    }

    private void addFree(int position, int bytes) {
        Bytes.putIntLe(page(position), offset(position), bytes << Byte.SIZE | FREE);
        if (isListed(position, bytes)) {
            link(position, SizeClasses.floor(bytes));
        }
    }

    /** Returns true if a free block belongs into a free list. */
    private boolean isListed(int position, int bytes) {
        return bytes >= FREE_HEADER_BYTES
                && (position >>> OFFSET_BITS != evacuatingPage || (position & OFFSET_MASK) > withdrawn);
    }

    /** Makes room for {@code bytes} at {@link #top}. */
    private void openPage(int bytes) {
        int firstBytes = MIN_PAGE_BYTES - ARRAY_HEADER_BYTES;
        if (count > 0 && currentPage == 0 && pages[0].length < firstBytes) {
            int length = pages[0].length;
            while (length < top + bytes) {
                length += length / 2 & -Long.BYTES;
            }
            length = Math.min(firstBytes, length);
            byte[] longer = Arrays.copyOf(pages[0], length);
            capacityBytes += length - pages[0].length;
            pages[0] = longer;
            if (top + bytes <= length) {
                return;
            }
        }
        boolean first = count == 0;
        int length = first ? Math.max(FIRST_PAGE_BYTES, powerOfTwo(firstOffset(0) + bytes)) : nextPageBytes();
        int number = add(preallocator.take(length));
        if (!first && top < pages[currentPage].length) { // free the rest of the previous page
            addFree(position(currentPage, top), pages[currentPage].length - top);
        }
        currentPage = number;
        top = firstOffset(number);
        preallocator.preallocate(nextPageBytes());
    }

    /** Returns the offset of a page's first block. No block has position 0, which is {@link #NONE}. */
    private int firstOffset(int number) {
        return number == 0 ? 1 << unitBits(0) : 0;
    }

    private int nextPageBytes() {
        int unitBits = unitBits(releasedCount == 0 ? Math.min(count, maxPages - 1) : releasedPages[releasedCount - 1]);
        int maxBytes = 1 << OFFSET_BITS + unitBits;
        boolean isWidened = narrowPages > 0 && unitBits == WIDE_UNIT_BITS; // it must hold any narrow page's blocks
        long share =
                isWidened ? maxBytes : Math.min(maxBytes, Math.max(MIN_PAGE_BYTES, capacityBytes / GROWTH_DIVISOR));
        return (int) Long.highestOneBit(share) - ARRAY_HEADER_BYTES;
    }

    private static int powerOfTwo(int atLeast) {
        return Integer.highestOneBit(atLeast - 1) << 1;
    }

    private int allocateDedicated(int bytes) {
        if (count == 0) {
            openPage(0); // the first page contains position NONE
        }
        int number = add(new byte[bytes]);
        used[number] = bytes;
        usedBytes += bytes;
        return number << OFFSET_BITS;
    }

    private int add(byte[] page) {
        if (releasedCount == 0 && count == pages.length) {
            if (count == maxPages) {
                throw new TableFullError(maxPages);
            }
            int length = Math.min(maxPages, Math.max(1, count * 2));
            used = Arrays.copyOf(used, length);
            byte[][] more = Arrays.copyOf(pages, length);
            Arrays.fill(more, count, length, RELEASED);
            pages = more;
        }
        int number = releasedCount == 0 ? count++ : releasedPages[--releasedCount];
        pages[number] = page;
        used[number] = 0;
        capacityBytes += page.length;
        return number;
    }

    private void release(int number) {
        if (releasedCount == releasedPages.length) {
            releasedPages = Arrays.copyOf(releasedPages, Math.max(4, releasedCount * 2));
        }
        capacityBytes -= pages[number].length;
        pages[number] = RELEASED;
        releasedPages[releasedCount++] = number;
    }

    void write(CheckpointWriter out) {
        out.number(count);
        for (int number = 0; number < count; number++) {
            out.block(pages[number]);
        }
        out.block(used);
        out.block(releasedPages);
        out.number(releasedCount);
        out.number(currentPage);
        out.number(top);
        out.number(evacuatingPage);
        out.number(withdrawn);
        out.block(freeLists);
        out.number(capacityBytes);
        out.number(usedBytes);
    }

    void read(CheckpointReader in) {
        count = in.length();
        pages = new byte[count][];
        for (int number = 0; number < count; number++) {
            int at = number;
            in.byteBlock(page -> pages[at] = page);
        }
        in.intBlock(ints -> used = Arrays.copyOf(ints, count));
        in.intBlock(ints -> releasedPages = ints);
        releasedCount = in.count();
        currentPage = in.count();
        top = in.count();
        evacuatingPage = (int) in.number();
        withdrawn = in.count();
        in.intBlock(ints -> freeLists = ints);
        capacityBytes = in.number();
        usedBytes = in.number();
    }

    /** Converts all blocks in place after a checkpoint of format 3 was read, and rebuilds the free lists. */
    void convert(Format3Entries old) {
        freeLists = NO_INTS;
        for (int number = 0; number < count; number++) {
            byte[] page = pages[number];
            int end = number == currentPage ? top : page.length;
            for (int at = firstOffset(number); at < end; ) {
                int stored = old.lengthBytes(page, at);
                int bytes = stored == 0 ? page.length : stored;
                if (old.isFree(page, at)) {
                    addFree(position(number, at), bytes);
                } else {
                    old.convert(page, at, bytes);
                    storeLength(page, at, stored);
                }
                at += bytes;
            }
        }
    }

    private void link(int position, int sizeClass) {
        if (sizeClass >= freeLists.length) {
            freeLists = Arrays.copyOf(freeLists, sizeClass + 1);
        }
        byte[] page = page(position);
        int at = offset(position);
        int next = freeLists[sizeClass];
        Bytes.putIntLe(page, at + NEXT_AT, next);
        Bytes.putIntLe(page, at + PREVIOUS_AT, NONE);
        if (next != NONE) {
            Bytes.putIntLe(page(next), offset(next) + PREVIOUS_AT, position);
        }
        freeLists[sizeClass] = position;
    }

    private void unlink(int position, int sizeClass) {
        byte[] page = page(position);
        int at = offset(position);
        int next = Bytes.intLe(page, at + NEXT_AT);
        int previous = Bytes.intLe(page, at + PREVIOUS_AT);
        if (previous == NONE) {
            freeLists[sizeClass] = next;
        } else {
            Bytes.putIntLe(page(previous), offset(previous) + NEXT_AT, next);
        }
        if (next != NONE) {
            Bytes.putIntLe(page(next), offset(next) + PREVIOUS_AT, previous);
        }
    }

    /**
     * Starts evacuating the sparsest page. The owner calls {@link #withdraw} on each of its blocks, moves those in use,
     * and then calls {@link #finishEvacuation}. Only one page is evacuated at a time.
     *
     * @return the position of the page's first block, or {@link #NONE} if no page is worth evacuating
     */
    int beginEvacuation() {
        if (capacityBytes - usedBytes < capacityBytes / SPARSE_DIVISOR
                || count - releasedCount < MIN_PAGES_TO_EVACUATE) {
            return NONE;
        }
        int sparsest = -1;
        int maxUnused = 0;
        for (int number = 1; number < count; number++) { // the first page contains position NONE
            int unused = pages[number].length - used[number];
            if (unused > maxUnused && unused > pages[number].length / SPARSE_DIVISOR && number != currentPage) {
                sparsest = number;
                maxUnused = unused;
            }
        }
        return sparsest < 0 ? NONE : evacuate(sparsest);
    }

    /** Returns true if the owner must widen pages before it allocates a block. The first page stays narrow. */
    boolean needsWidening() {
        return count - releasedCount > maxPages - SPARE_PAGES && narrowPages > 1;
    }

    /**
     * Starts evacuating the last narrow page, like {@link #beginEvacuation}. Its number is wide afterwards.
     *
     * @return the position of the page's first block, or {@link #NONE} if the page was widened without moving a block
     */
    int beginWidening() {
        // These arrays must not grow during a move, which an OutOfMemoryError would leave half done.
        freeLists = atLeast(freeLists, SizeClasses.floor(1 << OFFSET_BITS + NARROW_UNIT_BITS));
        releasedPages = atLeast(releasedPages, maxPages);
        int number = narrowPages - 1;
        if (number == currentPage) {
            openPage(0);
        } else if (number >= count || pages[number].length == 0 || isDedicated(number << OFFSET_BITS)) {
            narrowPages--;
            return NONE;
        }
        return evacuate(number);
    }

    private static int[] atLeast(int[] array, int length) {
        return array.length < length ? Arrays.copyOf(array, length) : array;
    }

    private int evacuate(int number) {
        evacuatingPage = number;
        withdrawn = -1;
        return number << OFFSET_BITS;
    }

    /**
     * Excludes a block of the evacuated page from reuse, and returns true if it is in use. Later blocks may still be
     * allocated and then moved again, because a page has too many to withdraw at once.
     */
    boolean withdraw(int position) {
        boolean isFree = isFree(position);
        if (isFree && isListed(position, freeLength(position))) {
            unlink(position, SizeClasses.floor(freeLength(position)));
        }
        withdrawn = position & OFFSET_MASK;
        return !isFree;
    }

    /** Returns the next block in the same page, or {@link #NONE}. */
    int next(int position) {
        int next = offset(position) + (isFree(position) ? freeLength(position) : lengthBytes(position));
        return next >= page(position).length ? NONE : position(position >>> OFFSET_BITS, next);
    }

    private boolean isDedicated(int position) {
        return storedLength(page(position), offset(position)) == 0;
    }

    private boolean isFree(int position) {
        return page(position)[offset(position)] == (byte) FREE;
    }

    /** Releases the evacuated page, which must be unused. */
    void finishEvacuation() {
        if (used[evacuatingPage] != 0) {
            throw new IllegalStateException(used[evacuatingPage] + " bytes are in use");
        }
        release(evacuatingPage);
        if (evacuatingPage == narrowPages - 1) {
            narrowPages--;
        }
        evacuatingPage = -1;
    }
}
