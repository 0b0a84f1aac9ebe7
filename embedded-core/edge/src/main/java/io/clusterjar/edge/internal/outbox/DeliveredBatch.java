package io.clusterjar.edge.internal.outbox;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive events of one sender that the central server has acknowledged. Without events, it only records a cursor.
 *
 * <pre>
 * '1' SENDER FROM COUNT LAST-ID CHECKSUM EVENTS (ID WORDS (LENGTH BYTES)...)...    as DataOutput writes them
 * </pre>
 *
 * @param from the sender's count after its previous batch
 * @param end the sender's cursor after this batch
 */
record DeliveredBatch(String sender, long from, Cursor end, List<Event> events) {
    private static final int VERSION = '1';

    static DeliveredBatch empty(String sender, Cursor cursor) {
        return new DeliveredBatch(sender, cursor.count(), cursor, List.of());
    }

    /** Returns the count that precedes the first event. It exceeds {@link #from} after a call without a reply. */
    long first() {
        return end.count() - events.size();
    }

    long lengthBytes() {
        return events.stream().mapToLong(Event::lengthBytes).sum();
    }

    /** Returns the events from index {@code start} to before {@code limit}, which must be higher. */
    DeliveredBatch slice(int start, int limit) {
        Event last = events.get(limit - 1);
        return new DeliveredBatch(
                sender,
                start == 0 ? from : first() + start,
                new Cursor(first() + limit, last.id(), last.checksum()),
                events.subList(start, limit));
    }

    /** Returns the part that follows a count below that of {@link #end}. */
    DeliveredBatch after(long count) {
        return count <= first() ? this : slice((int) (count - first()), events.size());
    }

    /** Returns true if {@code next} continues this batch, and both fit into one call. */
    boolean canJoin(DeliveredBatch next) {
        return sender.equals(next.sender)
                && next.first() == end.count()
                && events.size() + next.events.size() <= Batch.MAX_EVENTS
                && lengthBytes() + next.lengthBytes() <= Batch.MAX_BYTES;
    }

    DeliveredBatch join(DeliveredBatch next) {
        List<Event> both = new ArrayList<>(events);
        both.addAll(next.events);
        return new DeliveredBatch(sender, from, next.end, both);
    }

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            out.writeUTF(sender);
            out.writeLong(from);
            out.writeLong(end.count());
            out.writeUTF(end.lastId());
            out.writeLong(end.checksum());
            out.writeInt(events.size());
            for (Event event : events) {
                out.writeUTF(event.id());
                out.writeInt(event.fields().size());
                for (byte[] word : event.fields()) {
                    out.writeInt(word.length);
                    out.write(word);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Decodes the result of {@link #encode}, or throws an {@link IllegalArgumentException}. */
    static DeliveredBatch decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            if (in.readByte() != VERSION) {
                throw new IOException("unknown format version");
            }
            String sender = in.readUTF();
            long from = in.readLong();
            Cursor end = new Cursor(in.readLong(), in.readUTF(), in.readLong());
            List<Event> events = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                String id = in.readUTF();
                List<byte[]> fields = new ArrayList<>();
                for (int words = in.readInt(); words > 0; words--) {
                    int length = in.readInt();
                    if (length > in.available()) {
                        throw new IOException("a value exceeds the batch");
                    }
                    fields.add(in.readNBytes(length));
                }
                events.add(new Event(id, fields));
            }
            return new DeliveredBatch(sender, from, end, events);
        } catch (IOException e) {
            throw new IllegalArgumentException("this version cannot read a batch of delivered events: " + e, e);
        }
    }
}
