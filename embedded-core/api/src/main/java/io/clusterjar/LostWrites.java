package io.clusterjar;

import io.clusterjar.internal.findings.Findings;
import io.clusterjar.internal.findings.Loss;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * The immutable list of a deployment's lost writes, in the order of their acknowledgement.
 *
 * <p>The list has each write of a transaction or script, writes that the promoted replica skipped, and writes to a
 * writable replica that it later discards. It follows slot migrations by the first key of each command.
 *
 * <p>It does not list commands that changed nothing. Nor does it list writes whose keys had expired or been deleted,
 * unless the loss brings back an older value. For example, a lost {@code SET k new} is not listed after {@code DEL k},
 * unless the new master still has an older {@code k}. A popped, renamed or evicted key does not count as deleted.
 *
 * @see RedisDeployment#lostWrites()
 * @since 0.1.0
 */
public final class LostWrites extends AbstractList<LostWrite> implements RandomAccess {
    private static final int MAX_PRINTED = 10;

    private final List<LostWrite> writes;
    private final boolean complete;

    LostWrites(Findings findings) {
        writes = findings.lostWrites().stream().map(LostWrite::new).toList();
        complete = findings.complete();
    }

    /**
     * Returns false if further writes may have been lost: data was discarded that had writes which no longer fit in the
     * recording, a node has taken its data from a server outside the deployment, or a part of the cluster is outside
     * it. The listed writes are lost in any case.
     *
     * <p>The list is also incomplete once a replica has skipped or accepted more than 1,024 runs of writes, and
     * if the recording has overflowed and a slot migration was rolled back or has overwritten a key.
     */
    public boolean isComplete() {
        return complete;
    }

    @Override
    public LostWrite get(int index) {
        return writes.get(index);
    }

    @Override
    public int size() {
        return writes.size();
    }

    /** Returns a report with the number of lost writes, the first ten of them, and whether the list is incomplete. */
    @Override
    public String toString() {
        StringBuilder out = new StringBuilder(Loss.heading(size()));
        for (LostWrite write : writes.subList(0, Math.min(size(), MAX_PRINTED))) {
            out.append("\n  ").append(write.toString().replace("\n", "\n  "));
        }
        if (size() > MAX_PRINTED) {
            out.append("\n  and ").append(size() - MAX_PRINTED).append(" more");
        }
        return complete ? out.toString() : out + "\n" + Findings.INCOMPLETE;
    }
}
