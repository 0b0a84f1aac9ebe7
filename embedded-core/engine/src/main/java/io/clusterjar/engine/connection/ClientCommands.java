package io.clusterjar.engine.connection;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.command.Keywords;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Timeouts;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.AccessControl;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Connections;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.core.ReplyMode;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.List;

/** The handlers of the {@code CLIENT} subcommands. */
public final class ClientCommands implements CommandGroup {
    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final AccessControl access;
    private final Connections connections;
    private final BlockedClients blockedClients;
    private final TrackingCommands tracking;

    public ClientCommands(
            NodeEnvironment env,
            ExecutionState execution,
            AccessControl access,
            Connections connections,
            BlockedClients blockedClients,
            Tracking tracking) {
        this.env = env;
        this.execution = execution;
        this.access = access;
        this.connections = connections;
        this.blockedClients = blockedClients;
        this.tracking = new TrackingCommands(connections, tracking);
    }

    @Override
    public CommandDefinition[] definitions() {
        return ClientCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        EngineCall engineCall = EngineCall.of(call);
        return switch ((ClientCommand) definition) {
            case CLIENT, CLIENT_HELP -> Help.reply(call, "CLIENT");
            case CLIENT_ID -> call.reply().integer(engineCall.connection().id());
            case CLIENT_CAPA -> capabilities(engineCall);
            case CLIENT_IMPORT_SOURCE -> importSource(engineCall);
            case CLIENT_GETNAME -> name(engineCall);
            case CLIENT_SETNAME -> setName(engineCall);
            case CLIENT_SETINFO -> setInfo(engineCall);
            case CLIENT_INFO ->
                call.reply()
                        .verbatim(ClientInfoFormatter.format(
                                        engineCall.connection(),
                                        env.steadyClock().nowMs()) + "\n");
            case CLIENT_LIST -> list(engineCall);
            case CLIENT_KILL -> KillCommand.run(access, connections, engineCall);
            case CLIENT_REPLY -> reply(engineCall);
            case CLIENT_PAUSE -> pause(engineCall);
            case CLIENT_UNPAUSE -> unpause(engineCall);
            case CLIENT_UNBLOCK -> unblock(engineCall);
            case CLIENT_NO_EVICT -> noEvict(engineCall);
            case CLIENT_NO_TOUCH -> noTouch(engineCall);
            case CLIENT_GETREDIR -> tracking.redirect(engineCall);
            case CLIENT_TRACKING -> tracking.tracking(engineCall);
            case CLIENT_TRACKINGINFO -> tracking.info(engineCall);
            case CLIENT_CACHING -> tracking.caching(engineCall);
        };
    }

    private static CallOutcome name(EngineCall call) {
        String name = call.session().name();
        return name.isEmpty() ? call.reply().nullBulk() : call.reply().bulk(name);
    }

    /** Unknown capabilities are ignored. */
    private static CallOutcome capabilities(EngineCall call) {
        for (int i = 2; i < call.args().count(); i++) {
            if (call.args().is(i, "redirect")) {
                call.session().setFollowsRedirects();
            }
        }
        return call.reply().ok();
    }

    private static CallOutcome importSource(EngineCall call) {
        if (!call.config().flag(ConfigKey.IMPORT_MODE) && !call.args().is(2, "off")) {
            throw new CommandError("ERR Server is not in import mode");
        }
        call.session().setImportSource(isOn(call.args()));
        return call.reply().ok();
    }

    private static CallOutcome setName(EngineCall call) {
        String name = call.args().text(2);
        checkName(name);
        call.session().setName(name);
        return call.reply().ok();
    }

    /** Rejects a name that would break the format of {@code CLIENT LIST}. */
    static void checkName(String name) {
        if (!isValidAttribute(name)) {
            throw new CommandError("ERR Client names cannot contain spaces, newlines or special characters.");
        }
    }

    private static boolean isValidAttribute(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '!' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    private static CallOutcome setInfo(EngineCall call) {
        Args args = call.args();
        boolean name = args.is(2, "lib-name");
        if (!name && !args.is(2, "lib-ver")) {
            throw new CommandError("ERR Unrecognized option '" + args.text(2) + "'");
        }
        String value = args.text(3);
        if (!isValidAttribute(value)) {
            throw new CommandError("ERR " + args.text(2) + " cannot contain spaces, newlines or special characters.");
        }
        Connection client = call.connection();
        if (name) {
            client.attach(ClientLibrary.class, ClientLibrary::new).setName(value);
        } else {
            client.attach(ClientLibrary.class, ClientLibrary::new).setVersion(value);
        }
        return call.reply().ok();
    }

    private CallOutcome list(EngineCall call) {
        Args args = call.args();
        StringBuilder text = new StringBuilder();
        long nowMs = env.steadyClock().nowMs();
        if (args.count() == 2) {
            for (Connection client : connections.all()) {
                ClientInfoFormatter.append(text, client, nowMs).append('\n');
            }
        } else if (call.profile().has(AdminFeature.SHARED_CLIENT_FILTERS)) {
            for (Connection client :
                    ClientFilter.parse(call, access.users(), false).select(connections)) {
                ClientInfoFormatter.append(text, client, nowMs).append('\n');
            }
        } else if (args.is(2, "type") && args.count() == 4) {
            ClientType type = ClientType.parse(args.text(3));
            for (Connection client : connections.all()) {
                if (ClientType.of(client) == type) {
                    ClientInfoFormatter.append(text, client, nowMs).append('\n');
                }
            }
        } else if (args.is(2, "id") && args.count() > 3) {
            List<Connection> clients = new ArrayList<>();
            for (int i = 3; i < args.count(); i++) {
                Connection client = connections.byId(NumericArgs.parseLong(args, i, "ERR Invalid client ID"));
                if (client != null) {
                    clients.add(client);
                }
            }
            clients.forEach(
                    client -> ClientInfoFormatter.append(text, client, nowMs).append('\n'));
        } else {
            throw CommandError.syntax();
        }
        return call.reply().verbatim(text.toString());
    }

    private static CallOutcome reply(EngineCall call) {
        Args args = call.args();
        ReplyMode replies = call.session().replies();
        if (args.is(2, "on")) {
            replies.on();
            return call.reply().ok();
        }
        if (args.is(2, "off")) {
            replies.off();
        } else if (args.is(2, "skip")) {
            replies.skipNext();
        } else {
            throw CommandError.syntax();
        }
        return call.noReply();
    }

    private CallOutcome pause(EngineCall call) {
        Args args = call.args();
        if (args.count() > 4) {
            throw CommandError.wrongSubcommand(args);
        }
        Pauses.Mode mode = Pauses.Mode.ALL;
        if (args.count() == 4) {
            if (args.is(3, "write")) {
                mode = Pauses.Mode.WRITE;
            } else if (!args.is(3, "all")) {
                throw new CommandError("ERR CLIENT PAUSE mode must be WRITE or ALL");
            }
        }
        long durationMs = Timeouts.ms(call, 2);
        execution.pauses().begin(Pauses.Purpose.CLIENT_COMMAND, durationMs, mode);
        return call.reply().ok();
    }

    private CallOutcome unpause(EngineCall call) {
        execution.pauses().end(Pauses.Purpose.CLIENT_COMMAND);
        return call.reply().ok();
    }

    private CallOutcome unblock(EngineCall call) {
        Args args = call.args();
        if (args.count() > 4) {
            throw CommandError.wrongSubcommand(args);
        }
        boolean withError = false;
        if (args.count() == 4) {
            withError = args.is(3, "error");
            if (!withError && !args.is(3, "timeout")) {
                throw new CommandError("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
            }
        }
        Connection client = connections.byId(NumericArgs.parseLong(args, 2));
        return call.reply().integer(client != null && blockedClients.unblock(client, withError));
    }

    private static CallOutcome noEvict(EngineCall call) {
        call.session().setNoEvict(isOn(call.args()));
        return call.reply().ok();
    }

    private static CallOutcome noTouch(EngineCall call) {
        call.session().setNoTouch(isOn(call.args()));
        return call.reply().ok();
    }

    static boolean isOn(Args args) {
        return Keywords.isFirst(args, 2, "on", "off");
    }
}
