package io.clusterjar.engine.site.election;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.request.Waiters;
import io.clusterjar.engine.site.rules.Answer;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.Copy;
import io.clusterjar.engine.site.rules.CopyPosition;
import io.clusterjar.engine.site.rules.MasterRules;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.util.NodeLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Carries the messages of {@link MasterRules}. Those to the replicas are arguments of {@code REPLCONF GETACK}. They are
 * thus ordered with the writes, and other servers ignore them. Confined to the node's thread.
 */
public final class MasterFeed implements MasterRules.Feed {
    /** Asks for an fsync, and an acknowledgement after it. */
    static final String FSYNC = "fsync";
    /** Precedes the position of the master at this point of the stream. */
    static final String TERM = "term ";

    /** The time for which the request of a replica waits for the term to begin. The replica then retries. */
    private static final long FOLLOW_TIMEOUT_MS = 2000;

    private final NodeLog log;
    private final Replication replication;
    private final Copy copy;
    private final MasterRules rules;
    private final Waiters joiners;
    private final Runnable onTermEnded;
    private final Map<Long, Connection> links = new LinkedHashMap<>();

    public MasterFeed(Engine engine, Replication replication, Copy copy, Runnable onTermEnded) {
        ServerConfig config = engine.env().config();
        log = engine.env().log();
        this.replication = replication;
        this.copy = copy;
        this.onTermEnded = onTermEnded;
        joiners = new Waiters(engine.blockedClients());
        rules = new MasterRules(copy, this, config.edge().siteCopies(), config::isInjected);
    }

    public MasterRules rules() {
        return rules;
    }

    public void onTick() {
        rules.onTick();
        links.forEach((link, replica) -> {
            if (replica.pollKeepalive()) {
                rules.onTransfer(link);
            }
        });
    }

    /** Handles {@link SiteRequest#FOLLOW}, or throws a {@link CommandError} if the replica must not follow. */
    public void admit(Connection replica, List<String> arguments) {
        long link = replica.id();
        Answer.Refusal refusal = rules.onFollow(
                link,
                new Answer.Follow(
                        Term.parseIds(arguments.get(0)).get(0),
                        Ballot.parse(arguments.get(1)),
                        CopyPosition.parse(arguments.get(2))));
        if (refusal != null) {
            throw new CommandError("NOMASTERLINK " + refusal.describe());
        } else if (links.put(link, replica) == null) {
            replica.onClosed(() -> {
                links.remove(link);
                rules.onClosed(link);
            });
        }
    }

    /** Replies to an admitted replica with this master's position, once the term has begun. */
    public CallOutcome awaitTerm(EngineCall call) {
        return joiners.await(
                call,
                FOLLOW_TIMEOUT_MS,
                () -> rules.isActive() ? CopyPosition.format(copy.position()) : null,
                () -> "NOMASTERLINK This master does not know yet whether its data is the newest");
    }

    /** Returns true for the connection of a replica that was admitted to a term that has ended. */
    public boolean isOutdated(Connection replica) {
        return links.containsKey(replica.id()) && !rules.hasLink(replica.id());
    }

    @Override
    public long offset() {
        return replication.offset();
    }

    @Override
    public long fsyncedOffset() {
        return replication.fsyncedOffset();
    }

    @Override
    public void sendTerm(CopyPosition position) {
        replication.sendGetAck(TERM + CopyPosition.format(position));
    }

    @Override
    public void sendFsync() {
        replication.scheduleGetAck(FSYNC);
    }

    @Override
    public void onBegun(Term term) {
        log.notice("Term " + term + " begins");
        joiners.check();
    }

    @Override
    public void onEnded(boolean served) {
        if (served) {
            onTermEnded.run();
            replication.disconnectReplicas();
        }
        joiners.failAll("NOMASTERLINK The term has ended");
    }
}
