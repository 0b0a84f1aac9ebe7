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
import io.clusterjar.internal.client.Reply;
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
 */
final class CommandRunner implements SessionState {
    static final int MAX_REPLY_BYTES = 256 << 10;

    /** The ACL user that exists while a script runs. */
    static final String SCRIPT_USER = "clusterjar-script";

    private static final Duration REAL_TIME_LIMIT = Duration.ofSeconds(5);
    private static final Duration MAX_QUEUE_TIME = Duration.ofSeconds(15);

    /**
     * The result of a command.
     *
     * @param args the arguments, with the command's original name
     * @param answered false if the reply is missing or too large
     */
    record Result(List<String> args, String text, boolean error, boolean answered) {}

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
    Result run(ServerNode node, List<String> args, String field) {
        acquire();
        try {
            if (node.state() != NodeState.RUNNING) {
                throw ApiException.conflict(node.name() + " is "
                        + (node.state() == NodeState.PAUSED ? "paused; resume it first" : "down; restart it first"));
            }
            ClientView view = viewFor(node);
            ClusterTimeout timeout = new ClusterTimeout(deployment, REAL_TIME_LIMIT);
            try (SocketConnection connection = ViewTransport.connect(node, view, MAX_REPLY_BYTES, timeout)) {
                Result result = exchange(node, connection, timeout, args, field);
                return view == null ? result : withOwnPorts(result, view);
            } catch (IOException e) {
                throw ApiException.conflict("The command was not sent to " + node.name() + ": " + e.getMessage());
            }
        } finally {
            lock.unlock();
        }
    }

    private void acquire() {
        try {
            if (!lock.tryLock(MAX_QUEUE_TIME.toMillis(), TimeUnit.MILLISECONDS)) {
                throw ApiException.tooMany("Too many commands are waiting for their replies");
            }
        } catch (InterruptedException e) {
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
            ServerNode node, SocketConnection connection, ClusterTimeout timeout, List<String> typed, String field)
            throws IOException {
        List<String> args = new ArrayList<>(typed);
        if (!(node instanceof ProxyNode)) { // proxies do not answer COMMAND INFO, and forward only data commands
            connection.send(encode(List.of("COMMAND", "INFO", typed.get(0))));
            Reply info = connection.receive();
            if (!info.isError()) {
                String original = info.at(0).at(0).text();
                if (original.isEmpty()) {
                    return failure(args, "ERR unknown command " + RedisCli.join(typed.subList(0, 1)), true);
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
        return script ? runScript(connection, timeout, typed, args) : send(connection, typed, args);
    }

    /** Runs a script as a user without administrative commands, because its text does not show what it calls. */
    private Result runScript(SocketConnection connection, ClusterTimeout timeout, List<String> typed, List<String> args)
            throws IOException {
        String password = UUID.randomUUID().toString();
        String channels = TopologyStrategy.of(deployment).sentinels().isEmpty() ? "allchannels" : "resetchannels";
        String rules = "reset on >" + password + " allkeys " + channels + " +@all -@admin -migrate +acl|deluser";
        requireOk(connection.call(("ACL SETUSER " + SCRIPT_USER + " " + rules).split(" ", -1)));
        requireOk(connection.call("AUTH", SCRIPT_USER, password));
        timeout.expectScript();
        connection.send(encode(typed));
        connection.send(encode(List.of("ACL", "DELUSER", SCRIPT_USER)));
        Result result = receive(connection, args);
        if (result.answered()) {
            connection.receive();
        }
        return result;
    }

    private static void requireOk(Reply reply) throws IOException {
        if (reply.isError()) {
            throw new IOException("scripts need a restricted ACL user, which cannot be set up: " + reply.text());
        }
    }

    private static Result send(SocketConnection connection, List<String> typed, List<String> args) throws IOException {
        connection.send(encode(typed));
        return receive(connection, args);
    }

    private static Result receive(SocketConnection connection, List<String> args) {
        String command = CommandPolicy.nameOf(args);
        try {
            Reply reply = connection.receive();
            return new Result(args, RedisCli.format(command, reply), reply.isError(), true);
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
        return new Result(args, "(error) " + message, true, answered);
    }

    /** Replaces the view's ports in redirects and topology replies, so that they match what the user sees elsewhere. */
    private Result withOwnPorts(Result result, ClientView view) {
        Map<String, String> ports = new HashMap<>();
        deployment.servers().forEach(node -> ports.put(String.valueOf(view.portOf(node)), String.valueOf(node.port())));
        String text = ReplyPorts.replace(CommandPolicy.nameOf(result.args()), result.text(), ports);
        return new Result(result.args(), text, result.error(), result.answered());
    }
}
