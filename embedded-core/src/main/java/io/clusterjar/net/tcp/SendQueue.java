package io.clusterjar.net.tcp;

import io.clusterjar.base.Fifo;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Outgoing bytes that the kernel has not yet accepted. Small amounts share one reusable buffer. Larger amounts form a
 * chain of chunks, so that growing the queue never copies it.
 */
final class SendQueue {
    private static final int FIRST_BUFFER_BYTES = 1024;
    private static final int PIECE_BYTES = 64 * 1024;

    private static final class Piece {
        private final byte[] bytes;
        private int end;

        Piece(byte[] bytes, int end) {
            this.bytes = bytes;
            this.end = end;
        }
    }

    private byte[] buffer = new byte[FIRST_BUFFER_BYTES];
    private int head;
    private int tail;
    /** The chunks after {@code buffer}, or null if there are none. */
    private @Nullable Fifo<Piece> more;

    private long moreBytes;

    long sizeBytes() {
        return tail - head + moreBytes;
    }

    boolean isEmpty() {
        return head == tail; // chunks exist only behind a non-empty buffer
    }

    void add(byte[] bytes, int offset, int length) {
        if (more != null || (buffer.length - tail < length && !makesRoom(length))) {
            addPieces(bytes, offset, length);
            return;
        }
        System.arraycopy(bytes, offset, buffer, tail, length);
        tail += length;
    }

    private boolean makesRoom(int length) {
        int pending = tail - head;
        if (length > PIECE_BYTES - pending) {
            return false;
        }
        byte[] to = buffer;
        if (pending + length > buffer.length / 2) {
            to = new byte[Math.min(PIECE_BYTES, Math.max(pending + length, buffer.length * 2))];
        }
        System.arraycopy(buffer, head, to, 0, pending);
        buffer = to;
        head = 0;
        tail = pending;
        return true;
    }

    /** Appends all bytes or none, so that an allocation failure cannot leave a gap in the stream. */
    private void addPieces(byte[] bytes, int offset, int length) {
        Piece last = more == null ? null : more.get(more.size() - 1);
        int fits = last == null ? 0 : Math.min(length, last.bytes.length - last.end);
        if (fits < length) {
            int rest = length - fits;
            Piece next = new Piece(new byte[Math.max(PIECE_BYTES, rest)], rest);
            System.arraycopy(bytes, offset + fits, next.bytes, 0, rest);
            follow(next);
        }
        if (last != null) {
            System.arraycopy(bytes, offset, last.bytes, last.end, fits);
            last.end += fits;
        }
        moreBytes += length;
        if (head == tail) {
            next();
        }
    }

    /** Appends the first {@code length} bytes without copying. The queue takes ownership of the array. */
    void take(byte[] bytes, int length) {
        if (length == 0) {
            return;
        }
        follow(new Piece(bytes, length));
        moreBytes += length;
        if (head == tail) {
            next();
        }
    }

    private void follow(Piece piece) {
        Fifo<Piece> pieces = more == null ? new Fifo<>() : more;
        pieces.add(piece);
        more = pieces;
    }

    /** Shrinks an empty buffer to its initial size. */
    void shrink() {
        if (isEmpty() && buffer.length > FIRST_BUFFER_BYTES) {
            buffer = new byte[FIRST_BUFFER_BYTES];
        }
    }

    /** Copies the next bytes into {@code to} without removing them. */
    void copyTo(ByteBuffer to) {
        to.put(buffer, head, Math.min(tail - head, to.remaining()));
    }

    /** Removes {@code count} of the bytes last copied by {@link #copyTo}. */
    void remove(int count) {
        head += count;
        if (head == tail) {
            next();
        }
    }

    private void next() {
        head = 0;
        tail = 0;
        if (more != null) {
            Piece piece = more.remove();
            buffer = piece.bytes;
            tail = piece.end;
            moreBytes -= piece.end;
            more = more.isEmpty() ? null : more;
        } else if (buffer.length > PIECE_BYTES) {
            buffer = new byte[FIRST_BUFFER_BYTES];
        }
    }
}
