package io.clusterjar.edge.internal.remote;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.MachineRequests;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.SafeText;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A running machine, reached over its Redis port. Every call has a deadline. Thread-safe. */
public final class RemoteMachine {
    /** The time for the first connection. The first TLS handshake of a JVM can take seconds on a small computer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final UpstreamSettings login;
    private final Duration timeout;

    public RemoteMachine(Upstream member) {
        this(member, TIMEOUT);
    }

    RemoteMachine(Upstream member, Duration timeout) {
        login = EdgeHandles.settings(member);
        this.timeout = timeout;
    }

    /**
     * Returns the state of the machine and of the others in its site, which must accept the same login. A machine that
     * does not answer is part of the result.
     *
     * @throws IllegalArgumentException if a TLS file is invalid
     */
    public SiteStatus status() {
        return new SiteSurvey(login, timeout).run();
    }

    /**
     * Adds an event to the outbox, and returns once it is fsynced.
     *
     * @param fields names and values in turn
     * @throws ClusterjarException if the machine refuses the event or does not answer
     */
    public void addEvent(List<String> fields) {
        byte[][] request = Stream.concat(
                        Stream.of("REPLCONF", MachineRequests.OPTION, MachineRequests.ADD_EVENT), fields.stream())
                .map(Bytes::utf8)
                .toArray(byte[][]::new);
        String consequence = "";
        try (Calls calls = new Calls(login, timeout.plusMillis(MachineRequests.ADD_TIMEOUT_MS))) {
            SocketConnection connection =
                    calls.await(calls.start(() -> calls.connect(new Address(login.host(), login.port()))));
            consequence = ". The event may still be delivered";
            Reply reply = calls.await(calls.start(() -> {
                connection.send(request);
                return connection.receive();
            }));
            if (reply.isError()) {
                throw failure(explain(reply));
            } else if (!reply.text().equals("OK")) {
                throw failure("the reply is invalid" + consequence);
            }
        } catch (IOException e) {
            ClusterjarException failure = failure(e.getMessage() + consequence);
            failure.addSuppressed(e);
            throw failure;
        }
    }

    private ClusterjarException failure(String reason) {
        return new ClusterjarException(SafeText.line("Cannot add the event at " + login + ": " + reason));
    }

    static String explain(Reply error) {
        return error.text().startsWith(SiteRequest.UNSUPPORTED)
                ? "the server is not an edge machine"
                : error.readableText().replaceFirst("^ERR ", "");
    }
}
