package io.clusterjar.runtime.virtualnet;

/**
 * The data written to a virtual stream in this iteration, and its flow control state. Sending transfers ownership of
 * the array. Confined to the writer's loop unless noted.
 */
final class SendBuffer {
    private static final int INITIAL_BYTES = 512;

    private byte[] bytes = Segment.EMPTY;
    private int lengthBytes;
    private long sentBytes;
    private boolean drainExpected;
    private volatile boolean drainRequested;
    /** Bytes consumed by the peer's handler. Written on the peer's loop. */
    private volatile long acknowledgedBytes;

    boolean isEmpty() {
        return lengthBytes == 0;
    }

    /** Returns the buffered bytes plus those in flight beyond the window. */
    long queuedBytes() {
        return lengthBytes + Math.max(0, sentBytes - acknowledgedBytes - Pipe.WINDOW_BYTES);
    }

    void append(NetworkLoop loop, byte[] from, int offset, int length) {
        if (bytes.length - lengthBytes < length) {
            grow(loop, length);
        }
        System.arraycopy(from, offset, bytes, lengthBytes, length);
        lengthBytes += length;
    }

    private void grow(NetworkLoop loop, int length) {
        int needed = Math.addExact(lengthBytes, length);
        byte[] larger = loop.buffer(Math.max(needed, Math.max(INITIAL_BYTES, doubled(lengthBytes))));
        System.arraycopy(bytes, 0, larger, 0, lengthBytes);
        if (bytes.length > 0) {
            loop.recycle(bytes);
        }
        bytes = larger;
    }

    private static int doubled(int size) {
        return size > Integer.MAX_VALUE / 2 - 8 ? Integer.MAX_VALUE - 8 : size * 2;
    }

    /** Removes all buffered data as one segment. */
    Segment takeSegment(Pipe pipe) {
        Segment segment = new Segment(pipe, Segment.Kind.DATA, bytes, lengthBytes);
        sentBytes += lengthBytes;
        bytes = Segment.EMPTY;
        lengthBytes = 0;
        if (queuedBytes() > 0) {
            drainExpected = true;
            drainRequested = true;
        }
        return segment;
    }

    /**
     * Records bytes consumed by the peer, and returns true if the writer awaits a drain. Called only on the peer's
     * loop.
     */
    boolean acknowledge(int count) {
        long total = acknowledgedBytes + count;
        acknowledgedBytes = total;
        return drainRequested;
    }

    /** Returns true once each time that a backlog has drained. */
    boolean pollDrained() {
        if (!drainExpected || queuedBytes() > 0) {
            return false;
        }
        drainExpected = false;
        drainRequested = false;
        return true;
    }

    @Override
    public String toString() {
        return sentBytes + " bytes sent";
    }

    void discard() {
        lengthBytes = 0;
    }
}
