package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.sentinel.monitor.MonitoredMaster;
import io.clusterjar.engine.sentinel.monitor.SentinelOptions;
import io.clusterjar.engine.sentinel.monitor.SentinelOptions.GlobalOption;
import io.clusterjar.engine.sentinel.monitor.SentinelTimings;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handlers of {@code SENTINEL SET}, {@code SENTINEL CONFIG} and {@code SENTINEL DEBUG}. */
final class SentinelConfigCommands {
    private static final String LOGLEVEL = "loglevel";

    private final SentinelServer server;

    SentinelConfigCommands(SentinelServer server) {
        this.server = server;
    }

    /** Saves the configuration file and replies {@code OK}. */
    CallOutcome saveAndReply(Reply reply) {
        if (!server.save()) {
            throw new CommandError("ERR Failed to save config file. Check server logs.");
        }
        return reply.ok();
    }

    /** Applies options in order. Those before an invalid option stay applied and are saved. */
    CallOutcome set(Call call, MonitoredMaster master) {
        List<String> options = call.args().texts(3);
        String error = server.stateMachine().options().set(master, options);
        if (error != null) {
            server.save();
            throw new CommandError(error);
        }
        return saveAndReply(call.reply());
    }

    CallOutcome debug(Call call) {
        Args args = call.args();
        Reply reply = call.reply();
        if (args.count() == 2) {
            Map<String, Long> all = server.stateMachine().times().all();
            reply.map(all.size());
            all.forEach((name, value) -> {
                reply.bulk(name);
                reply.bulkInteger(value);
            });
            return reply.done();
        }
        for (int i = 2; i < args.count(); i += 2) {
            String name = args.text(i);
            SentinelTimings.Timing period = SentinelTimings.Timing.of(name);
            if (period == null || i + 1 == args.count()) {
                throw new CommandError("ERR Unknown option or number of arguments for SENTINEL DEBUG '" + name + "'");
            }
            String value = args.text(i + 1);
            if (!value.matches("[1-9][0-9]{0,17}")) {
                throw new CommandError("ERR Invalid argument '" + value + "' for SENTINEL DEBUG '" + name + "'");
            }
            server.stateMachine().times().set(period, Long.parseLong(value));
        }
        return reply.ok();
    }

    CallOutcome config(Call call) {
        Args args = call.args();
        if (args.is(2, "set") && args.count() >= 5) {
            return configSet(call);
        }
        if (args.is(2, "get")) {
            return configGet(call);
        }
        throw new CommandError(
                "ERR Only SENTINEL CONFIG GET <param> [<param> <param> ...]/ SET <param> <value> [<param> <value> ...] are"
                        + " supported.");
    }

    private CallOutcome configGet(Call call) {
        Map<String, String> found = new LinkedHashMap<>();
        for (int i = 3; i < call.args().count(); i++) {
            byte[] pattern = call.args().copy(i);
            for (GlobalOption option : GlobalOption.values()) {
                if (Glob.matches(pattern, Bytes.latin1(option.label()), true)) {
                    found.putIfAbsent(
                            option.label(), server.stateMachine().options().get(option));
                }
            }
            if (Glob.matches(pattern, Bytes.latin1(LOGLEVEL), true)) {
                found.putIfAbsent(LOGLEVEL, call.config().text(ConfigKey.LOGLEVEL));
            }
        }
        Reply reply = call.reply();
        reply.map(found.size());
        found.forEach((name, value) -> {
            reply.bulk(name);
            reply.bulk(value);
        });
        return reply.done();
    }

    private static @Nullable GlobalOption option(String name) {
        for (GlobalOption option : GlobalOption.values()) {
            if (option.label().equalsIgnoreCase(name)) {
                return option;
            }
        }
        return null;
    }

    /** Applies all options, or none if one is invalid. */
    private CallOutcome configSet(Call call) {
        Args args = call.args();
        Map<String, String> changes = new LinkedHashMap<>();
        for (int i = 3; i < args.count(); i += 2) {
            String name = args.text(i).toLowerCase(Locale.ROOT);
            if (option(name) == null && !name.equals(LOGLEVEL)) {
                throw new CommandError("ERR Invalid argument '" + args.text(i) + "' to SENTINEL CONFIG SET");
            }
            if (changes.containsKey(name)) {
                throw new CommandError("ERR Duplicate argument '" + args.text(i) + "' to SENTINEL CONFIG SET");
            }
            if (i + 1 == args.count()) {
                throw new CommandError("ERR Missing argument '" + args.text(i) + "' value");
            }
            changes.put(name, args.text(i + 1));
        }
        for (int i = 3; i < args.count(); i += 2) {
            validate(call, args.text(i), args.text(i + 1));
        }
        changes.forEach((name, value) -> {
            GlobalOption option = option(name);
            if (option == null) {
                call.config().set(ConfigKey.LOGLEVEL, value);
            } else {
                server.stateMachine().options().set(option, value);
            }
        });
        return saveAndReply(call.reply());
    }

    private static void validate(Call call, String name, String value) {
        GlobalOption option = option(name);
        boolean valid = option == null ? isLogLevel(call, value) : SentinelOptions.isValid(option, value);
        if (!valid) {
            throw new CommandError("ERR Invalid value '" + value + "' to SENTINEL CONFIG SET '" + name + "'");
        }
    }

    private static boolean isLogLevel(Call call, String value) {
        try {
            call.config().copy().set(ConfigKey.LOGLEVEL, value);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
