package io.clusterjar;

import io.clusterjar.engine.intercept.JournalRecord;
import io.clusterjar.engine.intercept.JournalText;
import io.clusterjar.engine.intercept.ReplyFormatter;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.client.Redirect;
import io.clusterjar.internal.report.ReportText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A request and its reply in a {@link Journal}. {@code toString()} returns one line, such as
 * {@code 12:00:01.204 jedis#7 > node-1: GET cart:42 -> "book"}.
 *
 * @since 0.1.0
 */
public final class JournalEntry {
    private static final String CLIENT_PREFIX = "client:";
    /** The endpoint of clients without a view. */
    private static final String DEFAULT_ENDPOINT = "clients";

    private static final int MAX_DISPLAY_CHARS = 160;
    private static final DateTimeFormatter TIME_OF_DAY =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final RedisDeployment deployment;
    private final JournalRecord exchange;
    private final boolean pending;

    JournalEntry(RedisDeployment deployment, JournalRecord exchange) {
        this(deployment, exchange, false);
    }

    JournalEntry(RedisDeployment deployment, JournalRecord exchange, boolean pending) {
        this.deployment = deployment;
        this.exchange = exchange;
        this.pending = pending;
    }

    JournalRecord exchange() {
        return exchange;
    }

    /** Returns the node that received the request. It may have been removed since. */
    public ClusterNode node() {
        return deployment.nodeHandle(deployment.internal().serverRegistry().currentOrRemovedNode(exchange.node()));
    }

    /** Returns whether the node was a replica at the time of the request. */
    public boolean isServedByReplica() {
        return exchange.byReplica();
    }

    /** Returns whether a client, a transaction or a script issued the command. */
    public RequestSource source() {
        return RequestSource.values()[exchange.source().ordinal()];
    }

    /** Returns the name set by {@code CLIENT SETNAME} or {@code HELLO}, or an empty string. */
    public String clientName() {
        return exchange.clientName();
    }

    /** Returns the client library set by {@code CLIENT SETINFO}, or an empty string. */
    public String library() {
        return exchange.library();
    }

    /** Returns the {@code CLIENT ID} of the connection. */
    public long connectionId() {
        return exchange.connection();
    }

    /** Returns the upper-case command name with any subcommand, such as {@code GET} or {@code CONFIG GET}. */
    public String command() {
        return exchange.command().toUpperCase(Locale.ROOT).replace('|', ' ');
    }

    /**
     * Returns the command name followed by its arguments. Secrets are replaced by {@code (redacted)}. At most 128
     * elements are kept, each truncated to 1,024 bytes.
     */
    public List<String> arguments() {
        return decodeAll(exchange.args());
    }

    /** Returns the keys of the request, with the same limits as {@link #arguments}. */
    public List<String> keys() {
        return decodeAll(exchange.keys());
    }

    private static List<String> decodeAll(List<byte[]> all) {
        return all.stream()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .toList();
    }

    /** Returns the slot of the first key, or empty if there is no key or the deployment is not a cluster. */
    public OptionalInt slot() {
        return exchange.slot() < 0 || !deployment.internal().topology().isCluster()
                ? OptionalInt.empty()
                : OptionalInt.of(exchange.slot());
    }

    /** Returns whether the command only reads keys. */
    public boolean isRead() {
        return exchange.isReadOnly();
    }

    /** Returns whether the command may modify keys. */
    public boolean isWrite() {
        return exchange.isWrite();
    }

    /** Returns whether the request was pending when this entry was obtained. */
    public boolean isWaiting() {
        return pending;
    }

    /** Returns the RESP type of the reply. */
    public ReplyKind replyKind() {
        return ReplyKind.of(exchange.reply());
    }

    /**
     * Returns the reply as readable text, truncated if long: {@code OK}, {@code "book"}, {@code ["a", nil]}. The client
     * has not necessarily received it. Unlike {@link #toString}, this does not redact secrets.
     */
    public String reply() {
        return ReplyFormatter.format(exchange.reply());
    }

    /** Returns whether the reply is an error, including a redirect. */
    public boolean isError() {
        return replyKind() == ReplyKind.ERROR;
    }

    /** Returns whether the reply is {@code MOVED} or {@code ASK}. */
    public boolean isRedirect() {
        return isError() && (reply().startsWith("MOVED ") || reply().startsWith("ASK "));
    }

    /** Returns the target of the redirect, or empty if there is none or it is outside the deployment. */
    public Optional<ClusterNode> redirectedTo() {
        Redirect redirect = isError() ? Redirect.parse(reply()) : null;
        if (redirect == null) {
            return Optional.empty();
        }
        return deployment.nodes().stream()
                .filter(node -> redirect.pointsTo(node.address())
                        || redirect.pointsTo(
                                node.managedNode().addresses().announced().toString())
                        || deployment.internal().views().isViewAddress(node.server(), redirect))
                .findFirst();
    }

    /** Returns the cluster time at which the request arrived. */
    public Instant time() {
        return Instant.ofEpochMilli(deployment.internal().launcher().requests().wallMs(exchange));
    }

    /**
     * Returns the cluster time from arrival to reply, or the time waited so far if the request is pending. In virtual
     * time this is usually zero.
     */
    public Duration took() {
        return Duration.ofNanos(exchange.durationNs());
    }

    /** Returns whether both entries describe the same request and are both pending or both completed. */
    @Override
    @SuppressWarnings("ReferenceEquality") // distinct exchanges can have equal fields
    public boolean equals(@Nullable Object other) {
        return other instanceof JournalEntry that
                && pending == that.pending
                && (exchange == that.exchange || pending && deployment == that.deployment && isSameRequest(that));
    }

    /** A connection has at most one pending request. */
    private boolean isSameRequest(JournalEntry that) {
        return exchange.connection() == that.exchange.connection()
                && exchange.arrivalNs() == that.exchange.arrivalNs()
                && exchange.node().equals(that.exchange.node());
    }

    @Override
    public int hashCode() {
        return Objects.hash(exchange.node(), exchange.connection(), exchange.arrivalNs());
    }

    @Override
    public String toString() {
        String context = switch (source()) {
            case CLIENT -> "";
            case TRANSACTION -> "in EXEC: ";
            case SCRIPT -> "in a script: ";
        };
        String truncated = ReportText.truncate(JournalText.request(exchange), MAX_DISPLAY_CHARS);
        return TIME_OF_DAY.format(time()) + " " + clientLabel() + " > " + exchange.node() + ": " + context + truncated
                + " -> "
                + (pending ? "pending for " + Durations.formatMs(took().toMillis()) : JournalText.reply(exchange));
    }

    /** Labels the client by its name, else its view, else its library. */
    private String clientLabel() {
        String view = exchange.endpoint().startsWith(CLIENT_PREFIX)
                ? exchange.endpoint().substring(CLIENT_PREFIX.length())
                : "";
        boolean hasView = !view.isEmpty() && !view.equals(DEFAULT_ENDPOINT);
        String name = !clientName().isEmpty() ? clientName() : hasView ? view : library();
        return (name.isEmpty() ? "client" : name) + "#" + connectionId();
    }
}
