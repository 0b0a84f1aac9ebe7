package io.clusterjar.control.client;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ServerNode;
import io.clusterjar.control.http.Request;
import io.clusterjar.control.http.Route;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The route that runs a Redis command at a node. */
final class CommandRoute {
    static final int MAX_ARGS = 1000;

    /** Fits into a socket's send buffer, so sending never blocks, and into a Java string literal. */
    static final int MAX_COMMAND_BYTES = 16 << 10;

    record RunCommand(
            @JsonPropertyDescription("The command and its arguments. Give either this or line.") @Nullable
            List<String> args,

            @JsonPropertyDescription("The command as typed in redis-cli, with its quoting.") @Nullable
            String line,

            @JsonPropertyDescription("Whether to follow MOVED and ASK, like redis-cli -c. The default is false.")
            @Nullable
            Boolean followRedirects) {}

    record CommandReply(
            @JsonPropertyDescription("The reply as redis-cli prints it.")
            String text,

            @JsonPropertyDescription("Whether the reply is an error, missing or too large.")
            boolean error,

            @JsonPropertyDescription("The node that got the command last, and gave the reply.")
            String node,

            @JsonPropertyDescription("The MOVED and ASK replies that were followed, in order.")
            List<String> redirects,

            @JsonPropertyDescription("The recorded action.") Action action) {}

    private CommandRoute() {}

    static Route route() {
        return Route.post("/v1/nodes/{node}/commands", "Runs a command at a node")
                .slow()
                .json(RunCommand.class, CommandReply.class, CommandRoute::run);
    }

    private static CommandReply run(Request request, RunCommand body) {
        Session session = request.session();
        ServerNode node = session.server("node", request.path("node"));
        String field = body.line() == null ? "args" : "line";
        List<String> args = arguments(body);
        if (args.isEmpty() || args.size() > MAX_ARGS) {
            throw ApiException.invalid(field, field + " has " + args.size() + " words, but must have 1 to " + MAX_ARGS);
        }
        int bytes = args.stream().mapToInt(String::length).sum();
        if (bytes > MAX_COMMAND_BYTES) {
            throw ApiException.invalid(
                    field, field + " has " + bytes + " bytes, but the limit is " + MAX_COMMAND_BYTES);
        }
        boolean follow = Boolean.TRUE.equals(body.followRedirects());
        CommandRunner.Outcome outcome = CommandRunner.of(session).run(node, args, field, follow);
        return new CommandReply(
                outcome.result().text(),
                outcome.result().error(),
                outcome.node().name(),
                outcome.redirects(),
                CommandAction.record(session, node, follow, args, outcome));
    }

    private static List<String> arguments(RunCommand body) {
        if (body.line() == null) {
            return ApiException.require(body.args(), "args").stream()
                    .map(RedisCli::bytesOf)
                    .toList();
        }
        if (body.args() != null) {
            throw ApiException.invalid("line", "line cannot be combined with `args`");
        }
        try {
            return RedisCli.split(body.line());
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("line", "line is invalid: " + e.getMessage());
        }
    }
}
