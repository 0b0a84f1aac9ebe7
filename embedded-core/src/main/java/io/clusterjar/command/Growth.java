package io.clusterjar.command;

import io.clusterjar.base.Memory;
import io.clusterjar.store.Value;
import org.jspecify.annotations.Nullable;

/**
 * A memory guard for a collection that a command builds, which can be much larger than the request. It checks for free
 * memory each time the collection has doubled. Small collections are never checked.
 */
public final class Growth {
    /** Approximate overhead per element. */
    private static final int ELEMENT_BYTES = 48;

    private final Call call;
    private final @Nullable Value made;
    private final boolean stays;
    private long grantedBytes = Memory.SMALL_BYTES;
    private long addedBytes;
    private long nextLookBytes = Memory.SMALL_BYTES;

    private Growth(Call call, @Nullable Value made, boolean stays) {
        this.call = call;
        this.made = made;
        this.stays = stays;
    }

    /** Creates a budget for a value that will be stored. */
    public static Growth toStore(Call call, Value made) {
        return new Growth(call, made, true);
    }

    /** Creates a budget for temporary elements. The value is null if they are not collected in a {@link Value}. */
    public static Growth toReply(Call call, @Nullable Value made) {
        return new Growth(call, made, false);
    }

    /**
     * Accounts for an element, which can be a duplicate.
     *
     * @throws CommandError if memory is exhausted; the keyspace is still unchanged
     */
    public void add(int lengthBytes) {
        addedBytes += lengthBytes + ELEMENT_BYTES;
        if (addedBytes >= nextLookBytes) {
            look();
        }
    }

    private void look() {
        nextLookBytes = addedBytes + Memory.SMALL_BYTES;
        long takenBytes = made == null ? addedBytes : made.memoryBytes();
        if (takenBytes < grantedBytes) {
            return;
        }
        if (stays) {
            call.claim(takenBytes);
        } else if (!call.obeysMaster() && !call.lends(takenBytes)) {
            throw CommandError.outOfMemory();
        }
        grantedBytes = 2 * takenBytes;
    }
}
