package io.clusterjar.control.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterjar.ClusterNode;
import io.clusterjar.ProxyNode;
import io.clusterjar.ServerNode;
import io.clusterjar.control.action.CommandLine;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A command that ran at a node, without its passwords.
 *
 * @param first the node that got the command first
 * @param follow whether redirects were to be followed
 * @param node the node that replied
 * @param routed whether a cluster redirected the command, so that a replay needs a cluster client
 * @param args the words as they were typed, with one character per byte
 * @param java the Java expression of each word that was sent
 * @param answered false if the reply was missing or too large
 * @param expectedError why a replay can get an error reply, or null
 */
record CommandAction(
        ServerNode first,
        boolean follow,
        ServerNode node,
        boolean routed,
        List<String> args,
        List<Object> java,
        boolean answered,
        @Nullable String expectedError)
        implements Operation {
    private static final String REDACTED = "redacted";
    private static final int MAX_DESCRIPTION_CHARS = 80;

    static Action record(
            Session session, ServerNode first, boolean follow, List<String> typed, CommandRunner.Outcome outcome) {
        CommandRunner.Result result = outcome.result();
        List<String> sent = redact(result.args());
        List<String> shown = new ArrayList<>(sent);
        shown.set(0, typed.get(0));
        String error = result.answered() && result.error()
                ? "The recorded reply was an error: " + result.text().split(" ", 3)[1]
                : CommandPolicy.nameOf(sent).endsWith("|kill") ? "Its target exists only in the recording." : null;
        List<Object> java = isBinary(shown)
                ? sent.stream()
                        .<Object>map(arg -> Code.of("$.getBytes($.ISO_8859_1)", arg, StandardCharsets.class))
                        .toList()
                : expressions(session, sent);
        boolean routed = session.topology().hasSlots() && !outcome.redirects().isEmpty();
        return session.actions()
                .add(new CommandAction(first, follow, outcome.node(), routed, shown, java, result.answered(), error));
    }

    @Override
    public Forms render() {
        String line = RedisCli.join(args);
        String summary =
                line.length() > MAX_DESCRIPTION_CHARS ? line.substring(0, MAX_DESCRIPTION_CHARS) + "..." : line;
        String cli = isBinary(args) || line.contains("\\x00")
                ? Json.cli(
                        "POST",
                        "/v1/nodes/" + first.name() + "/commands",
                        new CommandRoute.RunCommand(null, line, follow ? true : null))
                : CommandLine.of("exec", first)
                        .option("--follow-redirects", follow)
                        .arguments(List.of("--"))
                        .arguments(args.stream().map(CommandAction::text).toList())
                        .text();
        Code statement = !answered
                ? Code.comment("Not repeated, because its reply was missing or too large: " + line)
                : expectedError == null ? statement() : statement().ignoringErrorReply(expectedError);
        return new Forms(
                "Run " + summary + " at " + first.name() + (node == first ? "" : ", redirected to " + node.name()),
                cli,
                statement);
    }

    @Override
    public Set<Trait> traits() {
        if (!answered) {
            return Set.of(Trait.PREDICTABLE, Trait.UNANSWERED);
        }
        return expectedError == null ? Set.of(Trait.RUNS_COMMANDS, Trait.REFUSABLE) : Set.of(Trait.RUNS_COMMANDS);
    }

    private Code statement() {
        Code call = Code.of(isBinary(args) ? ".executeBytes($);" : ".execute($);", java);
        Object target =
                routed ? Code.of("#") : node instanceof ProxyNode ? Code.of("(($) $)", ProxyNode.class, node) : node;
        return routed || isBinary(args) || node instanceof ProxyNode
                ? Code.of("try (var client = $.client()) {\n    client$\n}", target, call)
                : Code.of("$$", target, call);
    }

    /** Returns an expression for each argument. Ports and node IDs differ between runs, so they are looked up. */
    private static List<Object> expressions(Session session, List<String> args) {
        CommandPolicy policy = new CommandPolicy(session.deployment());
        List<Object> expressions = new ArrayList<>();
        for (int i = 0; i < args.size(); i++) {
            String arg = args.get(i);
            Optional<ClusterNode> addressed = i == 0 ? Optional.empty() : policy.nodeAt(args.get(i - 1), arg);
            if (addressed.isPresent()) {
                expressions.set(i - 1, Code.of("$.host()", addressed.get()));
                expressions.add(Code.of("String.valueOf($.port())", addressed.get()));
            } else {
                expressions.add(session.deployment().nodes().stream()
                        .filter(node -> arg.matches("[0-9a-f]{40}") && node.id().equals(arg))
                        .findFirst()
                        .<Object>map(node -> Code.of("$.id()", node))
                        .orElseGet(() -> text(arg)));
            }
        }
        return expressions;
    }

    private static List<String> redact(List<String> args) {
        String command = CommandPolicy.nameOf(args);
        List<String> redacted = new ArrayList<>(args);
        for (int i = 3; i < args.size(); i++) {
            String arg = args.get(i).toLowerCase(Locale.ROOT);
            int secret = i + (arg.equals("auth") ? 1 : 2);
            if (command.equals("acl|setuser") && arg.matches("(?s)[><#!].*")) {
                redacted.set(i, (arg.matches("(?s)[>#].*") ? ">" : "<") + REDACTED);
            } else if (command.equals("migrate") && i > 5 && arg.matches("auth2?") && secret < args.size()) {
                redacted.set(secret, REDACTED);
            }
        }
        return redacted;
    }

    private static String text(String bytes) {
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }

    private static boolean isBinary(List<String> args) {
        return !args.stream().allMatch(bytes -> RedisCli.bytesOf(text(bytes)).equals(bytes));
    }
}
