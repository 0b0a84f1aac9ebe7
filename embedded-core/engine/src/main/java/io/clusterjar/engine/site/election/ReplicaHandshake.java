package io.clusterjar.engine.site.election;

import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.replication.ReplicationGuard;
import io.clusterjar.engine.replication.ReplicationGuard.Handshake;
import io.clusterjar.engine.replication.ReplicationGuard.Handshake.Step;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.Answer;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.CopyPosition;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.Election;
import io.clusterjar.engine.site.rules.ReplicaRules;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Carries the messages of {@link ReplicaRules} over the link to the master. A master that keeps no position, such as a
 * real server, is followed as in Redis. Confined to the node's thread.
 */
public final class ReplicaHandshake implements ReplicationGuard.Replica {
    /** The replies list nodes. */
    private static final int MAX_REPLY_BYTES = 4096;

    private final Engine engine;
    private final Replication replication;
    private final AppendOnlyFile aof;
    private final ReplicaRules rules;
    private final Election election;
    private final ElectionHost host;
    /** The offset whose fsync the master waits for, or -1. */
    private long awaitedOffset = -1;

    public ReplicaHandshake(
            Engine engine, Replication replication, AppendOnlyFile aof, ReplicaRules rules, ElectionHost host) {
        this.engine = engine;
        this.replication = replication;
        this.aof = aof;
        this.rules = rules;
        this.host = host;
        election = host.election();
    }

    @Override
    public boolean mayConnect() {
        return election.mayConnect();
    }

    /** Returns the requests of a new connection. */
    public Handshake newAttempt() {
        return new Attempt();
    }

    private final class Attempt implements Handshake {
        private boolean hasOffer;

        @Override
        public int maxReplyBytes() {
            return MAX_REPLY_BYTES;
        }

        @Override
        public List<String> firstRequest() {
            rules.onConnecting();
            awaitedOffset = -1;
            return SiteRequest.STATUS.command();
        }

        @Override
        public Step onReply(RespValue reply) {
            boolean isFirst = !hasOffer;
            hasOffer = true;
            return isFirst ? onFirstReply(Handshake.text(reply)) : onSecondReply(Handshake.text(reply));
        }
    }

    private Step onFirstReply(String reply) {
        if (reply.startsWith("-" + SiteRequest.UNSUPPORTED)) {
            return Step.SYNCHRONISE;
        }
        try {
            CopyStatus offer = CopyStatus.parse(reply);
            if (!election.hold().allowsFollowing(offer)) {
                return Step.refuse("Waiting for the other copies, which may have newer data than the master");
            }
            Answer answer =
                    rules.onOffer(offer, host.id(), engine.dataset().databases().size() > 0);
            if (answer instanceof Answer.Follow request) {
                if (election.hold().allowsVote(offer.position())) {
                    host.onVote(offer.position());
                }
                return Step.ask(SiteRequest.FOLLOW.command(
                        request.id(), request.promise(), CopyPosition.format(request.position())));
            }
            return Step.refuse("Keeping my data: " + ((Answer.Refusal) answer).describe());
        } catch (IllegalArgumentException _) {
            return Step.refuse("Unexpected reply of the master: " + reply);
        } catch (UncheckedIOException e) {
            return Step.refuse("Cannot store the term of the master: " + e.getMessage());
        }
    }

    private Step onSecondReply(String reply) {
        try {
            CopyPosition position = reply.startsWith("-") ? null : CopyPosition.parse(reply);
            if (position == null) {
                return Step.refuse("Keeping my data: " + reply);
            }
            rules.onAccepted(position);
            return Step.SYNCHRONISE;
        } catch (IllegalArgumentException _) {
            return Step.refuse("Unexpected reply of the master: " + reply);
        }
    }

    @Override
    public boolean acceptsSnapshot(long offset) {
        return rules.acceptsSnapshot(offset);
    }

    @Override
    public void onDataDiscarded() {
        rules.onDataDiscarded();
    }

    @Override
    public void onSnapshotLoaded() {
        rules.onSnapshotLoaded();
        engine.dataset().watchedKeys().invalidateAll();
        election.hold().end();
    }

    @Override
    public void onConnected() {
        if (rules.onConnected()) {
            replication.acknowledge(); // the master then sends its term
        } else {
            election.hold().end();
        }
    }

    @Override
    public boolean onGetAck(String argument) {
        if (argument.equals(MasterFeed.FSYNC)) {
            awaitedOffset = replication.receivedOffset();
            aof.requestFsync(awaitedOffset);
            return !engine.env()
                    .config()
                    .edge()
                    .confirmsReplies(); // that master needs only the acknowledgement after the fsync

        } else if (argument.startsWith(MasterFeed.TERM)) {
            CopyPosition position = CopyPosition.parse(argument.substring(MasterFeed.TERM.length()));
            if (position != null && rules.onTerm(position)) {
                election.hold().end();
            }
        }
        return true;
    }

    /** Acknowledges an fsync that the master waits for. */
    public void onFsynced() {
        if (awaitedOffset >= 0 && replication.isReplica()) {
            awaitedOffset = replication.fsyncedOffset() >= awaitedOffset ? -1 : awaitedOffset;
            replication.acknowledge();
        }
    }

    @Override
    public @Nullable String ackedTerm() {
        Ballot term = rules.ackedTerm();
        return term.equals(Ballot.NONE) ? null : term.toString();
    }
}
