package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The requests with which a driver moves slots between the masters of a site. Each is one option of {@code REPLCONF}. A
 * request that names a {@link SlotMove} fails unless the node has that move in the expected stage, so a late or repeated
 * request is harmless. Unless stated otherwise, the reply is the node's {@link SlotRecord}.
 */
public enum SlotRequest {
    /** {@code NUMBER GOAL SLOTS}: stores a later goal. Creates the record if the master has exactly these slots. */
    GOAL,
    /** {@code NUMBER GOAL}: makes a free node the master of a new shard without slots. */
    FOUND,
    /** {@code TIMEOUT_MS}: returns the record as of the request, once every later term is certain to have it. */
    COMMIT,
    /** {@code TIMEOUT_MS}: like {@link #COMMIT}, but also waits for as many copies as confirm a client's write. */
    CONFIRM,
    /** {@code SERIAL}: keeps moves up to this serial from beginning. Always writes the record. */
    FENCE,
    /** {@code SLOTS}: returns the first of these slots whose keys fit into one move. */
    MEASURE,
    /** {@code SERIAL SOURCE MERGE SLOTS}: begins a move at the target, with a higher serial. */
    RESERVE,
    /** {@code MOVE}: begins a move at the source. */
    FREEZE,
    /**
     * {@code ID PARTS}: returns a token for reading the keys of a move, or the definitions if the ID is empty. Large
     * values are split if {@code PARTS} is true.
     */
    EXPORT,
    /** {@code ID}: returns a token for writing the same. Discards what earlier attempts have written. */
    IMPORT,
    /** {@code TOKEN INDEX}: returns the next chunk, which is empty at the end. */
    READ,
    /** {@code TOKEN INDEX}, and a chunk: applies the chunk. */
    WRITE,
    /** {@code ID}: makes the target the owner. */
    ACCEPT,
    /** {@code ID NODE}: makes the source redirect to the target's master. */
    HAND,
    /** {@code ID NODE}: ends a move at the source, and deletes its keys. */
    RELEASE,
    /** {@code ID STAGE}: ends a move at the target. */
    FINISH,
    /** {@code ID}: makes the target refuse the slots. */
    CANCEL,
    /** {@code ID}: ends a move at the source, which serves the slots again. */
    THAW,
    /** {@code SLOTS}: makes a master the owner of slots that no master claims. */
    TAKE,
    /** {@code SHARD SLOTS}: deletes slots that a later shard owns. A master that has no others becomes a free node. */
    YIELD,
    /** {@code SHA}: returns some of the cached scripts whose SHA-1 is higher, as pairs of SHA-1 and source. */
    SCRIPTS,
    /** {@code SLOTS}: returns a {@link SlotWeight}. A node in any role replies. */
    WEIGH;

    /** The code of an error after which the same change can be attempted again. */
    public static final String REPEAT = "TRYAGAIN";

    public static final String OPTION = "clusterjar-slots";

    /** Returns the command. An argument contains no space. */
    public List<String> command(Object... arguments) {
        return List.of(
                "REPLCONF",
                OPTION,
                name() + Arrays.stream(arguments).map(each -> " " + each).collect(Collectors.joining()));
    }

    /** Returns a {@link #WRITE}. */
    public static byte[][] write(String token, long index, byte[] chunk) {
        List<String> words = WRITE.command(token, index);
        return new byte[][] {
            Bytes.latin1(words.get(0)),
            Bytes.latin1(words.get(1)),
            Bytes.latin1(words.get(2)),
            Bytes.latin1("chunk"),
            chunk
        };
    }
}
