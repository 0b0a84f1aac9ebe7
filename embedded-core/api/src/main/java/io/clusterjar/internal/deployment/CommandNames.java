package io.clusterjar.internal.deployment;

import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.util.Spelling;
import io.clusterjar.internal.Internals;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Validates the command names of a request pattern, so that a typo fails instead of never matching. */
public final class CommandNames {
    /** Commands of Redis 7.4 and 8 and of Valkey 8 and 9. Clients may send them, and tests may stub them. */
    private static final Set<String> NEWER_COMMANDS = Set.of(
            "client|capa",
            "client|import-source",
            "client|maint_notifications",
            "cluster|cancelslotmigrations",
            "cluster|flushslot",
            "cluster|getslotmigrations",
            "cluster|migrateslots",
            "cluster|migration",
            "cluster|slot-stats",
            "commandlog",
            "commandlog|get",
            "commandlog|len",
            "commandlog|reset",
            "delex",
            "delifeq",
            "digest",
            "hexpire",
            "hexpireat",
            "hexpiretime",
            "hgetdel",
            "hgetex",
            "hotkeys",
            "hotkeys|get",
            "hotkeys|reset",
            "hotkeys|start",
            "hotkeys|stop",
            "hpersist",
            "hpexpire",
            "hpexpireat",
            "hpexpiretime",
            "hpttl",
            "hsetex",
            "httl",
            "msetex",
            "script|show",
            "vadd",
            "vcard",
            "vdim",
            "vemb",
            "vgetattr",
            "vinfo",
            "vismember",
            "vlinks",
            "vrandmember",
            "vrem",
            "vsetattr",
            "vsim",
            "xackdel",
            "xcfgset",
            "xdelex");

    private CommandNames() {}

    /** Rejects unknown lower-case names. Names with a dot belong to modules and are always accepted. */
    public static void check(Set<String> names, RedisDeployment deployment) {
        if (NEWER_COMMANDS.containsAll(names)) {
            return;
        }
        Set<String> known = knownCommands(deployment);
        for (String name : names) {
            if (known.isEmpty() || name.indexOf('.') >= 0 || known.contains(name)) {
                continue;
            }
            String suggestion = Spelling.nearest(name, known);
            throw new IllegalArgumentException("command=" + displayName(name) + " is not a known command"
                    + (suggestion == null ? "" : "; did you mean " + displayName(suggestion) + "?"));
        }
    }

    /** Returns the commands of the running servers, or an empty set if none is running. */
    private static Set<String> knownCommands(RedisDeployment deployment) {
        List<List<CommandSpec>> tables = new ArrayList<>();
        Internals.launcher(deployment).query(() -> {
            Set<Class<?>> seenTypes = new HashSet<>();
            for (ServerNode server : deployment.servers()) {
                if (server.isRunning() && !(server instanceof ProxyNode) && seenTypes.add(server.getClass())) {
                    tables.add(Internals.managedNode(server).commands());
                }
            }
            return tables;
        });
        Set<String> known = new TreeSet<>();
        tables.forEach(table -> table.stream().map(CommandSpec::name).forEach(known::add));
        if (!known.isEmpty()) {
            known.addAll(NEWER_COMMANDS);
        }
        return known;
    }

    private static String displayName(String name) {
        return name.replace('|', ' ').toUpperCase(Locale.ROOT);
    }
}
