package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.protocol.Args;
import java.util.BitSet;

/** Handler IDs of the administrative commands. */
enum ServerCommand implements CommandDefinition {
    INFO,
    TIME,
    MONITOR,
    DEBUG,
    LOLWUT,
    MODULE,
    MODULE_HELP,
    MODULE_LIST,
    MODULE_LOAD,
    MODULE_LOADEX,
    MODULE_UNLOAD,
    CONFIG,
    CONFIG_GET,
    CONFIG_HELP,
    CONFIG_RESETSTAT,
    CONFIG_REWRITE,
    CONFIG_SET,
    SLOWLOG,
    SLOWLOG_GET,
    SLOWLOG_HELP,
    SLOWLOG_LEN,
    SLOWLOG_RESET,
    MEMORY,
    MEMORY_DOCTOR,
    MEMORY_HELP,
    MEMORY_MALLOC_STATS,
    MEMORY_PURGE,
    MEMORY_STATS,
    MEMORY_USAGE,
    LATENCY,
    LATENCY_DOCTOR,
    LATENCY_GRAPH,
    LATENCY_HELP,
    LATENCY_HISTOGRAM,
    LATENCY_HISTORY,
    LATENCY_LATEST,
    LATENCY_RESET;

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
