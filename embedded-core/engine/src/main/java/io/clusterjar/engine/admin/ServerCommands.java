package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.connection.ServerIdentity;
import io.clusterjar.engine.core.AccessControl;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.core.UsedMemory;
import io.clusterjar.engine.profile.AdminFeature;
import java.util.List;

/** The handlers of the administrative commands. */
final class ServerCommands implements CommandGroup {
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final NodeRole role;
    private final AccessControl access;
    private final CommandTable commands;
    private final UsedMemory usedMemory;
    private final EngineCommands server;
    private final DebugCommands debug;

    ServerCommands(
            NodeEnvironment env,
            Dataset dataset,
            NodeRole role,
            AccessControl access,
            CommandTable commands,
            UsedMemory usedMemory,
            EngineCommands server,
            DebugCommands debug) {
        this.env = env;
        this.dataset = dataset;
        this.role = role;
        this.access = access;
        this.commands = commands;
        this.usedMemory = usedMemory;
        this.debug = debug;
        this.server = server;
    }

    @Override
    public CommandDefinition[] definitions() {
        return ServerCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        EngineCall engineCall = EngineCall.of(call);
        return switch ((ServerCommand) definition) {
            case INFO -> info(engineCall);
            case TIME -> time(engineCall);
            case MONITOR -> monitor(engineCall);
            case DEBUG -> debug.run(engineCall, server);
            case CONFIG, CONFIG_HELP -> Help.reply(call, "CONFIG");
            case CONFIG_GET -> ConfigCommands.get(call);
            case CONFIG_SET -> ConfigCommands.set(role, call);
            case CONFIG_RESETSTAT -> ConfigCommands.resetStats(env, commands, engineCall);
            case CONFIG_REWRITE -> ConfigCommands.rewrite(access, engineCall, server.host());
            case SLOWLOG, SLOWLOG_HELP -> Help.reply(call, "SLOWLOG");
            case SLOWLOG_GET -> SlowLogCommands.get(call, server.slowLog());
            case SLOWLOG_LEN -> call.reply().integer(server.slowLog().size());
            case SLOWLOG_RESET -> SlowLogCommands.reset(call, server.slowLog());
            case MEMORY, MEMORY_HELP -> Help.reply(call, "MEMORY");
            case MEMORY_USAGE -> MemoryCommands.usage(call);
            case MEMORY_DOCTOR -> MemoryCommands.doctor(call, server.memory());
            case MEMORY_MALLOC_STATS -> MemoryCommands.mallocStats(call);
            case MEMORY_PURGE -> call.reply().ok();
            case MEMORY_STATS -> MemoryCommands.stats(env, dataset, usedMemory, engineCall, server.memory());
            case LOLWUT -> lolwut(call);
            case MODULE, MODULE_HELP -> Help.reply(call, "MODULE");
            case MODULE_LIST -> ServerIdentity.writeModules(call.reply(), call.config());
            case MODULE_LOAD, MODULE_LOADEX ->
                throw new CommandError("ERR Error loading the extension. Please check the server logs.");
            case MODULE_UNLOAD -> throw unloadError(call);
            case LATENCY, LATENCY_HELP -> Help.reply(call, "LATENCY");
            case LATENCY_LATEST -> LatencyCommands.latest(call, server.latency());
            case LATENCY_HISTORY -> LatencyCommands.history(call, server.latency());
            case LATENCY_RESET -> LatencyCommands.reset(call, server.latency());
            case LATENCY_GRAPH -> LatencyCommands.graph(call, server.latency());
            case LATENCY_DOCTOR ->
                call.reply().verbatim(LatencyDoctor.report(server.latency(), call.config(), call.nowMs() / 1000));
            case LATENCY_HISTOGRAM -> LatencyCommands.histogram(commands, engineCall);
        };
    }

    private CallOutcome info(EngineCall call) {
        List<String> sections = call.args().texts(1);
        return call.reply().verbatim(server.info().render(sections, call.connection()));
    }

    private static CallOutcome time(EngineCall call) {
        long nowUs = call.nowUs();
        call.reply().array(2);
        call.reply().bulkInteger(nowUs / 1_000_000);
        return call.reply().bulkInteger(nowUs % 1_000_000);
    }

    private static CallOutcome monitor(EngineCall call) {
        Connection client = call.connection();
        if (!call.mayBlock()) {
            throw new CommandError("ERR MONITOR isn't allowed for DENY BLOCKING client");
        }
        if (client.isMonitor() || client.kind() == Caller.Kind.REPLICA) {
            return call.noReply(); // already a monitor or a replica
        }
        client.setMonitor(true);
        return call.reply().ok();
    }

    /** Returns only the version line, without the artwork of older versions. */
    private static CallOutcome lolwut(Call call) {
        if (call.args().count() >= 3 && call.args().is(1, "version")) {
            NumericArgs.parseLong(call.args(), 2);
        }
        if (call.profile().has(AdminFeature.VALKEY_LOLWUT)) {
            String name = ServerIdentity.claimsRedis(call.config()) ? "Redis" : "Valkey";
            return call.reply().verbatim(name + " ver." + ServerIdentity.version(call.config()) + "\n");
        }
        return call.reply().verbatim("Redis ver. " + call.profile().version() + "\n");
    }

    private static CommandError unloadError(Call call) {
        String name = call.args().text(2);
        boolean loaded = call.config().hasModules()
                && call.config().modules().resolved().stream().anyMatch(module -> name.equals(module.name()));
        return new CommandError("ERR Error unloading module: "
                + (loaded
                        ? "the module exports one or more module-side data types, can't unload"
                        : "no such module with that name"));
    }
}
