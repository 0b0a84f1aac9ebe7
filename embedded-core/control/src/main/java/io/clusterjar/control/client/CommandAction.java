package io.clusterjar.control.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterjar.ClusterNode;
import io.clusterjar.ProxyNode;
import io.clusterjar.ServerNode;
import io.clusterjar.control.export.JavaSource;
import io.clusterjar.control.http.Json;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Records a command as an action, without its passwords. */
final class CommandAction {
    private static final String REDACTED = "redacted";
    private static final int MAX_DESCRIPTION_CHARS = 80;

    private CommandAction() {}

    static Action record(Session session, ServerNode node, List<String> typed, CommandRunner.Result result) {
        List<String> args = redact(result.args());
        List<String> shown = new ArrayList<>(args);
        shown.set(0, typed.get(0));
        String line = RedisCli.join(shown);
        String summary =
                line.length() > MAX_DESCRIPTION_CHARS ? line.substring(0, MAX_DESCRIPTION_CHARS) + "..." : line;
        boolean binary = !shown.stream().allMatch(CommandAction::isText);
        List<String> imports = new ArrayList<>();
        String java;
        if (!result.answered()) {
            java = JavaSource.comment("Not repeated, because its reply was missing or too large: " + line);
        } else {
            java = statement(session, node, args, binary);
            if (binary) {
                imports.add("java.nio.charset.StandardCharsets");
            }
            if (result.error() || CommandPolicy.nameOf(args).endsWith("|kill")) {
                imports.add("io.clusterjar.RedisErrorException");
                String reason = result.error()
                        ? "The recorded reply was an error: " + result.text().split(" ", 3)[1]
                        : "Its target exists only in the recording.";
                java = "try {\n" + java.indent(4) + "} catch (RedisErrorException e) {\n    "
                        + JavaSource.comment(reason) + "\n}";
            }
        }
        List<String> cli = new ArrayList<>(List.of("exec", node.name(), "--"));
        shown.stream().map(CommandAction::text).forEach(cli::add);
        return session.actions()
                .add(
                        "Run " + summary + " at " + node.name(),
                        java,
                        binary || line.contains("\\x00")
                                ? Json.cli("POST", "/v1/nodes/" + node.name() + "/commands", Map.of("line", line))
                                : Quoting.cli(cli),
                        imports,
                        List.of());
    }

    private static String statement(Session session, ServerNode node, List<String> args, boolean binary) {
        String target = node instanceof ProxyNode
                ? "((io.clusterjar.ProxyNode) " + session.java(node) + ")"
                : session.java(node);
        String list = String.join(
                ", ",
                binary
                        ? args.stream()
                                .map(arg -> Quoting.java(arg) + ".getBytes(StandardCharsets.ISO_8859_1)")
                                .toList()
                        : expressions(session, args));
        return binary || node instanceof ProxyNode
                ? "try (var client = " + target + ".client()) {\n    client.execute" + (binary ? "Bytes(" : "(") + list
                        + ");\n}"
                : target + ".execute(" + list + ");";
    }

    /** Returns an expression for each argument. Ports and node IDs differ between runs, so they are looked up. */
    private static List<String> expressions(Session session, List<String> args) {
        CommandPolicy policy = new CommandPolicy(session.deployment());
        List<String> expressions = new ArrayList<>();
        for (int i = 0; i < args.size(); i++) {
            String arg = args.get(i);
            Optional<ClusterNode> addressed = i == 0 ? Optional.empty() : policy.nodeAt(args.get(i - 1), arg);
            if (addressed.isPresent()) {
                expressions.set(i - 1, session.java(addressed.get()) + ".host()");
                expressions.add("String.valueOf(" + session.java(addressed.get()) + ".port())");
            } else {
                expressions.add(session.deployment().nodes().stream()
                        .filter(node -> arg.matches("[0-9a-f]{40}") && node.id().equals(arg))
                        .findFirst()
                        .map(node -> session.java(node) + ".id()")
                        .orElseGet(() -> Quoting.java(text(arg))));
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

    private static boolean isText(String bytes) {
        return RedisCli.bytesOf(text(bytes)).equals(bytes);
    }
}
