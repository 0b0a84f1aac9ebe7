package io.clusterjar.engine.replication;

import io.clusterjar.engine.client.RespLink;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.profile.PersistenceFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a {@link MasterLink} until {@code PSYNC} is answered. They follow Redis' {@code syncWithMaster}, and a
 * {@link ReplicationGuard} can add further ones.
 */
final class MasterHandshake {
    /** The prefix of the failure reason when the master rejects {@code AUTH}. */
    static final String AUTH_FAILED = "Unable to AUTH to MASTER: ";

    private final MasterLink link;
    private final MasterLink.Owner owner;
    private final Address master;
    private final RespLink requests;
    private final ReplicationGuard.@Nullable Handshake guard;
    private boolean psyncSent;

    MasterHandshake(MasterLink link, MasterLink.Owner owner, Stream stream) {
        this.link = link;
        this.owner = owner;
        master = link.master();
        requests = new RespLink(stream, new HandshakeListener());
        guard = owner.newHandshake();
    }

    void start(Stream opened) {
        requests.onOpen(opened);
        request(Step.PING, "PING");
    }

    void close() {
        requests.detach();
    }

    boolean psyncSent() {
        return psyncSent;
    }

    void onData(Stream from, byte[] bytes, int offset, int length) {
        requests.onData(from, bytes, offset, length);
        int limit = guard == null ? MasterLink.MAX_LINE_BYTES : guard.maxReplyBytes();
        if (link.state() == MasterLink.State.HANDSHAKE && requests.bufferedBytes() > limit) {
            link.drop("line of more than " + limit + " bytes from master " + master);
        }
    }

    /** The requests of the handshake. */
    private enum Step {
        PING,
        AUTH,
        MASTER_ID,
        OPTION,
        LAST_OPTION,
        GUARD,
        PSYNC
    }

    private void request(Step step, String... args) {
        requests.submit(new RespLink.Request() {
            @Override
            public void write(RespWriter out) {
                MasterLink.command(out, args);
            }

            @Override
            public void onReply(RespValue reply, int missing) {
                if (link.state() == MasterLink.State.HANDSHAKE) {
                    onHandshakeReply(step, reply);
                }
            }
        });
    }

    private void onHandshakeReply(Step step, RespValue reply) {
        switch (step) {
            case PING -> onPingReply(reply);
            case AUTH -> onAuthReply(reply);
            case MASTER_ID -> onMasterIdReply(reply);
            case OPTION -> {} // an old master may not know the option
            case LAST_OPTION -> {
                if (guard == null) {
                    request(Step.PSYNC, psync());
                } else {
                    request(Step.GUARD, guard.firstRequest().toArray(new String[0]));
                }
            }
            case GUARD -> follow(Objects.requireNonNull(guard).onReply(reply));
            case PSYNC -> link.onPsyncReply(ReplicationGuard.Handshake.text(reply), requests.detach());
        }
    }

    private void follow(ReplicationGuard.Handshake.Step next) {
        if (!next.refusal().isEmpty()) {
            link.drop(next.refusal());
        } else if (!next.request().isEmpty()) {
            request(Step.GUARD, next.request().toArray(new String[0]));
        } else {
            request(Step.PSYNC, psync());
        }
    }

    private void onPingReply(RespValue reply) {
        boolean alive = reply instanceof RespValue.Status
                || reply instanceof RespValue.ErrorReply error
                        && (error.code().equals("NOAUTH")
                                || error.code().equals("NOPERM")
                                || error.text().startsWith("ERR operation not permitted"));
        if (!alive) {
            link.drop("Error reply to PING from master: '" + ReplicationGuard.Handshake.text(reply) + "'");
            return;
        }
        owner.log().progress("Master replied to PING, replication can continue...");
        String password = owner.config().text(ConfigKey.MASTERAUTH);
        if (!password.isEmpty()) {
            String user = owner.config().text(ConfigKey.MASTERUSER);
            String[] args = user.isEmpty() ? new String[] {"AUTH", password} : new String[] {"AUTH", user, password};
            request(Step.AUTH, args);
        }
        if (owner.expectedMasterId() != null) {
            request(Step.MASTER_ID, "CLUSTER", "MYID");
        }

        request(Step.OPTION, "REPLCONF", "listening-port", Integer.toString(announcedPort()));
        String ip = announcedHost();
        if (!ip.isEmpty()) {
            request(Step.OPTION, "REPLCONF", "ip-address", ip);
        }
        ServerProfile profile = owner.config().profile();
        String nodeId = profile.has(ClusterFeature.SHUTDOWN_FAILOVER) ? owner.clusterNodeId() : null;
        if (nodeId != null) {
            request(Step.OPTION, "REPLCONF", "SET-CLUSTER-NODE-ID", nodeId);
        }

        boolean sendsVersion = profile.has(PersistenceFeature.REPLICA_VERSION);
        request(sendsVersion ? Step.OPTION : Step.LAST_OPTION, "REPLCONF", "capa", "eof", "capa", "psync2");
        if (sendsVersion) {
            request(Step.LAST_OPTION, "REPLCONF", "version", profile.version());
        }
    }

    /**
     * Returns the host that the master must list, or an empty string for the source address. In a test cluster, a link
     * to a local host has a loopback source, where a real server's link has that host.
     */
    private String announcedHost() {
        ServerConfig config = owner.config();
        String host = config.text(config.announcedHostKey());
        String configured = config.text(ConfigKey.REPLICA_ANNOUNCE_IP);
        return configured.isEmpty() && config.localHosts().contains(host) ? host : configured;
    }

    private int announcedPort() {
        ServerConfig config = owner.config();
        int announced = config.integer(ConfigKey.REPLICA_ANNOUNCE_PORT);
        boolean tls = config.flag(ConfigKey.TLS_REPLICATION) && config.integer(ConfigKey.TLS_PORT) != 0;
        return announced != 0 ? announced : config.integer(tls ? ConfigKey.TLS_PORT : ConfigKey.PORT);
    }

    private String[] psync() {
        psyncSent = true;
        String next = Long.toString(owner.nextOffset());
        owner.log()
                .progress(
                        owner.nextOffset() < 0
                                ? "Partial resynchronization not possible (no cached master)"
                                : "Trying a partial resynchronization (request " + owner.replicationId() + ":" + next
                                        + ").");
        return owner.isFailoverInProgress()
                ? new String[] {"PSYNC", owner.replicationId(), next, "FAILOVER"}
                : new String[] {"PSYNC", owner.replicationId(), next};
    }

    private void onAuthReply(RespValue reply) {
        if (reply instanceof RespValue.ErrorReply) {
            String error = ReplicationGuard.Handshake.text(reply);
            int echo = error.indexOf(", with args beginning with"); // a master without AUTH quotes the password
            link.drop(AUTH_FAILED + (echo < 0 ? error : error.substring(0, echo)));
        }
    }

    private void onMasterIdReply(RespValue reply) {
        String expected = owner.expectedMasterId();
        if (reply instanceof RespValue.Bulk id && !id.text().equals(expected)) {
            link.drop("The node at " + master + " is no longer my master " + expected + ". Keeping my data");
        }
    }

    /** Handshake callbacks. {@code onEnd} is empty because the link receives the stream's close event directly. */
    private final class HandshakeListener implements RespLink.Owner {
        @Override
        public void onEnd(CloseCause cause) {}

        @Override
        public void onProtocolError(RespProtocolException error) {
            link.drop("protocol error from master " + master + ": " + error.getMessage());
        }
    }
}
