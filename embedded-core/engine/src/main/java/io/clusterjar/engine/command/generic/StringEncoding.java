package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;

/**
 * The encoding of strings in versions that store the key, and possibly the expiry time, in the value's object.
 *
 * <p>{@code OBJECT ENCODING} derives {@code embstr} or {@code raw} from the current key and TTL in Redis 8.8 and
 * Valkey. The real result can depend on earlier {@code RENAME}, {@code EXPIRE} and {@code PERSIST} commands.
 */
final class StringEncoding {
    /** The observed room for the key and the value together. */
    private static final int ROOM_BYTES = 41;

    private static final int LARGE_ROOM_BYTES = 113;
    /** Keys from this length have a longer header. */
    private static final int LONG_KEY_BYTES = 32;

    private StringEncoding() {}

    static String of(Call call, KeyEntry entry, StringValue value) {
        if (value.isInteger() || value.isMutable()) {
            return value.encoding();
        }
        int keyBytes = entry.key().length;
        boolean longKey = keyBytes >= LONG_KEY_BYTES;
        boolean large = call.has(KeyFeature.LARGE_EMBEDDED_STRINGS);
        int roomBytes = !large ? ROOM_BYTES : longKey ? LARGE_ROOM_BYTES - 2 : LARGE_ROOM_BYTES;
        if (entry.expireAtMs() != KeyEntry.NEVER && call.has(KeyFeature.EXPIRY_IN_OBJECT) && (large || !longKey)) {
            roomBytes -= Long.BYTES;
        }
        return value.lengthBytes() <= roomBytes - keyBytes ? "embstr" : "raw";
    }
}
