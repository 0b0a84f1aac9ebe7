package io.clusterjar.sentinel;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Glob;
import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.Reply;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.protocol.Args;
import io.clusterjar.sentinel.brain.MonitoredMaster;
import io.clusterjar.sentinel.brain.SentinelOptions;
import io.clusterjar.sentinel.brain.SentinelOptions.Own;
import io.clusterjar.sentinel.brain.SentinelTimes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handlers of {@code SENTINEL SET}, {@code SENTINEL CONFIG} and {@code SENTINEL DEBUG}. */
final class SentinelSettings {
    private static final String LOGLEVEL = "loglevel";

    private final SentinelServer server;

    SentinelSettings(SentinelServer server) {
        this.server = server;
    }

    private CallOutcome saved(Reply reply) {
        if (!server.save()) {
            throw new CommandError("ERR Failed to save config file. Check server logs.");
        }
        return reply.ok();
    }

    /** Applies options in order. Those before an invalid option stay applied and are saved. */
    CallOutcome set(Call call, MonitoredMaster master) {
        List<String> words = new ArrayList<>();
        for (int i = 3; i < call.args().count(); i++) {
            words.add(call.args().text(i));
        }
        String error = server.brain().options().set(master, words);
        if (error != null) {
            server.save();
            throw new CommandError(error);
        }
        return saved(call.reply());
    }


    CallOutcome debug(Call call) {
        Args args = call.args();
        Reply reply = call.reply();
        if (args.count() == 2) {
            Map<String, Long> all = server.brain().times().all();
            reply.map(all.size());
            all.forEach((name, value) -> {
                reply.bulk(name);
                reply.bulkInteger(value);
            });
            return reply.done();
        }
        for (int word = 2; word < args.count(); word += 2) {
            String name = args.text(word);
            SentinelTimes.Name period = SentinelTimes.Name.of(name);
            if (period == null || word + 1 == args.count()) {
                throw new CommandError("ERR Unknown option or number of arguments for SENTINEL DEBUG '" + name + "'");
            }
            String value = args.text(word + 1);
            if (!value.matches("[1-9][0-9]{0,17}")) {
                throw new CommandError("ERR Invalid argument '" + value + "' for SENTINEL DEBUG '" + name + "'");
            }
            server.brain().times().set(period, Long.parseLong(value));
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
        for (int word = 3; word < call.args().count(); word++) {
            byte[] pattern = call.args().copy(word);
            for (Own option : Own.values()) {
                if (Glob.matches(pattern, Bytes.latin1(option.label()), true)) {
                    found.putIfAbsent(option.label(), server.brain().options().get(option));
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

    private static @Nullable Own option(String name) {
        for (Own option : Own.values()) {
            if (option.label().equalsIgnoreCase(name)) {
                return option;
            }
        }
        return null;
    }

    /** Applies all options, or none if one is invalid. */
    private CallOutcome configSet(Call call) {
        Args args = call.args();
        Map<String, String> wanted = new LinkedHashMap<>();
        for (int word = 3; word < args.count(); word += 2) {
            String name = args.text(word).toLowerCase(Locale.ROOT);
            if (option(name) == null && !name.equals(LOGLEVEL)) {
                throw new CommandError("ERR Invalid argument '" + args.text(word) + "' to SENTINEL CONFIG SET");
            }
            if (wanted.containsKey(name)) {
                throw new CommandError("ERR Duplicate argument '" + args.text(word) + "' to SENTINEL CONFIG SET");
            }
            if (word + 1 == args.count()) {
                throw new CommandError("ERR Missing argument '" + args.text(word) + "' value");
            }
            wanted.put(name, args.text(word + 1));
        }
        for (int word = 3; word < args.count(); word += 2) {
            check(call, args.text(word), args.text(word + 1));
        }
        wanted.forEach((name, value) -> {
            Own option = option(name);
            if (option == null) {
                call.config().set(ConfigKey.LOGLEVEL, value);
            } else {
                server.brain().options().set(option, value);
            }
        });
        return saved(call.reply());
    }

    private static void check(Call call, String name, String value) {
        Own option = option(name);
        boolean good = option == null ? isLevel(call, value) : SentinelOptions.takes(option, value);
        if (!good) {
            throw new CommandError("ERR Invalid value '" + value + "' to SENTINEL CONFIG SET '" + name + "'");
        }
    }

    private static boolean isLevel(Call call, String value) {
        try {
            call.config().copy().set(ConfigKey.LOGLEVEL, value);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
