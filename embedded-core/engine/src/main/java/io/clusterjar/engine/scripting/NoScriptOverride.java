package io.clusterjar.engine.scripting;

import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.protocol.Args;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The {@code noscript} commands that a script may call after {@code DEBUG SET-DISABLE-DENY-SCRIPTS 1}.
 *
 * <p>Redis then allows all of them. Commands that change the connection, run or replace scripts, save or replace the
 * data, or change the node's role stay refused here, because a script can be suspended between two calls.
 */
final class NoScriptOverride {
    private static final List<String> ALLOWED_PREFIXES = List.of(
            "acl|",
            "client|getname",
            "client|id",
            "client|info",
            "client|list",
            "client|pause",
            "client|unblock",
            "client|unpause",
            "config|",
            "function|dump",
            "function|list",
            "latency|",
            "module|list",
            "role",
            "script|exists");

    private static final List<String> REFUSED_DEBUG =
            List.of("reload", "loadaof", "segfault", "panic", "assert", "oom");

    private NoScriptOverride() {}

    static boolean allows(Command command, Args args) {
        String name = command.spec().name();
        return switch (name) {
            case "debug" -> REFUSED_DEBUG.stream().noneMatch(subcommand -> args.is(1, subcommand));
            case "config|set" -> IntStream.range(2, args.count()).noneMatch(i -> args.is(i, "appendonly"));
            default -> ALLOWED_PREFIXES.stream().anyMatch(name::startsWith);
        };
    }
}
