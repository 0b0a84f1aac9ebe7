package io.clusterjar.engine.command.zset;

import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.store.SortedSetValue;

/** Writes members with optional scores: a flat array in RESP2, pairs in RESP3. */
final class ScoredReply implements SortedSetValue.Visitor {
    private final Reply reply;
    private final boolean withScores;
    private final boolean inPairs;

    ScoredReply(Reply reply, boolean withScores) {
        this.reply = reply;
        this.withScores = withScores;
        inPairs = withScores && reply.out().version() > 2;
    }

    void writeHeader(long count) {
        reply.array(withScores && !inPairs ? 2 * count : count);
    }

    @Override
    public boolean visit(byte[] member, double score) {
        if (inPairs) {
            reply.array(2);
        }
        reply.bulk(member);
        if (withScores) {
            reply.dbl(score);
        }
        return true;
    }
}
