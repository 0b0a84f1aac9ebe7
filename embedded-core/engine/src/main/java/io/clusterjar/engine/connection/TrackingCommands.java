package io.clusterjar.engine.connection;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.Connections;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.List;

/** The handlers of {@code CLIENT TRACKING}, {@code TRACKINGINFO}, {@code CACHING} and {@code GETREDIR}. */
final class TrackingCommands {
    private final Connections connections;
    private final Tracking tracking;

    TrackingCommands(Connections connections, Tracking tracking) {
        this.connections = connections;
        this.tracking = tracking;
    }

    CallOutcome tracking(EngineCall call) {
        TrackingState requested = new TrackingState();
        List<String> prefixes = parse(call, requested);
        if (ClientCommands.isOn(call.args())) {
            check(call, requested, prefixes);
            requested.prefixes.addAll(prefixes);
            tracking.enable(call.connection(), requested);
        } else {
            tracking.disable(call.connection());
        }
        return call.reply().ok();
    }

    private List<String> parse(EngineCall call, TrackingState requested) {
        Args args = call.args();
        List<String> prefixes = new ArrayList<>();
        for (int i = 3; i < args.count(); i++) {
            boolean more = i + 1 < args.count();
            if (args.is(i, "redirect") && more) {
                if (requested.redirect != 0) {
                    throw new CommandError("ERR A client can only redirect to a single other client");
                }
                requested.redirect = NumericArgs.parseLong(args, ++i);
                if (connections.byId(requested.redirect) == null) {
                    throw new CommandError("ERR The client ID you want redirect to does not exist");
                }
            } else if (args.is(i, "bcast")) {
                requested.broadcast = true;
            } else if (args.is(i, "optin")) {
                requested.optIn = true;
            } else if (args.is(i, "optout")) {
                requested.optOut = true;
            } else if (args.is(i, "noloop")) {
                requested.noLoop = true;
            } else if (args.is(i, "prefix") && more) {
                prefixes.add(args.text(++i));
            } else {
                throw CommandError.syntax();
            }
        }
        return prefixes;
    }

    private void check(EngineCall call, TrackingState requested, List<String> prefixes) {
        TrackingState current = Tracking.of(call.connection());
        if (!requested.broadcast && !prefixes.isEmpty()) {
            throw new CommandError("ERR PREFIX option requires BCAST mode to be enabled");
        }
        if (current.on && current.broadcast != requested.broadcast) {
            throw new CommandError(
                    "ERR You can't switch BCAST mode on/off before disabling tracking for this client, and "
                            + "then re-enabling it with a different mode.");
        }
        if (requested.broadcast && (requested.optIn || requested.optOut)) {
            throw new CommandError("ERR OPTIN and OPTOUT are not compatible with BCAST");
        }
        if (requested.optIn && requested.optOut) {
            throw new CommandError("ERR You can't specify both OPTIN mode and OPTOUT mode");
        }
        if ((requested.optIn && current.optOut) || (requested.optOut && current.optIn)) {
            throw new CommandError(
                    "ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this client, and "
                            + "then re-enabling it with a different mode.");
        }
        if (requested.broadcast) {
            tracking.checkPrefixes(call.connection(), prefixes);
        }
    }

    CallOutcome caching(EngineCall call) {
        Args args = call.args();
        TrackingState state = Tracking.of(call.connection());
        if (!state.on) {
            throw new CommandError(
                    "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or "
                            + "OPTOUT mode enabled");
        }
        if (args.is(2, "yes")) {
            if (!state.optIn) {
                throw new CommandError("ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.");
            }
        } else if (args.is(2, "no")) {
            if (!state.optOut) {
                throw new CommandError("ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");
            }
        } else {
            throw CommandError.syntax();
        }
        call.session().setCaching(true);
        return call.reply().ok();
    }

    CallOutcome redirect(EngineCall call) {
        TrackingState state = Tracking.of(call.connection());
        return call.reply().integer(state.on ? state.redirect : -1);
    }

    CallOutcome info(EngineCall call) {
        TrackingState state = Tracking.of(call.connection());
        List<String> flags = new ArrayList<>();
        flags.add(state.on ? "on" : "off");
        add(flags, state.broadcast, "bcast");
        add(flags, state.optIn, "optin");
        add(flags, state.optIn && call.session().caching(), "caching-yes");
        add(flags, state.optOut, "optout");
        add(flags, state.optOut && call.session().caching(), "caching-no");
        add(flags, state.noLoop, "noloop");
        add(flags, state.brokenRedirect, "broken_redirect");
        Reply reply = call.reply();
        reply.map(3);
        reply.bulk("flags");
        reply.set(flags.size());
        flags.forEach(reply::bulk);
        reply.field("redirect", state.on ? state.redirect : -1);
        reply.bulk("prefixes");
        reply.texts(state.prefixes);
        return reply.done();
    }

    private static void add(List<String> flags, boolean set, String name) {
        if (set) {
            flags.add(name);
        }
    }
}
