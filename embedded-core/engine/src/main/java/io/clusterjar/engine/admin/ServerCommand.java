package io.clusterjar.engine.admin;

import static io.clusterjar.engine.command.CommandFlag.ADMIN;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.MODULES;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.NO_ASYNC_LOADING;
import static io.clusterjar.engine.command.CommandFlag.PROTECTED;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.SENTINEL;
import static io.clusterjar.engine.command.CommandFlag.STALE;
import static io.clusterjar.engine.command.CommandFlag.STREAMS;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.protocol.Args;
import java.util.BitSet;

/** The definitions of the administrative commands. */
enum ServerCommand implements CommandDefinition {
    INFO("info", -1, LOADING | STALE | SENTINEL, AclCategory.DANGEROUS),
    TIME("time", 1, LOADING | STALE | FAST, 0),
    MONITOR("monitor", 1, ADMIN | NOSCRIPT | LOADING | STALE | STREAMS, 0),
    DEBUG("debug", -2, ADMIN | NOSCRIPT | LOADING | STALE | PROTECTED, 0),
    LOLWUT("lolwut", -1, READONLY | FAST, 0),
    MODULE("module", -2, 0, 0),
    MODULE_HELP("module|help", 2, LOADING | STALE, 0),
    MODULE_LIST("module|list", 2, ADMIN | NOSCRIPT, 0),
    MODULE_LOAD("module|load", -3, ADMIN | NOSCRIPT | NO_ASYNC_LOADING | PROTECTED | MODULES, 0),
    MODULE_LOADEX("module|loadex", -3, ADMIN | NOSCRIPT | NO_ASYNC_LOADING | PROTECTED | MODULES, 0),
    MODULE_UNLOAD("module|unload", 3, ADMIN | NOSCRIPT | NO_ASYNC_LOADING | PROTECTED | MODULES, 0),
    CONFIG("config", -2, 0, 0),
    CONFIG_GET("config|get", -3, ADMIN | NOSCRIPT | LOADING | STALE, 0),
    CONFIG_HELP("config|help", 2, LOADING | STALE, 0),
    CONFIG_RESETSTAT("config|resetstat", 2, ADMIN | NOSCRIPT | LOADING | STALE, 0),
    CONFIG_REWRITE("config|rewrite", 2, ADMIN | NOSCRIPT | LOADING | STALE, 0),
    CONFIG_SET("config|set", -4, ADMIN | NOSCRIPT | LOADING | STALE, 0),
    SLOWLOG("slowlog", -2, 0, 0),
    SLOWLOG_GET("slowlog|get", -2, ADMIN | LOADING | STALE, 0),
    SLOWLOG_HELP("slowlog|help", 2, LOADING | STALE, 0),
    SLOWLOG_LEN("slowlog|len", 2, ADMIN | LOADING | STALE, 0),
    SLOWLOG_RESET("slowlog|reset", 2, ADMIN | LOADING | STALE, 0),
    MEMORY("memory", -2, 0, 0),
    MEMORY_DOCTOR("memory|doctor", 2, 0, 0),
    MEMORY_HELP("memory|help", 2, LOADING | STALE, 0),
    MEMORY_MALLOC_STATS("memory|malloc-stats", 2, 0, 0),
    MEMORY_PURGE("memory|purge", 2, 0, 0),
    MEMORY_STATS("memory|stats", 2, 0, 0),
    MEMORY_USAGE("memory|usage", -3, READONLY, 0, KeySpec.key(2, KeyFlag.RO)),
    LATENCY("latency", -2, 0, 0),
    LATENCY_DOCTOR("latency|doctor", 2, ADMIN | NOSCRIPT | LOADING | STALE, 0),
    LATENCY_GRAPH("latency|graph", 3, ADMIN | NOSCRIPT | LOADING | STALE, 0),
    LATENCY_HELP("latency|help", 2, LOADING | STALE, 0),
    LATENCY_HISTOGRAM("latency|histogram", -2, ADMIN | NOSCRIPT | LOADING | STALE, 0),
    LATENCY_HISTORY("latency|history", 3, ADMIN | NOSCRIPT | LOADING | STALE, 0),
    LATENCY_LATEST("latency|latest", 2, ADMIN | NOSCRIPT | LOADING | STALE, 0),
    LATENCY_RESET("latency|reset", -2, ADMIN | NOSCRIPT | LOADING | STALE, 0);

    private final CommandSpec spec;

    ServerCommand(String name, int arity, int flags, int categories, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, categories, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    @Override
    public Redaction redaction() {
        return this == CONFIG_SET ? ServerCommand::markValues : Redaction.NONE;
    }

    private static void markValues(Args args, BitSet secrets) {
        for (int index = 3; index < args.count(); index += 2) {
            secrets.set(index, ServerConfig.isSensitive(args.text(index - 1)));
        }
    }
}
