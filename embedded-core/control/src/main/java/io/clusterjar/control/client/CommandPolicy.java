package io.clusterjar.control.client;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.control.session.TopologyStrategy;
import io.clusterjar.internal.deployment.LoadedModules;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which commands the API sends. A command must not choose a file, run a program, or make a node connect to an
 * address outside the deployment. {@link CommandRunner} resolves renamed commands first, and restricts scripts.
 */
public final class CommandPolicy {
    /** Sentinels connect to the addresses in messages on this channel. */
    private static final String HELLO_CHANNEL = "__sentinel__:hello";

    private static final String FILES = "the API cannot read or write files or run programs";
    private static final String OUTSIDE = "the API cannot make a node connect to an address outside the deployment";

    private static final Set<String> CONTAINERS = AllowLists.words("""
            acl client cluster command commandlog config debug function hotkeys latency memory module object pubsub
            script sentinel slowlog xgroup xinfo
            """);
    private static final Set<String> FILE_COMMANDS = AllowLists.words("""
            acl|load acl|save cluster|saveconfig config|rewrite debug|loadaof debug|reload module|load module|loadex
            module|unload sentinel|flushconfig
            """);
    private static final Set<String> STREAMS = AllowLists.words("monitor psubscribe psync ssubscribe subscribe sync");
    private static final Set<String> CONNECTION_STATE = AllowLists.words("""
            asking auth client|caching client|reply client|setname client|tracking discard exec hello multi quit
            readonly readwrite reset script|debug select unwatch watch
            """);
    private static final Set<String> SCRIPTS = AllowLists.words("eval eval_ro evalsha evalsha_ro fcall fcall_ro");

    private final RedisDeployment deployment;
    private final LoadedModules modules;

    CommandPolicy(RedisDeployment deployment) {
        this.deployment = deployment;
        modules = new LoadedModules(Handles.deployment(deployment));
    }

    /** Returns the name of a command as in {@link AllowLists#COMMANDS}. */
    static String nameOf(List<String> args) {
        String name = lower(args.get(0));
        return CONTAINERS.contains(name) && args.size() > 1 ? name + "|" + lower(args.get(1)) : name;
    }

    static boolean runsScript(String command) {
        return SCRIPTS.contains(command);
    }

    /** Returns why a command is refused, or empty if it may be sent. The first argument is its original name. */
    Optional<String> refusal(List<String> args) {
        String command = nameOf(args);
        if (!AllowLists.COMMANDS.contains(command) && !CONTAINERS.contains(command)) {
            // Modules use no file, program or outside address. Their internal commands start with an underscore.
            boolean isOfModule = !command.startsWith("_") && modules.hasCommand(command);
            return isOfModule ? Optional.empty() : Optional.of(reasonForUnlisted(command));
        }
        return switch (command) {
            case "config|set" ->
                checkOptions(args, 2, name -> AllowLists.PARAMETERS.contains(name) || modules.hasParameter(name));
            case "sentinel|set" -> checkOptions(args, 3, AllowLists.SENTINEL_OPTIONS::contains);
            case "replicaof", "slaveof" ->
                lower(String.join(" ", args.subList(1, args.size()))).equals("no one")
                        ? Optional.empty()
                        : checkAddress(args, 1);
            case "migrate" -> checkAddress(args, 1);
            case "sentinel|monitor" ->
                args.size() > 2
                                && (hasControlCharacter(args.get(2))
                                        || args.get(2).contains(","))
                        ? Optional.of("a master name must not contain a comma or a control character")
                        : checkAddress(args, 3);
            case "acl|setuser" -> checkUsers(args.stream().skip(2).limit(1));
            case "acl|deluser" -> checkUsers(args.stream().skip(2));
            case "cluster|meet" ->
                args.size() > 4 ? Optional.of(OUTSIDE + "; omit the bus port") : checkAddress(args, 2);
            case "publish" ->
                args.size() > 1 && args.get(1).equals(HELLO_CHANNEL)
                        ? Optional.of(OUTSIDE + ", and sentinels connect to the addresses on " + HELLO_CHANNEL)
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    /** Returns the error for a command that a node does not know. It names the command's module, if there is one. */
    String unknown(String name) {
        String quoted = RedisCli.join(List.of(name));
        return "ERR unknown command " + quoted
                + modules.explainMissing(quoted).map(hint -> ". " + hint).orElse("");
    }

    /** Returns why the API does not set a parameter, or empty if it does. */
    public static Optional<String> refusalToSet(String name, String value) {
        return checkOptions(
                List.of(RedisCli.bytesOf(name), RedisCli.bytesOf(value)), 0, AllowLists.PARAMETERS::contains);
    }

    private static String reasonForUnlisted(String command) {
        if (FILE_COMMANDS.contains(command)) {
            return FILES;
        } else if (STREAMS.contains(command)) {
            return "it streams messages, and the API returns one reply; connect redis-cli to the node instead";
        } else if (CONNECTION_STATE.contains(command)) {
            return "every command uses a new connection, so it would have no effect; use EVAL or redis-cli instead";
        } else if (command.equals("debug|sleep")) {
            return "it would block the request; pause the node instead";
        } else if (command.equals("shutdown")) {
            return "it has no reply; stop or crash the node instead";
        }
        return "it is not among the commands that are known to use no file, program or outside address";
    }

    private static Optional<String> checkOptions(List<String> args, int first, Predicate<String> allowed) {
        for (int i = first; i < args.size(); i += 2) {
            String option = lower(args.get(i));
            if (!allowed.test(option)) {
                return Optional.of(RedisCli.join(List.of(option)) + " cannot be set: " + reasonForOption(option));
            }
            if (i + 1 < args.size() && hasControlCharacter(args.get(i + 1))) {
                return Optional.of("the value of " + option + " contains a control character");
            }
        }
        return Optional.empty();
    }

    /** Checks for ASCII control characters, which could add lines to INFO or to a configuration file. */
    private static boolean hasControlCharacter(String bytes) {
        return bytes.chars().anyMatch(c -> c < ' ' || c == 0x7f);
    }

    private Optional<String> checkUsers(Stream<String> users) {
        List<String> reserved = Stream.of(
                        "default",
                        CommandRunner.SCRIPT_USER,
                        deployment.username(),
                        TopologyStrategy.of(deployment).sentinelUsername())
                .filter(user -> !user.isEmpty())
                .map(RedisCli::bytesOf)
                .toList();
        return users.filter(reserved::contains)
                .findFirst()
                .map(user -> "the API or the nodes connect as " + RedisCli.join(List.of(user)) + "; use another user");
    }

    private static String reasonForOption(String option) {
        if (option.matches(".*(dir|file|script).*")) {
            return FILES;
        } else if (option.matches("bind.*|.*port|.*announce.*|.*endpoint.*")) {
            return OUTSIDE + ", or change its addresses";
        } else if (option.matches(".*(pass|auth|user).*")) {
            return "the API does not change the credentials that it and the nodes connect with";
        }
        return "it is not among the settings that are known to contain no file, program or address";
    }

    private Optional<String> checkAddress(List<String> args, int index) {
        if (args.size() < index + 2
                || nodeAt(args.get(index), args.get(index + 1)).isPresent()) {
            return Optional.empty(); // without an address, the node replies with an arity error
        }
        return Optional.of(OUTSIDE + ", and " + RedisCli.join(args.subList(index, index + 2))
                + " is not the host and port of a node");
    }

    /** Returns the node with exactly this host and port. Names are not resolved. */
    Optional<ClusterNode> nodeAt(String host, String port) {
        return deployment.nodes().stream()
                .filter(node ->
                        node.host().equals(host) && String.valueOf(node.port()).equals(port))
                .findFirst();
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
