package io.clusterjar.edge.internal.outbox;

import io.clusterjar.engine.util.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * An event that is stored beside the keys of its write.
 *
 * <pre>
 * '1' ID (LENGTH BYTES)...    the format version, 36 characters, and each name and value after its big-endian int length
 * </pre>
 *
 * @param key the list that holds it
 * @param id a random UUID, by which the central server recognises a repetition
 */
public record KeyEvent(String key, String id, List<byte[]> fields) {
    static final int ID_LENGTH = 36;

    private static final byte VERSION = '1';

    /** Returns the stored form of a new event, given as names and values in turn. */
    public static byte[] encode(List<byte[]> fields) {
        ByteBuffer entry =
                ByteBuffer.allocate(1 + ID_LENGTH + Integer.BYTES * fields.size() + (int) Event.lengthBytes(fields));
        entry.put(VERSION).put(Bytes.latin1(UUID.randomUUID().toString()));
        fields.forEach(field -> entry.putInt(field.length).put(field));
        return entry.array();
    }

    /** Decodes an element of a list, or throws an {@link IllegalArgumentException}. */
    static KeyEvent decode(String key, byte[] stored) {
        ByteBuffer entry = ByteBuffer.wrap(stored);
        try {
            if (entry.get() == VERSION) {
                String id = Bytes.text(take(entry, ID_LENGTH));
                List<byte[]> fields = new ArrayList<>();
                do {
                    fields.add(take(entry, entry.getInt()));
                    fields.add(take(entry, entry.getInt()));
                } while (entry.hasRemaining());
                return new KeyEvent(key, id, fields);
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException(describeInvalid(key), e);
        }
        throw new IllegalArgumentException(describeInvalid(key));
    }

    private static byte[] take(ByteBuffer entry, int length) {
        if (length < 0 || length > entry.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] part = new byte[length];
        entry.get(part);
        return part;
    }

    private static String describeInvalid(String key) {
        return "the list " + key + " has an element that this version did not write. Remove it with LREM";
    }
}
