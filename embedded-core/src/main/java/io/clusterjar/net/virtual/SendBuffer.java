package io.clusterjar.net.virtual;

/**
 * The data written to a virtual stream in this iteration, and its flow control state. Sending transfers ownership of
 * the array. Confined to the writer's loop unless noted.
 */
final class SendBuffer {
    private static final int FIRST_BYTES = 512;

    private byte[] bytes = Segment.NOTHING;
    private int lengthBytes;
    private long sentBytes;
    private boolean drainExpected;
    private volatile boolean drainWanted;
    /** Bytes consumed by the peer's handler. Written on the peer's loop. */
    private volatile long takenBytes;

    boolean isEmpty() {
        return lengthBytes == 0;
    }

    /** Returns the buffered bytes plus those in flight beyond the window. */
    long queuedBytes() {
        return lengthBytes + Math.max(0, sentBytes - takenBytes - Pipe.WINDOW_BYTES);
    }

    void append(Lane lane, byte[] from, int offset, int length) {
        if (bytes.length - lengthBytes < length) {
            grow(lane, length);
        }
        System.arraycopy(from, offset, bytes, lengthBytes, length);
        lengthBytes += length;
    }

    private void grow(Lane lane, int length) {
        int needed = Math.addExact(lengthBytes, length);
        byte[] larger = lane.buffer(Math.max(needed, Math.max(FIRST_BYTES, doubled(lengthBytes))));
        System.arraycopy(bytes, 0, larger, 0, lengthBytes);
        if (bytes.length > 0) {
            lane.recycle(bytes);
        }
        bytes = larger;
    }

    private static int doubled(int size) {
        return size > Integer.MAX_VALUE / 2 - 8 ? Integer.MAX_VALUE - 8 : size * 2;
    }

    /** Removes all buffered data as one segment. */
    Segment takeFor(Pipe pipe) {
        Segment segment = new Segment(pipe, Segment.Kind.DATA, bytes, lengthBytes);
        sentBytes += lengthBytes;
        bytes = Segment.NOTHING;
        lengthBytes = 0;
        if (queuedBytes() > 0) {
            drainExpected = true;
            drainWanted = true;
        }
        return segment;
    }

    /**
     * Records bytes consumed by the peer, and returns true if the writer awaits a drain. Called only on the peer's
     * loop.
     */
    boolean taken(int count) {
        long taken = takenBytes + count;
        takenBytes = taken;
        return drainWanted;
    }

    /** Returns true once each time that a backlog has drained. */
    boolean isDrained() {
        if (!drainExpected || queuedBytes() > 0) {
            return false;
        }
        drainExpected = false;
        drainWanted = false;
        return true;
    }

    @Override
    public String toString() {
        return sentBytes + " bytes sent";
    }

    void drop() {
        lengthBytes = 0;
    }
}
