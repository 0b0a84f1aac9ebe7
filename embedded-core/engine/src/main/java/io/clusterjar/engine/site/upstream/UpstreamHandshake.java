package io.clusterjar.engine.site.upstream;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.FailedCommand;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.replication.ReplicationGuard;
import java.util.List;

/** Asks a central server what it is, and refuses a cluster node. Confined to the node's thread. */
public final class UpstreamHandshake implements ReplicationGuard.Handshake {
    /** The reply to {@code HELLO} lists the server's modules. */
    private static final int MAX_REPLY_BYTES = 16 * 1024;

    private MasterIdentity identity = MasterIdentity.UNKNOWN;
    private boolean askedInfo;

    @Override
    public int maxReplyBytes() {
        return MAX_REPLY_BYTES;
    }

    @Override
    public List<String> firstRequest() {
        return List.of("HELLO", "2");
    }

    @Override
    public Step onReply(RespValue reply) {
        if (!askedInfo && reply instanceof RespValue.ErrorReply) {
            askedInfo = true;
            return Step.ask(List.of("INFO", "cluster"));
        }
        identity = askedInfo ? MasterIdentity.ofInfo(reply) : MasterIdentity.ofHello(reply);
        return identity.isCluster()
                ? Step.refuse(CLUSTER_REFUSED
                        + ", which has only the keys of its own slots. The replica keeps its data. Name a"
                        + " standalone server in replicaOf(..), clusterjar.edge.replica-of, --replica-of or replicaof")
                : Step.SYNCHRONISE;
    }

    /** Returns the remedy for a command of this server that the replica cannot execute. */
    public String adviceFor(FailedCommand failed, ServerConfig config) {
        return StopAdvice.of(failed, config, identity);
    }
}
