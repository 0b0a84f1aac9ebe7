package io.clusterjar.engine.persistence.aof.checked;

/**
 * The position of an edge node's data in the history of its shard, as its AOF stores it.
 *
 * @param term one line of text, which the AOF does not interpret; empty if the position is unknown
 * @param offset the replication offset after the last write
 */
public record AofStamp(String term, long offset) {
    public static final AofStamp NONE = new AofStamp("", 0);

    /** Supplies the stamps of a running node. */
    public interface Source {
        default AofStamp stamp() {
            return NONE;
        }

        /** Called for each command that is appended. Returns the offset of the stamp that includes it. */
        default long onWrite() {
            return 0;
        }
    }
}
