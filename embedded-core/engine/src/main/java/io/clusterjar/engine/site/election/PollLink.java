package io.clusterjar.engine.site.election;

import io.clusterjar.engine.client.RespLink;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.Transport;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.PollResult;
import io.clusterjar.engine.site.rules.PollResult.NoReport;
import io.clusterjar.engine.site.rules.PreVote;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection on which a copy asks another for its status. It takes the path and the credentials of a replica, so an
 * answer shows that this node could follow the other. Confined to the node's thread.
 */
final class PollLink implements RespLink.Owner {
    /** A firewall usually spares established connections, so only a new one shows that clients can still connect. */
    private static final int MAX_POLLS = 12;

    /** Receives the results, unless the link has been closed. */
    interface Receiver {
        void onResult(String id, PollResult result);

        /** Called when the connection has ended, or the other node has rejected the request or a certificate. */
        void onFailure(String id, boolean rejected);
    }

    private final String id;
    private final Address address;
    private final Receiver receiver;
    private final RespLink link;
    private boolean idle;
    private boolean unaccepted = true;
    private int polls;

    PollLink(Net net, ServerConfig config, String id, Address address, Receiver receiver) {
        this.id = id;
        this.address = address;
        this.receiver = receiver;
        Transport transport = config.flag(ConfigKey.TLS_REPLICATION) ? Transport.TLS : Transport.TCP;
        link = new RespLink(
                handler -> net.connect(new Listener(address, StreamPlane.REPLICATION, transport), handler), this);
        String password = config.text(ConfigKey.MASTERAUTH);
        String user = config.text(ConfigKey.MASTERUSER);
        if (!password.isEmpty()) { // if authentication is required and fails, so does the next request
            send(user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password), _ -> {});
        }
        send(List.of("CLUSTER", "MYID"), reply -> {
            if (reply instanceof RespValue.Bulk actual && !actual.text().startsWith(id)) {
                close();
                receiver.onResult(id, NoReport.UNREACHABLE);
            }
        });
    }

    /** Returns true if the next request to this address can use this connection. */
    boolean isReusable(Address current) {
        return idle && polls < MAX_POLLS && link.isOpen() && address.equals(current);
    }

    /** Returns true if the other machine has not accepted the connection. */
    boolean isUnaccepted() {
        return unaccepted;
    }

    void poll() {
        idle = false;
        polls++;
        send(SiteRequest.STATUS.command(PreVote.ARGUMENT), reply -> {
            idle = true;
            PollResult result = parse(reply);
            if (result != null) {
                receiver.onResult(id, result);
            } else {
                close(); // the next connection uses the current credentials
                receiver.onFailure(id, true);
            }
        });
    }

    private @Nullable PollResult parse(RespValue reply) {
        if (reply instanceof RespValue.ErrorReply error) {
            return switch (error.code()) {
                case "LOADING" -> NoReport.LOADING;
                case Admission.TWIN, Admission.UNDECIDED -> NoReport.UNREACHABLE;
                case "BUSY" -> NoReport.BUSY;
                default -> error.text().startsWith(SiteRequest.UNSUPPORTED) ? NoReport.FOREIGN : null;
            };
        }
        try {
            return reply instanceof RespValue.Status status ? parseStatus(status.text()) : null;
        } catch (IllegalArgumentException unreadable) {
            return null; // the replica's handshake reads the same status, and reports it
        }
    }

    private PollResult parseStatus(String text) {
        CopyStatus status = CopyStatus.parse(text);
        PreVote vote = PreVote.parse(text);
        return vote.id().equals(id) ? new PollResult.Report(status, vote) : NoReport.UNREACHABLE;
    }

    private void send(List<String> command, Consumer<RespValue> onReply) {
        link.submit(new RespLink.Request() {
            @Override
            public void write(RespWriter out) {
                out.array(command.size());
                command.forEach(out::bulk);
            }

            @Override
            public void onReply(RespValue reply, int remaining) {
                onReply.accept(reply);
            }
        });
    }

    void close() {
        if (!idle) {
            link.stream().reset(); // an orderly close would wait for a silent peer
        }
        link.close();
    }

    @Override
    public void onOpen() {
        unaccepted = false;
    }

    @Override
    public void onEnd(CloseCause cause) {
        unaccepted &= link.stream().tlsFailure().isEmpty();
        if (cause == CloseCause.REFUSED) {
            receiver.onResult(id, NoReport.UNREACHABLE);
        } else {
            receiver.onFailure(id, !link.stream().tlsFailure().isEmpty());
        }
    }

    @Override
    public void onProtocolError(RespProtocolException error) {} // onEnd has already been called
}
