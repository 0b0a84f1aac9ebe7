package io.clusterjar.engine.core;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.intercept.JournalBuffer;
import io.clusterjar.engine.intercept.JournalRecord;
import io.clusterjar.engine.intercept.JournalRecord.Source;
import io.clusterjar.engine.intercept.RequestRules;
import io.clusterjar.engine.intercept.Secrecy;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The journals' view of a node's requests: copies with their replies. Confined to the node's thread. */
final class RequestJournal {
    private static final int MAX_REPLY_BYTES = 1024;

    private final NodeRole role;
    private final Function<Connection, String> libraries;

    /** Start of recording. Earlier requests have no arrival time. */
    private final long startNs;

    private RequestRules rules;
    private long lastArrivalNs;

    /** The number of entries and of changes to the list of journals. */
    private long changes = 1;

    /** The client whose running transaction has produced a secret, which the reply to {@code EXEC} repeats. */
    private @Nullable Connection secretTransaction;

    RequestJournal(NodeRole role, RequestRules rules, Function<Connection, String> libraries) {
        this.role = role;
        this.rules = rules;
        this.libraries = libraries;
        startNs = rules.nowNs().getAsLong();
    }

    void setRules(RequestRules newRules) {
        rules = newRules;
        changes++;
    }

    long changes() {
        return changes;
    }

    void onArrival(Connection client) {
        if (RequestInterceptor.isIntercepted(client)) {
            lastArrivalNs = Math.max(lastArrivalNs + 1, rules.nowNs().getAsLong()); // increases on a frozen clock too
            client.arrivalNs = lastArrivalNs;
        }
    }

    /** Adds a command of a transaction or script, whose reply is the last in its caller's writer. */
    void addNested(Caller caller, @Nullable Command command, Args args, int start) {
        Source source = caller.isNested() ? Source.SCRIPT : Source.TRANSACTION;
        add(
                caller.client(),
                source,
                command,
                args,
                caller.out(),
                start,
                caller.out().length());
    }

    /** Adds a request whose reply is in {@code out} from {@code start} to {@code end}. */
    void add(
            Connection client,
            Source source,
            @Nullable Command command,
            Args args,
            RespWriter out,
            int start,
            int end) {
        if (rules.journals().isEmpty() || !RequestInterceptor.isIntercepted(client)) {
            return;
        }
        byte[] reply = Arrays.copyOfRange(out.buffer(), start, Math.min(end, start + MAX_REPLY_BYTES));
        Secrecy secrecy = secrecyOf(command, reply);
        if (source == Source.TRANSACTION && secrecy != Secrecy.NONE) {
            secretTransaction = client;
        } else if (source == Source.CLIENT && secretTransaction == client) {
            secretTransaction = null;
            secrecy = secrecy == Secrecy.NONE ? Secrecy.REPLY : secrecy;
        }
        JournalRecord entry = toRecord(client, source, command, args, reply, secrecy);
        changes++;
        for (JournalBuffer journal : rules.journals()) {
            journal.add(entry);
        }
    }

    /** Returns the blocked requests in the order in which they blocked. */
    List<JournalRecord> blocked(BlockedClients blockedClients) {
        List<JournalRecord> found = new ArrayList<>();
        for (BlockingState state : blockedClients.all()) {
            if (RequestInterceptor.isIntercepted(state.client) && state.args != null) {
                Secrecy secrecy = secrecyOf(state.command, Bytes.EMPTY);
                found.add(toRecord(state.client, Source.CLIENT, state.command, state.args, Bytes.EMPTY, secrecy));
            }
        }
        return found;
    }

    private JournalRecord toRecord(
            Connection client, Source source, @Nullable Command command, Args args, byte[] reply, Secrecy secrecy) {
        LiveRequestView request = new LiveRequestView(rules.node(), client, command, args);
        long arrivalNs = Math.max(startNs, client.arrivalNs);
        return new JournalRecord(
                arrivalNs,
                Math.max(0, rules.nowNs().getAsLong() - arrivalNs),
                rules.node(),
                role.isReplica(),
                source,
                client.id(),
                request.clientName(),
                libraries.apply(client),
                request.endpoint(),
                request.command(),
                request.isReadOnly(),
                request.isWrite(),
                request.args(),
                request.keys(),
                request.slot(),
                reply,
                secrecy);
    }

    /** Finds the secrets that redaction does not cover. An unknown command may be a misspelt or renamed one. */
    private static Secrecy secrecyOf(@Nullable Command command, byte[] reply) {
        if (command == null || RequestCapture.hasSecrets(command) && !isAccepted(reply)) {
            return Secrecy.ARGUMENTS_AND_REPLY;
        }
        return switch (command.name()) {
            case "acl|list", "acl|getuser", "acl|genpass" -> Secrecy.REPLY;
            case "config|get" -> namesSecret(reply) ? Secrecy.REPLY : Secrecy.NONE;
            default -> Secrecy.NONE;
        };
    }

    /** Returns true if the syntax was valid, so that the secrets were at the expected positions. */
    private static boolean isAccepted(byte[] reply) {
        return reply.length > 0 && reply[0] != '-' && !text(reply).startsWith("+QUEUED");
    }

    /** A parameter's name precedes its value, so a truncated reply is sufficient. */
    private static boolean namesSecret(byte[] reply) {
        return text(reply).lines().anyMatch(ServerConfig::isSensitive);
    }

    private static String text(byte[] reply) {
        return new String(reply, StandardCharsets.ISO_8859_1);
    }
}
