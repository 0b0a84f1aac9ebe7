package io.clusterjar;

import io.clusterjar.requests.Exchange;
import io.clusterjar.requests.ReplyText;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One request to a node, and its reply, as a {@link Journal} has them. {@code toString} tells it in one line:
 * {@code 12:00:01.204 jedis#7 > node-1: GET cart:42 -> "book"}.
 *
 * @since 0.1.0
 */
public final class JournalEntry {
    private static final String CLIENT = "client:";
    /** Where clients stand that have no view of their own. */
    private static final String UNPLACED = "clients";

    private static final int MAX_SHOWN_CHARS = 160;
    private static final DateTimeFormatter TIME_OF_DAY =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final RedisDeployment deployment;
    private final Exchange exchange;
    private final boolean waits;

    JournalEntry(RedisDeployment deployment, Exchange exchange) {
        this(deployment, exchange, false);
    }

    JournalEntry(RedisDeployment deployment, Exchange exchange, boolean waits) {
        this.deployment = deployment;
        this.exchange = exchange;
        this.waits = waits;
    }

    Exchange exchange() {
        return exchange;
    }

    // ---- who asked whom

    /** Who was asked; it may have left meanwhile. */
    public ClusterNode node() {
        return deployment.nodeOnceNamed(exchange.node());
    }

    /** Whether the node was a replica then. */
    public boolean isServedByReplica() {
        return exchange.byReplica();
    }

    /** Who asked. */
    public RequestSource source() {
        return RequestSource.values()[exchange.source().ordinal()];
    }

    /** What the client calls itself, by {@code CLIENT SETNAME} or {@code HELLO}; empty when it has no name. */
    public String clientName() {
        return exchange.clientName();
    }

    /** What the client says that it is made with, by {@code CLIENT SETINFO}; empty when it does not say. */
    public String library() {
        return exchange.library();
    }

    /** The number of the client's connection at its node: {@code CLIENT ID}. */
    public long connectionId() {
        return exchange.connection();
    }

    // ---- what was asked

    /** The command in capitals, with its subcommand if it has one: {@code GET}, {@code CONFIG GET}. */
    public String command() {
        return exchange.command().toUpperCase(Locale.ROOT).replace('|', ' ');
    }

    /**
     * Returns the command name followed by its arguments. Secrets are replaced by {@code (redacted)}. At most 128
     * elements are kept, each truncated to 1,024 bytes.
     */
    public List<String> arguments() {
        return texts(exchange.words());
    }

    /**
     * Same as {@link #arguments}.
     *
     * @deprecated Use {@link #arguments}.
     */
    @Deprecated(since = "0.1.0")
    public List<String> words() {
        return arguments();
    }

    /** The keys of the request, as far as {@link #words} would keep them. */
    public List<String> keys() {
        return texts(exchange.keys());
    }

    private static List<String> texts(List<byte[]> all) {
        return all.stream()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .toList();
    }

    /** The slot of its first key; empty when it has none, and in a standalone deployment. */
    public OptionalInt slot() {
        return exchange.slot() < 0 || !(deployment instanceof EmbeddedCluster)
                ? OptionalInt.empty()
                : OptionalInt.of(exchange.slot());
    }

    /** Whether its command only reads keys. */
    public boolean isRead() {
        return exchange.reads();
    }

    /** Whether its command may change keys. */
    public boolean isWrite() {
        return exchange.writes();
    }

    // ---- what became of it

    /** Whether it had no reply yet when {@link Journal#waiting} was asked. */
    public boolean isWaiting() {
        return waits;
    }

    /** What kind of reply it got. */
    public ReplyKind replyKind() {
        return ReplyKind.of(exchange.reply());
    }

    /**
     * The reply for people, cut where it is long: {@code OK}, {@code "book"}, {@code ["a", nil]}. As the node wrote it,
     * whether it arrived or not.
     */
    public String reply() {
        return ReplyText.of(exchange.reply());
    }

    /** Whether the reply is an error, redirects among them. */
    public boolean isError() {
        return replyKind() == ReplyKind.ERROR;
    }

    /** Whether the client was sent to another node, by {@code MOVED} or {@code ASK}. */
    public boolean isRedirect() {
        return isError() && (reply().startsWith("MOVED ") || reply().startsWith("ASK "));
    }

    /** The node that the client was sent to, if it was and that is one of the deployment. */
    public Optional<ClusterNode> redirectedTo() {
        if (!isRedirect()) {
            return Optional.empty();
        }
        Redirect redirect = Redirect.of(reply());
        return deployment.nodes().stream()
                .filter(node ->
                        redirect.leadsTo(node.address()) || deployment.views().isSeenAt(node, redirect))
                .findFirst();
    }

    // ---- when

    /** When it came, by the deployment's clock. */
    public Instant time() {
        return Instant.ofEpochMilli(deployment.launcher().requests().wallMs(exchange));
    }

    /**
     * How long it was with the node until its reply was ready, or has waited for it, in cluster time; in virtual time
     * mostly zero.
     */
    public Duration took() {
        return Duration.ofNanos(exchange.tookNs());
    }

    /** Whether the other is of the same request, which has its reply for both or for neither. */
    @Override
    @SuppressWarnings("ReferenceEquality") // two exchanges may be alike in all that is known of them
    public boolean equals(@Nullable Object other) {
        return other instanceof JournalEntry that
                && waits == that.waits
                && (exchange == that.exchange || waits && deployment == that.deployment && isOfSameRequest(that));
    }

    /** Of those that wait, a connection has one. */
    private boolean isOfSameRequest(JournalEntry that) {
        return exchange.connection() == that.exchange.connection()
                && exchange.atNs() == that.exchange.atNs()
                && exchange.node().equals(that.exchange.node());
    }

    @Override
    public int hashCode() {
        return Objects.hash(exchange.node(), exchange.connection(), exchange.atNs());
    }

    @Override
    public String toString() {
        String within =
                switch (source()) {
                    case CLIENT -> "";
                    case TRANSACTION -> "in EXEC: ";
                    case SCRIPT -> "in a script: ";
                };
        String asked = texts(exchange.words()).stream().collect(Collectors.joining(" "));
        String shown = asked.length() <= MAX_SHOWN_CHARS ? asked : asked.substring(0, MAX_SHOWN_CHARS) + "...";
        return TIME_OF_DAY.format(time()) + " " + client() + " > " + exchange.node() + ": " + within + shown + " -> "
                + (waits ? "waits for " + took().toMillis() + " ms" : reply());
    }

    /** Its own name, else where it stands, else what it is made with. */
    private String client() {
        String place = exchange.place().startsWith(CLIENT) ? exchange.place().substring(CLIENT.length()) : "";
        boolean placed = !place.isEmpty() && !place.equals(UNPLACED);
        String name = !clientName().isEmpty() ? clientName() : placed ? place : library();
        return (name.isEmpty() ? "client" : name) + "#" + connectionId();
    }
}
