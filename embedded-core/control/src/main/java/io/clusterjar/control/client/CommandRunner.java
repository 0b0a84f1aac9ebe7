package io.clusterjar.control.client;

import io.clusterjar.ClientView;
import io.clusterjar.NodeEngine;
import io.clusterjar.NodeState;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.SessionState;
import io.clusterjar.control.session.TopologyStrategy;
import io.clusterjar.control.state.WriterActivity;
import io.clusterjar.internal.client.NodeDirectory;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Route;
import io.clusterjar.internal.client.SlotMap;
import io.clusterjar.internal.client.SocketConnection;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends a user's command to a node over a new TCP connection. An in-process call could not be abandoned, and would run a
 * script without pauses. Commands run one at a time.
 *
 * <p>A renamed command is judged by its original name, which the API reads with {@code COMMAND INFO}. If that is
 * disabled, no command is sent. A proxy does not answer it, so there the typed name counts.
 *
 * <p>A script runs as the temporary ACL user {@code clusterjar-script}, which has neither {@code @admin} commands nor
 * {@code MIGRATE}, and with sentinels no channels. If the API cannot create this user, or the target is a proxy, the
 * script is not sent.
 */
final class CommandRunner implements SessionState {
    static final int MAX_REPLY_BYTES = 256 << 10;

    /** The ACL user that exists while a script runs. */
    static final String SCRIPT_USER = "clusterjar-script";

    static final int MAX_REDIRECTS = 5;

    private static final Duration REAL_TIME_LIMIT = Duration.ofSeconds(5);
    private static final Duration MAX_QUEUE_TIME = Duration.ofSeconds(15);

    /**
     * The result of a command at one node.
     *
     * @param args the arguments, with the command's original name
     * @param answered false if the reply is missing or too large
     * @param reply the reply to the command, or null if there is none
     */
    record Result(
            List<String> args,
            String text,
            boolean error,
            boolean answered,
            @Nullable Reply reply) {}

    /** The last node that got a command, its result, and the redirects that led there. */
    record Outcome(ServerNode node, Result result, List<String> redirects) {}

    private final RedisDeployment deployment;
    private final CommandPolicy policy;
    private final ReentrantLock lock = new ReentrantLock(true);

    private CommandRunner(Session session) {
        deployment = session.deployment();
        policy = new CommandPolicy(deployment);
    }

    static CommandRunner of(Session session) {
        return session.state(CommandRunner.class, CommandRunner::new);
    }

    /** Runs a command whose arguments have one character per byte. A refusal names the request's {@code field}. */
    Outcome run(ServerNode first, List<String> args, String field, boolean followRedirects) {
        NodeDirectory<ServerNode> directory = (_, port, from) -> ViewTransport.nodeAt(deployment, viewFor(from), port);
        Route.Policy limits = new Route.Policy(followRedirects ? MAX_REDIRECTS : 0, 0, true);
        Route<ServerNode> route = new Route<>(limits, directory, new SlotMap<>(), SlotMap.NO_SLOT, first);
        List<String> redirects = new ArrayList<>();
        acquire();
        try {
            while (true) {
                Result result = runAt(route, args, field);
                if (result.reply() == null || route.onReply(result.reply()) != Route.Step.SEND) {
                    return new Outcome(route.node(), result, redirects);
                }
                redirects.add(result.text().substring(RedisCli.ERROR_PREFIX.length()));
            }
        } finally {
            lock.unlock();
        }
    }

    private Result runAt(Route<ServerNode> route, List<String> args, String field) {
        ServerNode node = route.node();
        if (node.state() != NodeState.RUNNING) {
            throw ApiException.conflict(
                    (route.redirects().isEmpty() ? node.name() : "The redirect leads to " + node.name() + ", which")
                            + (node.state() == NodeState.PAUSED
                                    ? " is paused; resume it first"
                                    : " is down; restart it first"));
        }
        ClientView view = viewFor(node);
        ClusterTimeout timeout = new ClusterTimeout(deployment, REAL_TIME_LIMIT, null);
        try (SocketConnection connection = ViewTransport.connect(node, view, MAX_REPLY_BYTES, timeout)) {
            if (view == null && !(node instanceof ProxyNode)) {
                connection.call("CLIENT", "SETNAME", WriterActivity.COMMAND_VIEW); // a refusal only loses the name
            }
            Result result = exchange(route, connection, timeout, args, field);
            return view == null ? result : withOwnPorts(result, view);
        } catch (IOException e) {
            throw ApiException.conflict("The command was not sent to " + node.name() + ": " + e.getMessage());
        }
    }

    private void acquire() {
        try {
            if (!lock.tryLock(MAX_QUEUE_TIME.toMillis(), TimeUnit.MILLISECONDS)) {
                throw ApiException.tooMany("Too many commands are waiting for their replies");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ApiException.conflict("The command was cancelled");
        }
    }

    /** Returns a view on the node's side of every partition, or null if the node's own address will do. */
    private @Nullable ClientView viewFor(ServerNode node) {
        return deployment.engine() != NodeEngine.EMBEDDED
                        || deployment.network().faults().isEmpty()
                ? null
                : deployment.clientView(WriterActivity.COMMAND_VIEW).placeWith(node);
    }

    private Result exchange(
            Route<ServerNode> route,
            SocketConnection connection,
            ClusterTimeout timeout,
            List<String> typed,
            String field)
            throws IOException {
        ServerNode node = route.node();
        List<String> args = new ArrayList<>(typed);
        if (!(node instanceof ProxyNode)) { // proxies do not answer COMMAND INFO, and forward only data commands
            connection.send(encode(List.of("COMMAND", "INFO", typed.get(0))));
            Reply info = connection.receive();
            if (!info.isError()) {
                String original = info.at(0).at(0).text();
                if (original.isEmpty()) {
                    return failure(args, policy.unknown(typed.get(0)), true);
                } else if (!original.equalsIgnoreCase(typed.get(0))) {
                    args.set(0, original.toUpperCase(Locale.ROOT));
                }
            } else if (!info.text().startsWith("BUSY ")) {
                throw new IOException("COMMAND INFO, which identifies renamed commands, failed: " + info.text());
            } else if (!CommandPolicy.nameOf(args).matches("(script|function)\\|(kill|stats)")) {
                return failure(args, RedisCli.printable(info.text()), true);
            }
        }
        String command = CommandPolicy.nameOf(args);
        boolean script = CommandPolicy.runsScript(command);
        Optional<String> refusal = script && node instanceof ProxyNode
                ? Optional.of("the API cannot restrict a script behind a proxy; send it to a node")
                : policy.refusal(args);
        if (refusal.isPresent()) {
            String name = ApiException.quote(command.replace('|', ' ').toUpperCase(Locale.ROOT));
            throw new ApiException(400, "command-refused", name + " is refused: " + refusal.get(), field);
        }
        if (script) {
            restrict(connection);
            timeout.expectScript();
        }
        if (route.isAsking()) {
            connection.call("ASKING");
        }
        connection.send(encode(typed));
        if (script) {
            connection.send(encode(List.of("ACL", "DELUSER", SCRIPT_USER)));
        }
        Result result = receive(connection, args);
        if (script && result.answered()) {
            connection.receive();
        }
        return result;
    }

    /** Switches to a user without administrative commands, because a script's text does not show what it calls. */
    private void restrict(SocketConnection connection) throws IOException {
        String password = UUID.randomUUID().toString();
        String channels = TopologyStrategy.of(deployment).sentinels().isEmpty() ? "allchannels" : "resetchannels";
        String rules = "reset on >" + password + " allkeys " + channels + " +@all -@admin -migrate +acl|deluser";
        requireOk(connection.call(("ACL SETUSER " + SCRIPT_USER + " " + rules).split(" ", -1)));
        requireOk(connection.call("AUTH", SCRIPT_USER, password));
    }

    private static void requireOk(Reply reply) throws IOException {
        if (reply.isError()) {
            throw new IOException("scripts need a restricted ACL user, which cannot be set up: " + reply.text());
        }
    }

    private static Result receive(SocketConnection connection, List<String> args) {
        String command = CommandPolicy.nameOf(args);
        try {
            Reply reply = connection.receive();
            return new Result(args, RedisCli.format(command, reply), reply.isError(), true, reply);
        } catch (SocketConnection.UnusableReplyException e) {
            return failure(args, "The command was executed, but " + e.getMessage(), false);
        } catch (SocketTimeoutException e) {
            String advice = CommandPolicy.runsScript(command)
                    ? "The script may still run. Once the node replies BUSY, use SCRIPT KILL or FUNCTION KILL."
                    : "The connection was closed, which cancels a blocked command.";
            return failure(args, "Gave up: " + e.getMessage() + ". " + advice, false);
        } catch (IOException e) {
            return failure(args, "No reply: " + e.getMessage(), false);
        }
    }

    private static byte[][] encode(List<String> args) {
        return args.stream()
                .map(arg -> arg.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new);
    }

    private static Result failure(List<String> args, String message, boolean answered) {
        return new Result(args, RedisCli.ERROR_PREFIX + message, true, answered, null);
    }

    /** Replaces the view's ports in redirects and topology replies, so that they match what the user sees elsewhere. */
    private Result withOwnPorts(Result result, ClientView view) {
        Map<String, String> ports = new HashMap<>();
        deployment.servers().forEach(node -> ports.put(String.valueOf(view.portOf(node)), String.valueOf(node.port())));
        String text = ReplyPorts.replace(CommandPolicy.nameOf(result.args()), result.text(), ports);
        return new Result(result.args(), text, result.error(), result.answered(), result.reply());
    }
}
